/** Reads the file that an argument names, or standard input. */
import { createReadStream } from 'node:fs';
import { buffer } from 'node:stream/consumers';
import { decodeFileText } from '../formats/scenario/decode.ts';
import { FILE_TOO_LONG_PROBLEM } from '../formats/scenario/json.ts';
import { MAX_RUN_FILE_BYTES } from '../formats/scenario/run-file.ts';
import type { CliWords } from './text/index.ts';
import { UsageError, problemLine } from './usage.ts';

/** The argument that stands for standard input. */
export const STDIN = '-';

export const inputName = (path: string): string => (path === STDIN ? 'stdin' : path);

export const readInputText = async (...given: Parameters<typeof readInputBytes>): Promise<string> =>
  decodeFileText(await readInputBytes(...given));

/**
 * Reads a file or standard input. Throws a `UsageError` if the input is unreadable or exceeds
 * `limit`.
 */
export async function readInputBytes(
  path: string,
  words: CliWords,
  missingText = words.usage.noFile({ path }),
  limit = { bytes: MAX_RUN_FILE_BYTES, message: problemLine(words, FILE_TOO_LONG_PROBLEM) },
): Promise<Uint8Array> {
  async function* withinLimit(pieces: AsyncIterable<Uint8Array>) {
    let size = 0;
    for await (const piece of pieces) {
      size += piece.length;
      if (size > limit.bytes) throw new UsageError(`${inputName(path)}: ${limit.message}`);
      yield piece;
    }
  }
  try {
    return await buffer(withinLimit(path === STDIN ? process.stdin : createReadStream(path)));
  } catch (error) {
    throw toReadUsageError(error, path, words, missingText);
  }
}

/**
 * Converts a file system error into a `UsageError` with a readable message. Any other error is
 * returned unchanged.
 */
export function toReadUsageError(
  error: unknown,
  path: string,
  { usage }: CliWords,
  missingText = usage.noFile({ path }),
): unknown {
  const { code: reason } = error as NodeJS.ErrnoException;
  if (reason === undefined) return error;
  return new UsageError(reason === 'ENOENT' ? missingText : usage.cannotRead({ path, reason }));
}
