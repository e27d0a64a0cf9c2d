/**
 * Deterministic randomness. Each random number (a "draw") is a hash of the seed, a purpose, an
 * entity and a key. No state carries over between draws, so a message's delay or loss never depends
 * on which other messages were sent.
 */
import type { OperationId } from '../model.ts';

/**
 * A label for one use of randomness, such as disk latency. Draws with different labels are
 * independent.
 */
export interface RandomPurpose {
  readonly name: string;
  readonly hash: number;
}

/** A random draw, recorded so that tests can check that the same seed and key always give the same value. */
export interface RecordedRandomDraw {
  readonly purpose: string;
  readonly key: readonly number[];
  readonly value: number;
}

/**
 * Mixes the 32-bit integer `x` into the hash `h`, in the style of splitmix. For a given `x`,
 * different values of `h` give different results.
 */
export function mixHash(h: number, x: number): number {
  let z = Math.imul(h ^ x, 0x9e3779b1) + 0x6d2b79f5;
  z = Math.imul(z ^ (z >>> 16), 0x21f0aaad);
  z = Math.imul(z ^ (z >>> 15), 0x735a2d97);
  return z ^ (z >>> 15);
}

export function hashText(text: string): number {
  let h = text.length;
  for (let i = 0; i < text.length; i++) h = mixHash(h, text.charCodeAt(i));
  return h;
}

export function createRandomPurpose(name: string): RandomPurpose {
  return { name, hash: hashText(name) };
}

/** Returns the bits of an integer above its lowest 32. */
export const upper32Bits = (x: number): number => Math.floor(x * 2 ** -32) | 0;

/**
 * Returns a non-negative id for one attempt of a client operation. Every message that results from
 * the attempt carries this id as its `cause`.
 */
export function attemptCauseId(id: OperationId, attempt: number): number {
  return id * 128 + (attempt % 128);
}

/**
 * Returns an id for one firing of a timer. `ordinal` says which firing it is. Every message that
 * results from the firing carries this id as its `cause`. The id is negative, so that it cannot
 * collide with an id from `attemptCauseId`.
 */
export function timerCauseId(slot: number, timerHash: number, ordinal: number): number {
  return -1 - ((mixHash(timerHash, slot) >>> 0) * 2 ** 20 + (ordinal % 2 ** 20));
}

/**
 * The inputs of the next random draw. They are kept in a shared typed array, because passing them
 * as arguments would allocate memory.
 */
const key = new Int32Array(6);

/** Sets the inputs that `keyedRandomDraw` hashes into a random number. Any call to `KeyedRandom.uniform` overwrites them. */
export function setRandomDrawKey(
  a: number,
  b: number,
  c: number,
  cause: number,
  index: number,
): void {
  key[0] = a;
  key[1] = b;
  key[2] = c;
  key[3] = cause;
  key[4] = upper32Bits(cause);
  key[5] = index;
}

/** Hashes the inputs given to `setRandomDrawKey` into a random number. `prefix` comes from `KeyedRandom.prefix`. */
export function keyedRandomDraw(prefix: number): number {
  let h = prefix;
  for (let i = 0; i < 6; i++) h = mixHash(h, key[i]!);
  return (h >>> 0) * 2 ** -32;
}

/**
 * A seeded source of random numbers. Each number depends only on the seed and on a key that the
 * caller passes.
 */
export class KeyedRandom {
  readonly seed: number;
  private readonly recorder: ((drawn: RecordedRandomDraw) => void) | null;
  private readonly purposes = new Map<string, RandomPurpose>();

  constructor(seed: number, recorder: ((drawn: RecordedRandomDraw) => void) | null = null) {
    this.seed = mixHash(seed | 0, upper32Bits(seed));
    this.recorder = recorder;
  }

  /**
   * Returns a uniform random number in [0, 1) with 32 bits of precision, determined by the seed and the arguments. Pass
   * 0 for unused arguments. `cause` may be any integer; the other numbers must fit in 32 bits.
   */
  uniform(
    purpose: RandomPurpose,
    entity: number,
    a: number,
    b: number,
    c: number,
    cause: number,
    index: number,
  ): number {
    setRandomDrawKey(a, b, c, cause, index);
    const value = keyedRandomDraw(this.prefix(purpose, entity));
    this.recorder?.({ purpose: purpose.name, key: [entity, a, b, c, cause, index], value });
    return value;
  }

  /**
   * Hashes the seed, `purpose` and `entity` into a prefix for `keyedRandomDraw`. Drawing with a saved
   * prefix is faster than calling `uniform`, but such draws are not reported to `recorder`.
   */
  prefix(purpose: RandomPurpose, entity: number): number {
    return mixHash(mixHash(this.seed, purpose.hash), entity);
  }

  get isRecorded(): boolean {
    return this.recorder !== null;
  }

  client(name: string, client: number, ordinal: number): number {
    let named = this.purposes.get(name);
    if (!named) {
      named = createRandomPurpose(`client/${name}`);
      this.purposes.set(name, named);
    }
    return this.uniform(named, client, 0, 0, 0, ordinal, 0);
  }
}

/** Maps a random `draw` in [0, 1) to an integer from `min` to `max`, inclusive. */
export function uniformInteger(min: number, max: number, draw: number): number {
  return min + Math.floor(draw * (max - min + 1));
}
