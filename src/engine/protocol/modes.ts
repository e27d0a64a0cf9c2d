/**
 * The protocol and consistency levels of each mode. Separate from the protocol code, so that the page can load it
 * early.
 */
import { DYNAMO_MODES } from './dynamo/modes.ts';
import { RAFT_MODES } from './raft/modes.ts';
import type { ModePreset } from './record.ts';

export const MODE_PRESETS = { ...RAFT_MODES, ...DYNAMO_MODES } satisfies Record<string, ModePreset>;
export type Mode = keyof typeof MODE_PRESETS;
/** All modes in display order. Append only: share links refer to modes by position. */
export const MODES = Object.keys(MODE_PRESETS) as readonly Mode[];
