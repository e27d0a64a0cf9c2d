/** A service whose mode is switched again and again keeps what its last mode promises. */
import { expect, test, vi } from 'vitest';
import { ANYTHING } from '../../src/engine/swarm/profile.ts';
import { trySeed } from '../../src/engine/swarm/swarm.ts';

const mistake = vi.hoisted(() => ({ on: false }));
vi.mock(import('../../src/engine/protocol/raft/merging.ts'), async (original) => {
  const real = await original();
  return {
    ...real,
    createMerging: (machine, deciders) => {
      const merging = real.createMerging(machine, deciders);
      return {
        ...merging,
        apply(state, request, index, term) {
          const reply = merging.apply(state, request, index, term);
          if (!mistake.on || !real.isMerge(request) || request.merge === 'open') return reply;
          for (const { key, value } of request.merge.versions) {
            const op = { f: 'write', key, data: value.data } as const;
            machine.apply(state.inner as never, { ...request, id: value.id, op }, index, term);
          }
          return reply;
        },
      };
    },
  };
});

vi.setConfig({ testTimeout: 3_000_000 });

const SEEDS = process.env['PROVE'] ? 2000 : 40;
const ALL = Array.from({ length: SEEDS }, (_, i) => i);
const brokenIn = (i: number): string | undefined =>
  trySeed(i + 1, { ...ANYTHING, switches: 1 + (i % 3) })?.promise;

test(`${SEEDS} random runs keep all that they promise after a switch`, () => {
  mistake.on = false;
  expect(ALL.flatMap((i) => brokenIn(i) ?? [])).toEqual([]);
});

test('a copy that came back and put its old balance over the new one is found', () => {
  mistake.on = true;
  expect(ALL.some((i) => brokenIn(i) === 'linearizable')).toBe(true);
});
