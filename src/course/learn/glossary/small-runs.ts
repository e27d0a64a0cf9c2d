/** Short scripted example runs for the glossary. The helpers take times in seconds. */
import { ENGINE_REVISION } from '../../../engine/internal.ts';
import type { Intervention, Micros, Mode, Run } from '../../../engine/internal.ts';
import { encodeLink } from '../../../formats/link/link.ts';
import type { LinkBranch } from '../../../formats/link/link.ts';
import type { App } from '../../../app/state/app.ts';
import type { PanelId } from '../../../app/state/state.ts';
import {
  DEFAULT_PLAYBACK_START_TIME,
  OPENING_SCENARIO,
  OPENING_SEED,
} from '../../../app/run/first-run.ts';

export interface ExampleRun {
  readonly run: Run;
  /** The simulated time at which playback starts. The default is just after the first election. */
  readonly from?: Micros;
  readonly panel?: PanelId;
  readonly branches?: readonly LinkBranch[];
}

export const secondsToMicros = (count: number): Micros => Math.round(count * 1_000_000);

/**
 * Builds a run of the Mumbai scenario, which the app's opening demo also uses. The scenario has
 * five replicas of a ₹600 wallet, with the leader at the site BKC. `settings` are keyed by path.
 */
export const mumbaiRun = (
  mode: Mode,
  interventions: Intervention[],
  settings: Readonly<Record<string, string | number | boolean>> = {},
): Run => ({
  scenario: OPENING_SCENARIO,
  mode,
  settings: Object.entries(settings).map(([path, value]) => ({ path, value })),
  seed: OPENING_SEED,
  interventions,
  engineRevision: ENGINE_REVISION,
});

export const payAt = (at: number, client: string, amount: number): Intervention => ({
  kind: 'invoke',
  at: secondsToMicros(at),
  client,
  request: { kind: 'change', key: 'wallet', change: { kind: 'pay', amount } },
});
export const readBalanceAt = (at: number, client: string): Intervention => ({
  kind: 'invoke',
  at: secondsToMicros(at),
  client,
  request: { kind: 'check', key: 'wallet' },
});

/** Plays a short example run with `caption` over the map. Adds a history entry, so Back returns to the previous run. */
export function openExampleRun({ actions }: App, small: ExampleRun, caption: string): void {
  const { run, from = DEFAULT_PLAYBACK_START_TIME, panel, branches = [] } = small;
  const link = encodeLink({ run, playhead: from, branches });
  if (!link.ok) throw new Error('a small run must fit into a link');
  actions.openLink(link.value, caption, panel);
}
