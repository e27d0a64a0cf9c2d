/** A user's protocol, in the sandbox. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import {
  ENGINE_REVISION,
  createSimulation,
  TRAFFIC_SETTING_PATH,
  loadSandboxFor,
  withProtocol,
} from '../../../src/engine/internal.ts';
import type { Figures } from '../rows.ts';
import { median, tenths, timed } from '../timing.ts';

const SECONDS = 60;
const ROUNDS = 3;

export async function measure(root: string): Promise<Figures> {
  const run = withProtocol(
    {
      scenario: 'mumbai',
      settings: [{ path: TRAFFIC_SETTING_PATH, value: 'light' }],
      seed: 1,
      interventions: [],
      engineRevision: ENGINE_REVISION,
    },
    readFileSync(join(root, 'src/docs/protocols/gossip.js'), 'utf8'),
  );
  await loadSandboxFor(run);
  const secondMs = () => timed(() => createSimulation(run).runUntil(SECONDS * 1_000_000)) / SECONDS;
  return { simulatedSecondMs: tenths(median(Array.from({ length: ROUNDS }, secondMs))) };
}
