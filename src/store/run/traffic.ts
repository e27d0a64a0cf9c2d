/** Background traffic levels. The level is a run setting, so that share links and saved runs keep it. */
import type { Run, Scenario } from '../../engine/index.ts';
import { isPlayground } from '../state/destinations.ts';
import type { SettingChange, TrafficLevel } from '../state/state.ts';

export const TRAFFIC_LEVELS: readonly TrafficLevel[] = ['off', 'light', 'heavy'];

export const CLIENTS: Readonly<Record<TrafficLevel, number>> = { off: 0, light: 12, heavy: 200 };

const SIZE = 'crowd.size';

/** The wallets' starting balance under heavy traffic. The default would run out within 100 s, failing all writes. */
const HEAVY_BALANCE = 500_000;

export function withLightTraffic(run: Run): Run {
  if (!isPlayground(run)) return run;
  return { ...run, settings: [{ path: SIZE, value: CLIENTS.light }] };
}

/**
 * The settings for a level of background traffic. In a built-in scenario, heavy traffic also raises the background
 * clients' starting balance.
 */
export function trafficChanges({ scenario }: Run, level: TrafficLevel): SettingChange[] {
  const size = { path: SIZE, value: CLIENTS[level] };
  if (typeof scenario !== 'string') return [size];
  return [size, { path: 'crowd.balance', value: level === 'heavy' ? HEAVY_BALANCE : null }];
}

/** The run's number of background clients, or undefined if it uses the scenario's. */
export function crowdSize({ settings }: Run): number | undefined {
  const value = settings.findLast(({ path }) => path === SIZE)?.value;
  return typeof value === 'number' ? value : undefined;
}

/** True if some clients have their own workload, and so send requests even with background traffic off. */
export const hasScriptedClients = ({ clients, crowd }: Scenario): boolean =>
  clients.filter(({ workload }) => workload !== undefined).length > (crowd?.size ?? 0);
