/** The built-in scenarios. Append only: share links refer to them by position. */
import { BUILT_IN_SYSTEMS } from '../systems/index.ts';
import { startingScenario } from '../systems/system.ts';
import type { Scenario } from '../scenario/types.ts';
import { indiaDcCut } from '../scenario/library/india-dc-cut.ts';
import { india } from '../scenario/library/india.ts';
import { mumbaiIslandCut } from '../scenario/library/mumbai-island-cut.ts';
import { mumbai } from '../scenario/library/mumbai.ts';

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
