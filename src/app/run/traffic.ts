/** Background traffic levels. The level is a run setting, so that share links and saved runs keep it. */
import {
  TRAFFIC_SETTING_PATH,
  TRAFFIC_CROWDS,
  isTrafficLevel,
  trafficLevelOf,
} from '../../engine/internal.ts';
import type { Run, Scenario } from '../../engine/internal.ts';
import { isPlayground } from '../state/destinations.ts';
import type { SettingChange, TrafficLevel } from '../state/state.ts';

export const TRAFFIC_LEVELS: readonly TrafficLevel[] = ['off', 'light', 'heavy'];

/** The number of background clients at each level, in a run that has no `traffic` setting. */
const CLIENTS: Readonly<Record<TrafficLevel, number>> = { off: 0, light: 12, heavy: 200 };

/**
 * The value of a new run's `traffic` setting at each level. Light traffic is stored as `round`,
 * meaning that clients pay round amounts. The value `light` appears only in older links, where
 * clients pay uneven amounts.
 */
const NAMES = { light: 'round', heavy: 'heavy' } as const;

const SIZE = 'crowd.size';
const BALANCE = 'crowd.balance';

/** The wallets' starting balance under heavy traffic. The default would run out within 100 s, failing all writes. */
const HEAVY_BALANCE = 500_000;

export function withLightTraffic(run: Run): Run {
  if (!isPlayground(run)) return run;
  return {
    ...run,
    settings: [...run.settings, { path: TRAFFIC_SETTING_PATH, value: NAMES.light }],
  };
}

/**
 * Returns the setting changes for a level of background traffic. In the playground, the background
 * clients pay from the same wallet as the user's phones. Elsewhere they have their own wallets. In
 * a built-in scenario, heavy traffic also raises the starting balance of those wallets.
 */
export function trafficChanges(run: Run, level: TrafficLevel): SettingChange[] {
  const isShared = isPlayground(run) && level !== 'off';
  const changes = [
    { path: TRAFFIC_SETTING_PATH, value: isShared ? NAMES[level] : null },
    { path: SIZE, value: isShared ? null : CLIENTS[level] },
  ];
  if (typeof run.scenario !== 'string') return changes;
  const isRaised = level === 'heavy' && !isShared;
  return [...changes, { path: BALANCE, value: isRaised ? HEAVY_BALANCE : null }];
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

/** Returns the traffic level that has `size` background clients, if any. */
export const trafficLevelOfSize = (size: number): TrafficLevel | undefined =>
  size === TRAFFIC_CROWDS.light.size
    ? 'light'
    : TRAFFIC_LEVELS.find((level) => CLIENTS[level] === size);

/** True if some clients have their own workload, and so send requests even with background traffic off. */
export const hasClientsWithOwnWorkload = ({ clients, crowd }: Scenario): boolean =>
  clients.filter(({ workload }) => workload !== undefined).length > (crowd?.size ?? 0);

/** Returns the settings that give a new playground run the same level of traffic as `run`. */
export function trafficSettingsOf(run: Run): Run['settings'] {
  const level = trafficLevelOfSize(backgroundClientCount(run) ?? 0);
  return level && level !== 'off'
    ? [{ path: TRAFFIC_SETTING_PATH, value: NAMES[level] }]
    : run.settings.filter(({ path }) => [TRAFFIC_SETTING_PATH, SIZE, BALANCE].includes(path));
}

/** Returns true if any client sends requests automatically. */
export const hasTraffic = ({ scenario }: { readonly scenario: Scenario }): boolean =>
  scenario.clients.some(({ workload }) => workload !== undefined);
