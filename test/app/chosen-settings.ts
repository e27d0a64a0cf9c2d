import { STANDARD_PLAYGROUND_SETTINGS } from '../../src/app/run/initial.ts';
import type { Run } from '../../src/library.ts';

/** A run's settings, without those that every new playground run has. */
export const chosenSettings = ({ settings }: Run): Run['settings'] =>
  settings.filter(({ path }) =>
    STANDARD_PLAYGROUND_SETTINGS.every((setting) => setting.path !== path),
  );
