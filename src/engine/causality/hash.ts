/** Non-cryptographic 32-bit hashes for ring placement and Merkle leaves. Integer-only, so that all JS engines agree. */

const TWO_32 = 2 ** 32;

/** MurmurHash3's 32-bit finalizer. The result is unsigned. */
export function mix32(word: number): number {
  let hash = word >>> 0;
  hash = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b);
  hash = Math.imul(hash ^ (hash >>> 13), 0xc2b2ae35);
  return (hash ^ (hash >>> 16)) >>> 0;
}

/** FNV-1a over UTF-16 code units, followed by `mix32`. The result is an unsigned 32-bit integer. */
export function hashText32(text: string): number {
  let hash = 0x811c9dc5;
  for (let at = 0; at < text.length; at += 1) {
    hash = Math.imul(hash ^ text.charCodeAt(at), 0x01000193);
  }
  return mix32(hash);
}

/** An order-dependent, unsigned 32-bit hash of safe integers, using both the low and high bits of each. */
export function hashIntegers(integers: readonly number[]): number {
  let hash = 0x9e3779b9;
  for (const integer of integers) {
    hash = mix32(hash ^ (integer >>> 0));
    hash = mix32(hash ^ (Math.floor(integer / TWO_32) >>> 0));
  }
  return hash;
}
