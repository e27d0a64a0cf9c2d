/**
 * Non-cryptographic 32-bit hash functions, which place keys on the hash ring and in Merkle trees.
 * They use only integer arithmetic, so all JavaScript engines give the same results.
 */

const TWO_32 = 2 ** 32;

/** Scrambles the bits of a 32-bit word with MurmurHash3's finalizer. The result is unsigned. */
export function mix32(word: number): number {
  let hash = word >>> 0;
  hash = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b);
  hash = Math.imul(hash ^ (hash >>> 13), 0xc2b2ae35);
  return (hash ^ (hash >>> 16)) >>> 0;
}

/**
 * Hashes a string with FNV-1a over its UTF-16 code units, followed by `mix32`. The result is an
 * unsigned 32-bit integer.
 */
export function hashText32(text: string): number {
  let hash = 0x811c9dc5;
  for (let at = 0; at < text.length; at += 1) {
    hash = Math.imul(hash ^ text.charCodeAt(at), 0x01000193);
  }
  return mix32(hash);
}

/**
 * Hashes a list of safe integers to an unsigned 32-bit integer. The result depends on their order,
 * and on both the low and the high bits of each integer.
 */
export function hashIntegers(integers: readonly number[]): number {
  let hash = 0x9e3779b9;
  for (const integer of integers) {
    hash = mix32(hash ^ (integer >>> 0));
    hash = mix32(hash ^ (Math.floor(integer / TWO_32) >>> 0));
  }
  return hash;
}
