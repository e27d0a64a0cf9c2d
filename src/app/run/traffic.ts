/** Background traffic levels. The level is a run setting, so that share links and saved runs keep it. */
import { TRAFFIC_SETTING_PATH, TRAFFIC_CROWDS } from '../../engine/internal.ts';
import type { Run, Scenario, Setting } from '../../engine/internal.ts';
import { isPlayground } from '../state/destinations.ts';
import type { TrafficLevel } from '../state/state.ts';

/**
 * The value of a new run's `traffic` setting at each level. Light traffic is stored as `round`,
 * meaning that clients pay round amounts. The value `light` appears only in older links, where
 * clients pay uneven amounts.
 */
const NAMES = { relatives: 'relatives', light: 'round', heavy: 'heavy' } as const;

export const WALLET_SETTING_PATH = 'services.main.initial.wallet';

/**
 * Returns the setting that gives a playground run a level of traffic. Each level brings its own
 * opening balance. Without traffic, the wallet starts as it does with the relatives.
 */
export const playgroundTrafficSetting = (level: TrafficLevel): Setting =>
  level === 'off'
    ? { path: WALLET_SETTING_PATH, value: TRAFFIC_CROWDS.relatives.balance }
    : { path: TRAFFIC_SETTING_PATH, value: NAMES[level] };

/** Adds a level of traffic to a playground run that has none. Any other run is returned unchanged. */
export const withTraffic = (run: Run, level: TrafficLevel): Run =>
  isPlayground(run)
    ? { ...run, settings: [...run.settings, playgroundTrafficSetting(level)] }
    : run;

/** True if some clients have their own workload, and so send requests even with background traffic off. */
export const hasClientsWithOwnWorkload = ({ clients, crowd }: Scenario): boolean =>
  clients.filter(({ workload }) => workload !== undefined).length > (crowd?.size ?? 0);

/** Returns true if any client sends requests automatically. */
export const hasTraffic = ({ scenario }: { readonly scenario: Scenario }): boolean =>
  scenario.clients.some(({ workload }) => workload !== undefined);
