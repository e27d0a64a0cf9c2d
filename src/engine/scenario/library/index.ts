/** The built-in scenarios. Links name them by position: append only, never reorder or remove. */
import { merging } from '../../systems/merging/scenario.ts';
import { paytm } from '../../systems/paytm/scenario.ts';
import { trains } from '../../systems/trains/scenario.ts';
import { upi, upiEvening } from '../../systems/upi/scenario.ts';
import type { Scenario } from '../types.ts';
import { indiaDcCut } from './india-dc-cut.ts';
import { india } from './india.ts';
import { mumbaiIslandCut } from './mumbai-island-cut.ts';
import { mumbai } from './mumbai.ts';

/** What its claims are measured by happens in their runs; here it is left to hands. */
const atHand = (system: Scenario): Scenario => ({ ...system, timeline: [] });

export const BUILT_IN: readonly Scenario[] = [
  mumbai,
  mumbaiIslandCut,
  india,
  indiaDcCut,
  atHand(trains),
  atHand(merging),
  upi,
  upiEvening,
  atHand(paytm),
];

/** The built-in scenario of that name, or undefined. Shared: clone before changing it. */
export function builtIn(name: string): Scenario | undefined {
  return BUILT_IN.find((scenario) => scenario.name === name);
}
