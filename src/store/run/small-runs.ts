/** Short scripted runs on the playground's map, such as the glossary opens. Times are in seconds here. */
import { ENGINE_REVISION } from '../../engine/index.ts';
import type { Intervention, Micros, Mode, Run } from '../../engine/index.ts';
import { encodeLink } from '../../share/link.ts';
import type { LinkBranch } from '../../share/link.ts';
import type { App } from '../state/app.ts';
import type { Panel } from '../state/state.ts';
import { CURTAIN, OPENING_SCENARIO, OPENING_SEED } from './first-run.ts';

export interface SmallRun {
  readonly run: Run;
  /** Absent: as soon as there is a leader. */
  readonly from?: Micros;
  readonly panel?: Panel;
  readonly branches?: readonly LinkBranch[];
}

export const seconds = (count: number): Micros => Math.round(count * 1_000_000);

/** The playground's wallet of ₹600 in Mumbai, led by BKC. Settings are by their paths. */
export const mumbai = (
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

export const pay = (at: number, client: string, amount: number): Intervention => ({
  kind: 'invoke',
  at: seconds(at),
  client,
  act: { kind: 'change', key: 'wallet', change: { kind: 'pay', amount } },
});
export const read = (at: number, client: string): Intervention => ({
  kind: 'invoke',
  at: seconds(at),
  client,
  act: { kind: 'check', key: 'wallet' },
});

/** It plays at once, with `story` over the map. Back leads to what was on screen. */
export function openSmallRun({ actions }: App, small: SmallRun, story: string): void {
  const { run, from = CURTAIN, panel, branches = [] } = small;
  const link = encodeLink({ run, playhead: from, branches });
  if (!link.ok) throw new Error('a small run must fit into a link');
  actions.beginEntry();
  actions.openLink(link.value, story, panel);
}
