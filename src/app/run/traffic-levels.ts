/** Reads and changes the level of background traffic in an existing run. */
import {
  TRAFFIC_SETTING_PATH,
  TRAFFIC_CROWDS,
  isTrafficLevel,
  trafficLevelOf,
} from '../../engine/internal.ts';
import type { Run } from '../../engine/internal.ts';
import { isPlayground } from '../state/destinations.ts';
import type { SettingChange, TrafficLevel } from '../state/state.ts';
import { WALLET_SETTING_PATH, playgroundTrafficSetting } from './traffic.ts';

/** The levels that every scenario with background clients has. */
const GENERAL_LEVELS = ['off', 'light', 'heavy'] as const;

/** Returns the levels that the user can choose for the run. Only the playground has the relatives. */
export const trafficLevelsFor = (run: Run): readonly TrafficLevel[] =>
  isPlayground(run) ? ['off', 'relatives', 'light', 'heavy'] : GENERAL_LEVELS;

/** The number of background clients at each level, in a run that has no `traffic` setting. */
const CLIENTS: Readonly<Partial<Record<TrafficLevel, number>>> = { off: 0, light: 12, heavy: 200 };

const SIZE = 'crowd.size';
const BALANCE = 'crowd.balance';

/** The wallets' starting balance under heavy traffic. The default would run out within 100 s, failing all writes. */
const HEAVY_BALANCE = 500_000;

/**
 * Returns the setting changes for a level of background traffic. In the playground, the background
 * clients use the same wallet as the user's phones. Elsewhere they have their own wallets. In a
 * built-in scenario, heavy traffic also raises the starting balance of those wallets.
 */
export function trafficChanges(run: Run, level: TrafficLevel): SettingChange[] {
  if (isPlayground(run)) {
    const cleared = [TRAFFIC_SETTING_PATH, WALLET_SETTING_PATH, SIZE, BALANCE];
    return [...cleared.map((path) => ({ path, value: null })), playgroundTrafficSetting(level)];
  }
  const changes = [
    { path: TRAFFIC_SETTING_PATH, value: null },
    { path: SIZE, value: CLIENTS[level] ?? null },
  ];
  if (typeof run.scenario !== 'string') return changes;
  return [...changes, { path: BALANCE, value: level === 'heavy' ? HEAVY_BALANCE : null }];
}

/**
 * Returns the run's number of background clients, or undefined if the run uses the scenario's
 * number.
 */
export function backgroundClientCount(run: Run): number | undefined {
  const value = run.settings.findLast(({ path }) => path === SIZE)?.value;
  if (typeof value === 'number') return value;
  const level = trafficLevelOf(run);
  if (isTrafficLevel(level)) return TRAFFIC_CROWDS[level].size;
  return isPlayground(run) ? 0 : undefined;
}

/**
 * Returns the level of a run that has `size` background clients, or undefined if no level has that
 * many.
 */
export function trafficLevelOfRun(run: Run, size: number): TrafficLevel | undefined {
  if (size !== TRAFFIC_CROWDS.light.size)
    return GENERAL_LEVELS.find((level) => CLIENTS[level] === size);
  return trafficLevelOf(run) === 'relatives' ? 'relatives' : 'light';
}

/** Returns the settings that give a new playground run the same level of traffic as `run`. */
export function trafficSettingsOf(run: Run): Run['settings'] {
  const level = trafficLevelOfRun(run, backgroundClientCount(run) ?? 0);
  return level
    ? [playgroundTrafficSetting(level)]
    : run.settings.filter(({ path }) => [TRAFFIC_SETTING_PATH, SIZE, BALANCE].includes(path));
}
