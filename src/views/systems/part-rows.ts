import { resolveScenario, chapterOf, playableRun } from '../../engine/internal.ts';
import type { DemoInput } from '../../engine/internal.ts';
import { focusOf } from '../../app/run/focus.ts';
import { verdictRows } from '../../wording/outcomes.ts';
import type { VerdictRow } from '../../wording/outcomes.ts';

/** The verdicts that judge every strategy of a demo's part, so that none seems better for being asked an easier question. */
export function rowsOfPart(
  source: Omit<DemoInput, 'demo' | 'text'>,
  demoId: string | null,
): VerdictRow[] {
  const { system } = source;
  const { demos = [], columns = [] } = chapterOf(system, demoId) ?? {};
  const data = demos.flatMap((demo) => {
    const resolved = resolveScenario(playableRun(system, source, demo));
    const shown = demo.view ?? system.scenario.shown ?? system.views?.[0];
    return resolved.ok ? focusOf({ ...resolved.value, ...(shown && { shown }) }) : [];
  });
  return verdictRows(
    data,
    columns.some(({ must }) => must),
  );
}
