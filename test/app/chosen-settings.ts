import { STANDARD_PLAYGROUND_SETTINGS } from '../../src/app/run/initial.ts';
import { playgroundTrafficSetting } from '../../src/app/run/traffic.ts';
import type { Run } from '../../src/library.ts';

/** The settings of a new playground run without traffic. */
export const QUIET_SETTINGS = [...STANDARD_PLAYGROUND_SETTINGS, playgroundTrafficSetting('off')];

/** A run's settings, without those that a new playground run without traffic has. */
export const chosenSettings = ({ settings }: Run): Run['settings'] =>
  settings.filter(({ path }) => QUIET_SETTINGS.every((setting) => setting.path !== path));
