/** Availability and consistency in two short lines, which open into the dashboard. */
import { useState } from 'react';
import { focusOf } from '../../app/run/focus.ts';
import { loadDashboard } from '../../i18n/dashboard/load.ts';
import { useApp, useShell } from '../../kit/context.ts';
import { ToolIcon } from '../../kit/icons/icons.tsx';
import { useLazy } from '../../kit/lazy.ts';
import { useBreakpoint } from '../../kit/use-breakpoint.ts';
import { systemMessage } from '../../views/choices/controls.ts';
import { GradeMark } from '../../views/meters/grade-mark.tsx';
import { useVerdicts } from '../../views/meters/use-verdict.ts';
import { useBrokenInvariants } from '../../views/systems/invariants.ts';
import { availabilityGrade } from '../../wording/figures.ts';
import { laneName, laneShare, whenText } from '../../wording/live.ts';
import { verdictRows, neutralReason } from '../../wording/outcomes.ts';
import type { GradedText, VerdictRow } from '../../wording/outcomes.ts';
import { metricsOf } from '../../worker/shared/metrics.ts';
import { DashboardPlace } from '../dashboard/dashboard-place.tsx';

interface RowsProps {
  /** What judges all the strategies of a part. By default, what judges the data on display. */
  readonly rows?: readonly VerdictRow[] | undefined;
}

export function LiveLine({
  opensByDefault,
  rows,
}: RowsProps & { readonly opensByDefault: boolean }) {
  const labels = useLazy(loadDashboard);
  const isCompact = useBreakpoint('compact');
  const [chosen, choose] = useState<boolean | null>(null);
  const isOpen = chosen ?? (!isCompact && opensByDefault);
  return (
    <div className="story-live">
      <button type="button" aria-expanded={isOpen} onClick={() => choose(!isOpen)}>
        <span className="sr-only">{labels?.line.dashboard} </span>
        {!isOpen && <Figures rows={rows} />}
        <ToolIcon kind="down" />
      </button>
      {isOpen && <DashboardPlace />}
    </div>
  );
}

function Figures({ rows: ofPart }: RowsProps) {
  const labels = useLazy(loadDashboard);
  const shell = useShell();
  const { words } = shell;
  const scenario = useApp((state) => state.scenario);
  const metrics = useApp((state) => metricsOf(state.summary));
  const { now, judged: outcomes } = metrics.live;
  const { consistency, convergence, brokenInvariant } = useVerdicts(scenario, metrics, outcomes);
  const broken = useBrokenInvariants();
  if (!labels) return null;
  const wording = { words, text: labels, scenario };
  const rows = ofPart ?? verdictRows([focusOf(scenario)], false);
  const breach = broken?.[0]
    ? (systemMessage(shell, `reading.${broken[0]}`) ?? broken[0])
    : brokenInvariant;
  const hasInvariantRow =
    rows.includes('invariant') || (breach !== null && consistency.grade !== 'bad');
  const isTested = broken !== null && outcomes.requests > 0;
  const unbroken: GradedText = isTested
    ? { grade: 'good', text: labels.line.kept }
    : { grade: 'none', text: '–' };
  const invariant: GradedText =
    breach === null ? unbroken : { grade: 'bad', text: `${labels.line.broken}: ${breach}` };
  // This line has room for a reason only where the run seems to beat CAP: all answered, none wrong, during a partition.
  const seemsToBeatCap =
    rows.includes('consistency') &&
    metrics.periods.at(-1)!.sides.length > 1 &&
    availabilityGrade(now) === 'good';
  const reason = seemsToBeatCap && neutralReason(metrics, outcomes);
  return (
    <span className="story-figures">
      <span>
        <span>
          {labels.availability.term}{' '}
          {now.lanes.map((lane) => {
            const { grade, text } = laneShare(wording, lane);
            return (
              <span key={lane.id}>
                <b data-grade={grade === 'good' ? 'none' : grade}>{text}</b>{' '}
                {lane.sides.length > 0 && `${laneName(wording, lane)} `}
              </span>
            );
          })}
        </span>
        <small>{whenText(wording, now)} </small>
      </span>
      <span>
        {rows.includes('consistency') && (
          <Judgement term={labels.consistency.term} {...consistency} />
        )}
        {reason && <small>{labels.consistency.reasons[reason]} </small>}
        {rows.includes('convergence') && <Judgement {...convergence} />}
        {hasInvariantRow && <Judgement term={labels.invariant.term} {...invariant} />}
      </span>
    </span>
  );
}

function Judgement({ term, grade, text }: GradedText & { readonly term?: string }) {
  return (
    <span>
      {term}{' '}
      <b data-grade={grade}>
        <GradeMark grade={grade} /> {text}
      </b>{' '}
    </span>
  );
}
