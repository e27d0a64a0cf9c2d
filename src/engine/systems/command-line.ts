/**
 * The systems that only the command line lists. The page never loads them, so they are not among the scenarios
 * that links name by position: a link carries the whole scenario.
 */
import { matcher } from '../format/spelling.ts';
import { BUILT_IN_SYSTEMS } from './index.ts';
import { MONSOON } from './monsoon-2023/index.ts';
import type { SystemRecord } from './system.ts';
import { WHATIF } from './whatif/index.ts';

export const COMMAND_LINE_SYSTEMS: readonly SystemRecord[] = [WHATIF, MONSOON];

export const ALL_SYSTEMS: readonly SystemRecord[] = [...BUILT_IN_SYSTEMS, ...COMMAND_LINE_SYSTEMS];

/** By its name, in any letter case. */
export function commandLineSystem(text: string): SystemRecord | undefined {
  const name = matcher(COMMAND_LINE_SYSTEMS.map(({ scenario }) => scenario.name))(text);
  return COMMAND_LINE_SYSTEMS.find(({ scenario }) => scenario.name === name);
}
