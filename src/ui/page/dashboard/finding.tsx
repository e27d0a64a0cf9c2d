/** What the verdict rests on, in one concrete sentence, and the way to its proof. */
import { useMemo } from 'react';
import { useShallow } from 'zustand/shallow';
import { lookedAt } from '../../../store/run/looked.ts';
import { metricsOf } from '../../../store/run/metrics.ts';
import { leadingViolation, witnessesOf } from '../../../store/run/recounts.ts';
import { useActions, useApp, useWords } from '../../base/context.ts';
import { caseOf, violationText } from '../../told/evidence.ts';
import { total } from '../../told/figures.ts';
import type { View } from './view.ts';

function useWrong(): string | null {
  const words = useWords();
  const [scenario, slice] = useApp(useShallow((state) => [state.scenario, state.slice]));
  return useMemo(() => {
    const { oversold: sold } = metricsOf(slice);
    if (sold) return words.verdict.paidFrom(sold);
    const violation = leadingViolation(slice);
    if (!violation) return null;
    const all = caseOf(words, scenario, witnessesOf(violation, slice.operations));
    return violationText(all, violation).headline;
  }, [words, scenario, slice]);
}

export function Finding({ view: { says, scenario, metrics } }: { readonly view: View }) {
  const { verdict } = useWords();
  const { openPanel } = useActions();
  const wrong = useWrong();
  const isLesson = useApp((state) => state.lesson !== null);
  const { answered: answers, closed } = total(metrics.byPlace);
  const otherwise = (): string => {
    const { merges, isRegister } = lookedAt(scenario);
    if (merges) return says.consistency.merging;
    if (!isRegister) return says.consistency.unchecked;
    if (answers === 0 && closed > 0) return verdict.nobodyAnswered;
    // A lesson has no traffic switch.
    if (answers === 0) return isLesson ? '' : says.consistency.idle;
    return metrics.verdict === 'ok' ? says.consistency.explained({ answers }) : verdict.notKnown;
  };
  return (
    <div className="live-finding">
      <p>
        {/* Only a violation is announced: the count of answers changes five times a second. */}
        <strong aria-live="polite">{wrong}</strong>
        {wrong === null && otherwise()}
      </p>
      {answers > 0 && (
        <button type="button" className="live-why" onClick={() => openPanel('why')}>
          {verdict.seeWhy}
        </button>
      )}
    </div>
  );
}
