import type { ModePreset } from '../record.ts';

/** The longest chain ignores the read and write levels. */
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
