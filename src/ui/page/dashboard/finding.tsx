import { useMemo } from 'react';
import { useShallow } from 'zustand/shallow';
import { focusOf } from '../../../store/run/focus.ts';
import { metricsOf } from '../../../worker/shared/metrics.ts';
import { leadingViolation, witnessesOf } from '../../../store/run/recounts.ts';
import { hasScriptedClients } from '../../../store/run/traffic.ts';
import { useActions, useApp, useMessages } from '../../base/context.ts';
import { evidenceContext, violationText } from '../../text/evidence.ts';
import { isOverdrawn, sumAvailability } from '../../text/figures.ts';
import { useSeeWhy } from './use-see-why.ts';
import { hasOpenRequest } from './view.ts';
import type { DashboardView } from './view.ts';

function useViolationHeadline(): string | null {
  const words = useMessages();
  const [scenario, slice] = useApp(useShallow((state) => [state.scenario, state.slice]));
  return useMemo(() => {
    const { oversold: sold } = metricsOf(slice);
    if (sold) return words.verdict.paidFrom(sold);
    const violation = leadingViolation(slice);
    if (!violation) return null;
    const all = evidenceContext(words, scenario, witnessesOf(violation, slice.operations));
    return violationText(all, violation).headline;
  }, [words, scenario, slice]);
}

export function DashboardFinding({
  view: { says: text, scenario, metrics, isOrdered },
}: {
  readonly view: DashboardView;
}) {
  const { verdict } = useMessages();
  const { openPanel } = useActions();
  const seeWhy = useSeeWhy(metrics);
  const headline = useViolationHeadline();
  const wrong = isOverdrawn(scenario, metrics) ? text.consistency.belowZero : headline;
  const isLesson = useApp((state) => state.lesson !== null);
  const isWaiting = useApp(hasOpenRequest);
  const { answered: answers, closed } = sumAvailability(metrics.byPlace);
  const otherwise = (): string => {
    const { merges, isRegister } = focusOf(scenario);
    if (merges) return isOrdered ? text.consistency.ordered : text.consistency.merging;
    if (!isRegister) return text.consistency.unchecked;
    if (answers === 0 && closed > 0) return verdict.nobodyAnswered;
    // With no replies yet, suggest background traffic if it is off, but not in a lesson or while a request is pending.
    const isTrafficOff = scenario.crowd?.size === 0 && !hasScriptedClients(scenario);
    if (answers === 0) return isTrafficOff && !isLesson && !isWaiting ? text.consistency.idle : '';
    if (metrics.verdict !== 'ok') return verdict.notKnown;
    return text.consistency[metrics.lostWrites > 0 ? 'lostUnseen' : 'explained']({ answers });
  };
  return (
    <div className="live-finding">
      <p>
        {/* Screen readers announce only violations, because the reply count changes five times a second. */}
        <strong aria-live="polite">{wrong}</strong>
        {wrong === null && otherwise()}
      </p>
      {answers > 0 && (
        <button type="button" className="live-why" onClick={seeWhy}>
          {verdict.seeWhy}
        </button>
      )}
      {closed > 0 && !isLesson && (
        <button
          type="button"
          className="live-why live-report"
          aria-label={text.report.name}
          title={text.report.name}
          onClick={() => openPanel('incident')}
        >
          {text.report.short}
        </button>
      )}
    </div>
  );
}
