import type { ScaleLinear } from 'd3';
import type { Scenario } from '../../../engine/index.ts';
import type { Metrics } from '../../../store/state/state.ts';
import { LIMITS } from '../../../engine/index.ts';
import { SECOND } from '../../../engine/internal.ts';
import type { State } from '../../../store/state/state.ts';
import type { DashboardMessages } from '../../../i18n/dashboard/en.ts';

export interface DashboardView {
  readonly says: DashboardMessages;
  readonly scenario: Scenario;
  readonly metrics: Metrics;
  /** True under a consensus mode, where even a CRDT's writes are applied in one order. */
  readonly isOrdered: boolean;
  readonly other: {
    readonly name: string;
    readonly metrics: Metrics;
    /**
     * True while the comparison run (simulated in another mode) lags behind playback. Its chart lines are then
     * incomplete and its totals are out of date.
     */
    readonly isBehind: boolean;
  } | null;
  /** Maps simulated time to percent of a chart's width. Shared by all charts. */
  readonly x: ScaleLinear<number, number>;
}

/** True if a recent request has been pending for at least a second. */
export function hasOpenRequest({ slice: { operations, time } }: State): boolean {
  return operations
    .slice(-LIMITS.clients)
    .some(({ outcome, invokedAt }) => outcome === null && time - invokedAt >= SECOND);
}
