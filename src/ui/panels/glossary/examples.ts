/** The runs that show the glossary's terms, and how each kind is opened. */
import { ENGINE_REVISION } from '../../../engine/index.ts';
import type { Intervention, Micros, Mode, Run } from '../../../engine/index.ts';
import { encodeLink } from '../../../share/link.ts';
import type { LinkBranch } from '../../../share/link.ts';
import { playerOf } from '../../../store/lesson/player.ts';
import { builtInLesson } from '../../../store/lesson/talks.ts';
import { CURTAIN, OPENING_SCENARIO, OPENING_SEED } from '../../../store/run/first-run.ts';
import { GALLERY } from '../../../store/run/gallery.ts';
import type { Panel } from '../../../store/state/state.ts';
import type { ShellContext } from '../../base/context.ts';
import { show } from '../systems/show.ts';

export type Example =
  | { readonly lesson: string; readonly step: number }
  | { readonly system: string; readonly try: string }
  | {
      readonly run: Run;
      /** Absent: as soon as there is a leader. */
      readonly from?: Micros;
      readonly panel?: Panel;
      readonly branches?: readonly LinkBranch[];
    };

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

/** `watch`: told over the map; a lesson and a system have captions of their own. */
export function openExample(shell: ShellContext, example: Example, watch: string): void {
  const { app } = shell;
  if ('lesson' in example) {
    playerOf(app).start({ lesson: builtInLesson(example.lesson)!, step: example.step });
  } else if ('system' in example) {
    const { tries } = GALLERY.find(({ scenario }) => scenario.name === example.system)!;
    const one = tries.find(({ id }) => id === example.try)!;
    app.actions.openStage(example.system);
    // A try starts from the system's own run, once the worker has it on screen.
    const stop = app.store.subscribe(({ run, scenario, replaying }) => {
      const isWanted = run.scenario === example.system;
      if (isWanted && (scenario.name !== example.system || replaying !== null)) return;
      stop();
      if (isWanted) show(shell, one);
    });
  } else {
    const { run, from = CURTAIN, panel, branches = [] } = example;
    const link = encodeLink({ run, playhead: from, branches });
    if (!link.ok) throw new Error('an example must fit into a link');
    app.actions.beginEntry();
    app.actions.openLink(link.value, watch, panel);
  }
}
