/**
 * Lists the modes in which a service can run. A mode names a protocol and its consistency levels.
 * This is a separate module so that it can load before the protocols' code.
 */
import { CUSTOM_MODES } from './custom/modes.ts';
import { DYNAMO_MODES } from './dynamo/modes.ts';
import { NAKAMOTO_MODES } from './nakamoto/modes.ts';
import { RAFT_MODES } from './raft/modes.ts';
import type { ModePreset } from './record.ts';
import { TENDERMINT_MODES } from './tendermint/modes.ts';

// By default, a run is compared with the first mode in `SWITCHABLE` other than its own. A `cp` run
// should be compared with `ap`, so the Dynamo modes go between `cp` and the other Raft modes.
const { cp, ...FURTHER_RAFT_MODES } = RAFT_MODES;
const SWITCHABLE = { cp, ...DYNAMO_MODES, ...FURTHER_RAFT_MODES };

export const MODE_PRESETS = {
  ...SWITCHABLE,
  ...NAKAMOTO_MODES,
  ...TENDERMINT_MODES,
  ...CUSTOM_MODES,
} satisfies Record<string, ModePreset>;
export type Mode = keyof typeof MODE_PRESETS;
export type SwitchableMode = keyof typeof SWITCHABLE;
/** The modes that a run can choose or switch to, in display order. */
export const SWITCHABLE_MODES = Object.keys(SWITCHABLE) as readonly Mode[];
/** All modes, including those that a service can start in but not switch to. */
export const ALL_MODES = Object.keys(MODE_PRESETS) as readonly Mode[];
