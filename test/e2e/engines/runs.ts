/** Twenty runs that together exercise the whole engine, for comparing hashes across browsers. */
import { readFileSync, readdirSync } from 'node:fs';
import { ENGINE_REVISION } from '../../../src/engine/internal.ts';
import type { Mode, Run, Scenario } from '../../../src/engine/internal.ts';
import { generateSwarmRun } from '../../../src/tools/model/swarm/draw.ts';
import { DEFAULT_PROFILE } from '../../../src/engine/bugs/profile.ts';

const BUILT_IN = ['mumbai-island-cut', 'india-dc-cut'] as const;
const MODES: readonly Mode[] = ['cp', 'ap', 'tunable'];
const PUBLISHED = new URL('../../tools/model/laboratory/scenarios/', import.meta.url);
const ALL = 20;

const runOf = (scenario: Run['scenario'], mode?: Mode): Run => ({
  scenario,
  ...(mode && { mode }),
  settings: [],
  seed: 7,
  interventions: [],
  engineRevision: ENGINE_REVISION,
});

const builtIn = BUILT_IN.flatMap((name) => MODES.map((mode) => runOf(name, mode)));
/**
 * Scenarios from published experiments. Drawing from their latency distributions uses the engine's own logarithm, which
 * must give the same result in every browser.
 */
const published = readdirSync(PUBLISHED).map((name) =>
  runOf(JSON.parse(readFileSync(new URL(name, PUBLISHED), 'utf8')) as Scenario),
);
const drawn = Array.from({ length: ALL - builtIn.length - published.length }, (_, i) =>
  generateSwarmRun(i + 1, DEFAULT_PROFILE),
);

export const RUNS: readonly Run[] = [...builtIn, ...published, ...drawn];
