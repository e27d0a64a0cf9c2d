import type { ModePreset } from '../record.ts';

/** The mode for Nakamoto (longest-chain) consensus, which ignores the read and write consistency levels. */
export const NAKAMOTO_MODES = {
  'longest-chain': {
    protocol: 'nakamoto',
    agreesBy: 'blocks',
    numbers: 'none',
    read: 'ONE',
    write: 'ONE',
    quorum: 'strict',
    readRepair: 'off',
  },
} as const satisfies Record<string, ModePreset>;
