import { builtInSystem } from '../../../engine/internal.ts';
import { lessonsOf } from '../../../app/lesson/lessons.ts';
import { builtInLesson } from '../../../app/lesson/talks.ts';
import { openSmallRun, type SmallRun } from './small-runs.ts';
import type { ShellContext } from '../../../kit/context.ts';
import { playDemo } from '../../../views/systems/demo-script.ts';

export type Example =
  | { readonly lesson: string; readonly step: number }
  | { readonly system: string; readonly try: string }
  | SmallRun;

/** Opens a glossary term's example: a lesson step, a demo or a small run. `watch` captions the small run. */
export function openExample(shell: ShellContext, example: Example, watch: string): void {
  const { app } = shell;
  if ('lesson' in example) {
    lessonsOf(app).start({ lesson: builtInLesson(example.lesson)!, step: example.step });
  } else if ('system' in example) {
    const one = builtInSystem(example.system)!.tries!.find(({ id }) => id === example.try)!;
    app.actions.openScenario(example.system);
    // Start the demo only after the worker has loaded the system's run.
    const stop = app.store.subscribe(({ run, scenario, seekStatus }) => {
      const isWanted = run.scenario === example.system;
      if (isWanted && (scenario.name !== example.system || seekStatus !== null)) return;
      stop();
      if (isWanted) playDemo(shell, one);
    });
  } else openSmallRun(app, example, watch);
}
