/** Turns a file's bytes into text. */
import { TextDecoder, getBOMEncoding, legacyHookDecode } from '@exodus/bytes/encoding-browser.js';

/**
 * The encodings that the manual names; the Encoding Standard reads "ASCII" as Windows-1252. Given a free choice, chardet
 * takes most class lists in Windows-1252 for Shift JIS, as links resemble no language.
 */
const ENCODINGS = ['UTF-8', 'UTF-16LE', 'UTF-16BE', 'ASCII'];

/** A binary file yields garbage, which parsers reject. */
export async function decoded(bytes: Uint8Array): Promise<string> {
  const { analyse } = await import('chardet');
  const likeliest = analyse(bytes).find(({ name }) => ENCODINGS.includes(name));
  return legacyHookDecode(bytes, likeliest?.name);
}

/** A stream cannot be judged as a whole, so it is UTF-8 unless it has a byte order mark. */
export async function* decodedStream(pieces: AsyncIterable<Uint8Array>): AsyncGenerator<string> {
  let decoder: InstanceType<typeof TextDecoder> | undefined;
  for await (const bytes of pieces) {
    decoder ??= new TextDecoder(getBOMEncoding(bytes) ?? 'utf-8');
    yield decoder.decode(bytes, { stream: true });
  }
  yield decoder?.decode() ?? '';
}
