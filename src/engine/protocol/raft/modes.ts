import type { ModePreset } from '../record.ts';

/** Raft's mode preset. It always uses a majority and ignores the levels. */
export const RAFT_MODES = {
  cp: {
    protocol: 'raft',
    agreesBy: 'log',
    numbers: 'none',
    read: 'QUORUM',
    write: 'QUORUM',
    quorum: 'strict',
    readRepair: 'async',
  },
} as const satisfies Record<string, ModePreset>;
