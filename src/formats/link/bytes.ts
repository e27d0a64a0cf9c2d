/** Compression and base64url encoding for URL fragments, with size limits. */
import { base64urlnopad } from '@scure/base';
import { Inflate, deflateSync, strFromU8, strToU8 } from 'fflate';

/**
 * Data is inflated this many bytes at a time, with a size check after each chunk. Chunks are small because inflating
 * can expand data about 1,000 times.
 */
const STEP = 1024;

export const toBase64Url = (bytes: Uint8Array): string => base64urlnopad.encode(bytes);

/**
 * Decodes base64url text, or returns null if the text is invalid. Leftover bits at the end are
 * ignored, although a strict decoder would reject them. They occur when a chat app appends `_` or a
 * word to the link.
 */
export function fromBase64Url(text: string): Uint8Array | null {
  try {
    const whole = text.padEnd(4 * Math.ceil(text.length / 4), 'A');
    return base64urlnopad.decode(whole).subarray(0, Math.floor((text.length * 3) / 4));
  } catch {
    return null;
  }
}

/**
 * Compresses text with deflate. `dictionary` is a preset dictionary, which the decoder must also
 * use.
 */
export function compress(text: string, dictionary: string): Uint8Array {
  return deflateSync(strToU8(text), { level: 9, mem: 8, dictionary: strToU8(dictionary) });
}

/** Inflates `bytes`. Returns 'too-large' once the output exceeds `limit`, which stops decompression bombs. */
export function decompress(
  bytes: Uint8Array,
  dictionary: string,
  limit: number,
): { text: string } | 'damaged' | 'too-large' {
  const chunks: Uint8Array[] = [];
  let total = 0;
  let ended = false;
  const inflate = new Inflate({ dictionary: strToU8(dictionary) }, (chunk, final) => {
    total += chunk.length;
    ended = final;
    chunks.push(chunk);
  });
  try {
    for (let from = 0; from < bytes.length; from += STEP) {
      const to = from + STEP;
      inflate.push(bytes.subarray(from, to), to >= bytes.length);
      if (total > limit) return 'too-large';
    }
    return ended ? { text: strFromU8(joined(chunks, total)) } : 'damaged';
  } catch {
    return 'damaged';
  }
}

function joined(chunks: readonly Uint8Array[], total: number): Uint8Array {
  const whole = new Uint8Array(total);
  let at = 0;
  for (const chunk of chunks) {
    whole.set(chunk, at);
    at += chunk.length;
  }
  return whole;
}
