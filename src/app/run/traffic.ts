/** Background traffic levels. The level is a run setting, so that share links and saved runs keep it. */
import {
  TRAFFIC_SETTING_PATH,
  TRAFFIC_CROWDS,
  isTrafficLevel,
  trafficLevelOf,
} from '../../engine/internal.ts';
import type { Run, Scenario, Setting } from '../../engine/internal.ts';
import { isPlayground } from '../state/destinations.ts';
import type { SettingChange, TrafficLevel } from '../state/state.ts';

/** The levels that every scenario with background clients has. */
const GENERAL_LEVELS = ['off', 'light', 'heavy'] as const;

/** Returns the levels that the user can choose for the run. Only the playground has the relatives. */
export const trafficLevelsFor = (run: Run): readonly TrafficLevel[] =>
  isPlayground(run) ? ['off', 'relatives', 'light', 'heavy'] : GENERAL_LEVELS;

/** The number of background clients at each level, in a run that has no `traffic` setting. */
const CLIENTS: Readonly<Partial<Record<TrafficLevel, number>>> = { off: 0, light: 12, heavy: 200 };

/**
 * The value of a new run's `traffic` setting at each level. Light traffic is stored as `round`,
 * meaning that clients pay round amounts. The value `light` appears only in older links, where
 * clients pay uneven amounts.
 */
const NAMES = { relatives: 'relatives', light: 'round', heavy: 'heavy' } as const;

const WALLET = 'services.main.initial.wallet';
const SIZE = 'crowd.size';
const BALANCE = 'crowd.balance';

/** The wallets' starting balance under heavy traffic. The default would run out within 100 s, failing all writes. */
const HEAVY_BALANCE = 500_000;

/**
 * Returns the setting that gives a playground run a level of traffic. Each level brings its own
 * opening balance. Without traffic, the wallet starts as it does with the relatives.
 */
export const playgroundTrafficSetting = (level: TrafficLevel): Setting =>
  level === 'off'
    ? { path: WALLET, value: TRAFFIC_CROWDS.relatives.balance }
    : { path: TRAFFIC_SETTING_PATH, value: NAMES[level] };

/** Adds a level of traffic to a playground run that has none. Any other run is returned unchanged. */
export const withTraffic = (run: Run, level: TrafficLevel): Run =>
  isPlayground(run)
    ? { ...run, settings: [...run.settings, playgroundTrafficSetting(level)] }
    : run;

/**
 * Returns the setting changes for a level of background traffic. In the playground, the background
 * clients use the same wallet as the user's phones. Elsewhere they have their own wallets. In a
 * built-in scenario, heavy traffic also raises the starting balance of those wallets.
 */
export function trafficChanges(run: Run, level: TrafficLevel): SettingChange[] {
  if (isPlayground(run)) {
    const cleared = [TRAFFIC_SETTING_PATH, WALLET, SIZE, BALANCE];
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
  return isTrafficLevel(level) ? TRAFFIC_CROWDS[level].size : undefined;
}

/**
 * Returns the level of a run that has `size` background clients, or undefined if no level has that
 * many.
 */
export function trafficLevelOfRun(run: Run, size: number): TrafficLevel | undefined {
  if (size !== TRAFFIC_CROWDS.light.size)
    return GENERAL_LEVELS.find((level) => CLIENTS[level] === size);
  return trafficLevelOf(run) === NAMES.relatives ? 'relatives' : 'light';
}

/** True if some clients have their own workload, and so send requests even with background traffic off. */
export const hasClientsWithOwnWorkload = ({ clients, crowd }: Scenario): boolean =>
  clients.filter(({ workload }) => workload !== undefined).length > (crowd?.size ?? 0);

/** Returns the settings that give a new playground run the same level of traffic as `run`. */
export function trafficSettingsOf(run: Run): Run['settings'] {
  const level = trafficLevelOfRun(run, backgroundClientCount(run) ?? 0);
  return level
    ? [playgroundTrafficSetting(level)]
    : run.settings.filter(({ path }) => [TRAFFIC_SETTING_PATH, SIZE, BALANCE].includes(path));
}

/** Returns true if any client sends requests automatically. */
export const hasTraffic = ({ scenario }: { readonly scenario: Scenario }): boolean =>
  scenario.clients.some(({ workload }) => workload !== undefined);
