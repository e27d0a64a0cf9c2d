import type { Scenario } from '../../src/library.ts';
import { mumbai } from '../../src/engine/scenario/library/mumbai.ts';

/** Hashes `n` to a pseudo-random number, used to make the large scenario hard to compress. */
function scattered(n: number): number {
  return (Math.imul(n + 1, 2_654_435_761) >>> 0) % 1_000_000;
}

/** A valid scenario that is far too large for a share link, with nearly the maximum number of clients. */
export const LARGE: Scenario = {
  ...mumbai,
  name: 'large',
  clients: [
    ...mumbai.clients,
    ...Array.from({ length: 250 }, (_, i) => ({
      ...mumbai.clients[0]!,
      id: `c${i}`,
      access: {
        kind: 'mixture' as const,
        parts: Array.from({ length: 8 }, (_, part) => {
          const micros = 1 + scattered(i * 8 + part);
          return { weight: 1 + scattered(micros), of: { kind: 'constant' as const, micros } };
        }),
      },
    })),
  ],
};
