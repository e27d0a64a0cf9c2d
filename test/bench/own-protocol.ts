/** Benchmarks P23 and P27: a user's protocol, in the sandbox. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import {
  ENGINE_REVISION,
  createSimulation,
  TRAFFIC,
  loadSandboxFor,
  searchProtocol,
  testChallenge,
  withProtocol,
} from '../../src/engine/internal.ts';
import { measuredRow, median, tenths, timed } from './rows.ts';
import type { BenchRow } from './rows.ts';

const SECONDS = 60;
const ROUNDS = 3;

export async function ownProtocolRate(root: string): Promise<BenchRow> {
  const run = withProtocol(
    {
      scenario: 'mumbai',
      settings: [{ path: TRAFFIC, value: 'light' }],
      seed: 1,
      interventions: [],
      engineRevision: ENGINE_REVISION,
    },
    readFileSync(join(root, 'src/docs/protocols/gossip.js'), 'utf8'),
  );
  const startedAt = performance.now();
  await loadSandboxFor(run);
  const loadMs = tenths(performance.now() - startedAt);
  const rate = () =>
    (SECONDS * 1000) / timed(() => createSimulation(run).runUntil(SECONDS * 1_000_000));
  const firstRun = tenths(rate());
  return measuredRow('P23', median(Array.from({ length: ROUNDS }, rate)), { firstRun, loadMs });
}

export async function searchRate(root: string): Promise<BenchRow> {
  const custom = { source: readFileSync(join(root, 'src/docs/protocols/raft.js'), 'utf8') };
  await loadSandboxFor({ custom });
  const runsPerSecond = (test: Iterable<{ kind: string; runCount?: number }>): number => {
    let runs = 0;
    const ms = timed(() => (runs = [...test].at(-1)!.runCount!));
    return tenths((runs * 1000) / ms);
  };
  const fixed = runsPerSecond(testChallenge({ challenge: 'never-wrong', custom }));
  const searched = runsPerSecond(searchProtocol({ custom, search: { effort: 0.3 } }));
  return measuredRow('P27', searched / fixed, { fixed, searched });
}
