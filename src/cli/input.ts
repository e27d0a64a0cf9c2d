/** Reads the file that an argument names, or standard input. */
import { createReadStream } from 'node:fs';
import { buffer } from 'node:stream/consumers';
import { decoded } from '../formats/scenario/decode.ts';
import { TOO_LONG } from '../formats/scenario/json.ts';
import { BYTES_MAX } from '../formats/scenario/run-file.ts';
import type { CliWords } from './text/index.ts';
import { UsageError, problemLine } from './usage.ts';

/** The argument that stands for standard input. */
export const STDIN = '-';

export const inputName = (path: string): string => (path === STDIN ? 'stdin' : path);

export const fileText = async (...given: Parameters<typeof fileBytes>): Promise<string> =>
  decoded(await fileBytes(...given));

export async function fileBytes(
  path: string,
  words: CliWords,
  missingText = words.usage.noFile({ path }),
  limit = { bytes: BYTES_MAX, message: problemLine(words, TOO_LONG) },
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
    throw readError(error, path, words, missingText);
  }
}

/**
 * Converts a file system error into a `UsageError` with a readable message. Any other error is
 * returned unchanged.
 */
export function readError(
  error: unknown,
  path: string,
  { usage }: CliWords,
  missingText = usage.noFile({ path }),
): unknown {
  const { code: reason } = error as NodeJS.ErrnoException;
  if (reason === undefined) return error;
  return new UsageError(reason === 'ENOENT' ? missingText : usage.cannotRead({ path, reason }));
}
