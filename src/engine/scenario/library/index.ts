/** The built-in scenarios. Append only: share links refer to them by position. */
import { BUILT_IN_SYSTEMS } from '../../systems/index.ts';
import { startingScenario } from '../../systems/system.ts';
import type { Scenario } from '../types.ts';
import { indiaDcCut } from './india-dc-cut.ts';
import { india } from './india.ts';
import { mumbaiIslandCut } from './mumbai-island-cut.ts';
import { mumbai } from './mumbai.ts';

export const BUILT_IN: readonly Scenario[] = [
  mumbai,
  mumbaiIslandCut,
  india,
  indiaDcCut,
  ...BUILT_IN_SYSTEMS.map(startingScenario),
];

/** Looks up a built-in scenario. The result is shared, so clone it before modifying it. */
export function builtIn(name: string): Scenario | undefined {
  return BUILT_IN.find((scenario) => scenario.name === name);
}
