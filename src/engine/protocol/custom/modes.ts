import type { ModePreset } from '../record.ts';

/** The mode of a protocol that the user wrote. It ignores the read and write consistency levels. */
export const CUSTOM_MODES = {
  custom: {
    protocol: 'custom',
    agreesBy: 'versions',
    numbers: 'none',
    read: 'ONE',
    write: 'ONE',
    quorum: 'strict',
    readRepair: 'off',
    isUserCode: true,
  },
} as const satisfies Record<string, ModePreset>;
