// @everyday
/**
 * Snapshot-tests the events, histories and metrics of random runs across all modes, faults and mode switches. After an
 * intended change, raise ENGINE_REVISION and run `PROVE=1 vitest -u`.
 */
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { createSimulation } from '../../src/library.ts';
import { generateSwarmRun } from '../../src/tools/model/swarm/draw.ts';
import { DEFAULT_PROFILE } from '../../src/engine/bugs/profile.ts';
import { sized } from '../tiers.ts';

const FILE = new URL('same-runs.txt', import.meta.url);
const ALL = 300;
const DAILY = 30;
const UNTIL = 45_000_000;

function digestOf(seed: number): string {
  const simulation = createSimulation(generateSwarmRun(seed, DEFAULT_PROFILE));
  // Run the second half on a clone of the simulation, as the app does when the user seeks or branches the timeline.
  simulation.runUntil(UNTIL / 2);
  const clone = simulation.clone();
  clone.runUntil(UNTIL);
  // Leave out the chart data: it is derived from the history, which is hashed, and has its own tests.
  const measures = { ...clone.measures(), periods: undefined };
  const serialized = JSON.stringify([clone.traceHash(), clone.history, measures]);
  return createHash('sha256').update(serialized).digest('hex').slice(0, 16);
}

test('the trace, history and metrics of seeded random runs match their recorded hashes', async () => {
  const seeds = Array.from({ length: sized(DAILY, ALL) }, (_, i) => i + 1);
  const lines = seeds.map((seed) => `${seed} ${digestOf(seed)}`);
  if (seeds.length === ALL)
    await expect(`${lines.join('\n')}\n`).toMatchFileSnapshot(FILE.pathname);
  else expect(lines).toEqual(readFileSync(FILE, 'utf8').split('\n').slice(0, DAILY));
});
