/** Turns a file's bytes into text. */
import { TextDecoder, getBOMEncoding, legacyHookDecode } from '@exodus/bytes/encoding-browser.js';

/**
 * The encodings that the detector, chardet, may choose from, as listed in the user manual. The
 * Encoding Standard treats "ASCII" as Windows-1252.
 *
 * The list is needed because chardet guesses by comparing the text with natural languages. A
 * Windows-1252 file that only lists students' share links resembles no language, and would usually
 * be misdetected as Shift JIS.
 */
const ENCODINGS = ['UTF-8', 'UTF-16LE', 'UTF-16BE', 'ASCII'];

/**
 * Detects the encoding of a file's bytes and decodes them. A binary file yields garbage, which the
 * parsers then reject.
 */
export async function decodeFileText(bytes: Uint8Array): Promise<string> {
  const { analyse } = await import('chardet');
  const likeliest = analyse(bytes).find(({ name }) => ENCODINGS.includes(name));
  return legacyHookDecode(bytes, likeliest?.name);
}

/**
 * Decodes a stream of bytes to text. Encoding detection would need the whole input, so the stream
 * is read as UTF-8 unless it starts with a byte order mark.
 */
export async function* decodeTextStream(pieces: AsyncIterable<Uint8Array>): AsyncGenerator<string> {
  let decoder: InstanceType<typeof TextDecoder> | undefined;
  for await (const bytes of pieces) {
    decoder ??= new TextDecoder(getBOMEncoding(bytes) ?? 'utf-8');
    yield decoder.decode(bytes, { stream: true });
  }
  yield decoder?.decode() ?? '';
}
