import { useState } from 'react';
import type { BranchComparison as Comparison, OperationDifference } from '../../app/state/state.ts';
import type { BranchNode } from '../../app/run/branch-tree.ts';
import { simTimeToHundredths } from '../../ui/text/format.ts';
import { personName } from '../../ui/text/names.ts';
import { requestedAmountOf } from '../../ui/wording/phone-text.ts';
import { useActions, useApp } from '../../ui/kit/context.ts';
import { DIFFERENCE_CATEGORIES, categorizeDifferences } from './differing.ts';
import { useTimelineText } from '../../ui/live/time-line/time-kit.ts';
import { branchDisplayName } from './branch-names.ts';
import { LinkButton, QuietButton } from '../../ui/kit/buttons.tsx';
import { ANNOUNCED_PROPS } from '../../ui/kit/announced.ts';

/** The number of operations that each category lists at first. */
const INITIAL_ROWS = 6;
/** The number of operations that each click on "more" adds. */
const ROWS_PER_CLICK = 50;

export function BranchComparison({ branchNodes }: { readonly branchNodes: readonly BranchNode[] }) {
  const context = useTimelineText();
  const { requestTimeline, compare, openPanel } = useActions();
  const run = useApp((state) => state.run);
  const travels = useApp((state) => state.timelineResults);
  const beside = travels?.comparedBranchId ?? null;
  const otherBranch = branchNodes.find(
    ({ branchIds, onScreen }) => beside !== null && branchIds.includes(beside) && !onScreen,
  );
  if (!travels || !otherBranch) return null;
  const { comparison } = context.text;
  const { number: branchNumber } = otherBranch;
  const showBoth = () => {
    openPanel(null);
    compare([{ run: otherBranch.run, savedTunableSettings: [] }]);
  };
  return (
    <section className="time-compared" aria-labelledby="time-compared" {...ANNOUNCED_PROPS}>
      <h3 id="time-compared">{comparison.title({ branchNumber })}</h3>
      <p className="second">{branchDisplayName(context, run, otherBranch)}</p>
      {travels.comparison ? (
        <ComparisonResult
          key={branchNumber}
          comparison={travels.comparison}
          branchNumber={branchNumber}
        />
      ) : (
        <p className="second">{comparison.working}</p>
      )}
      <div className="panel-buttons">
        <QuietButton onClick={showBoth}>{comparison.both}</QuietButton>
        <QuietButton onClick={() => requestTimeline({ kind: 'compare', branch: null })}>
          {comparison.end}
        </QuietButton>
      </div>
    </section>
  );
}

const scrollIntoView = (place: HTMLElement | null): void =>
  place?.closest('section')?.scrollIntoView?.({ block: 'nearest' });

function ComparisonResult({
  comparison: found,
  branchNumber,
}: {
  readonly comparison: Comparison;
  readonly branchNumber: number;
}) {
  const { comparison } = useTimelineText().text;
  const sorts = categorizeDifferences(found.operations);
  const countInThisBranch = found.inCurrentRun.violationCount;
  const countInOtherBranch = found.inOtherRun.violationCount;
  const apart = divergedIn(found);
  return (
    <div ref={scrollIntoView}>
      {apart && <p>{comparison.apart[apart]({ branchNumber })}</p>}
      {Object.values(sorts).flat().length === 0 && <p className="panel-lead">{comparison.same}</p>}
      {DIFFERENCE_CATEGORIES.map(
        (sort) =>
          sorts[sort].length > 0 && (
            <div key={sort} className={`time-sort time-${sort}`}>
              <p className="panel-lead">
                {comparison.sorts[sort]({ branchNumber, operationCount: sorts[sort].length })}
              </p>
              <Operations differences={sorts[sort]} />
            </div>
          ),
      )}
      {countInThisBranch + countInOtherBranch > 0 && (
        <p>{comparison.contradictions({ countInThisBranch, countInOtherBranch })}</p>
      )}
      <p className="second">{comparison.at({ time: found.time })}</p>
    </div>
  );
}

/**
 * Returns which of the two compared runs still has diverged replicas, and so may lose more writes.
 * `here` is the run on screen, and `there` is the other run.
 */
function divergedIn({ inCurrentRun, inOtherRun }: Comparison): 'here' | 'there' | 'both' | null {
  if (inCurrentRun.isDiverged) return inOtherRun.isDiverged ? 'both' : 'here';
  return inOtherRun.isDiverged ? 'there' : null;
}

function Operations({ differences }: { readonly differences: readonly OperationDifference[] }) {
  const { text, eventLogContext } = useTimelineText();
  const { comparison } = text;
  const { outcome } = comparison;
  const [most, setMost] = useState(INITIAL_ROWS);
  return (
    <ul className="plain-list">
      {differences.slice(0, most).map(({ inCurrentRun, inOtherRun, outcomes }) => {
        const record = (inCurrentRun ?? inOtherRun)!;
        const clientName = personName(
          eventLogContext.words,
          eventLogContext.scenario.clients[record.client]?.id ?? '',
        );
        const what =
          record.op.f === 'read'
            ? comparison.check({ clientName })
            : comparison.pay({ clientName, amount: requestedAmountOf(record) });
        return (
          <li key={`${record.client} ${record.invokedAt}`}>
            <span>
              <b>{what}</b> <small>{simTimeToHundredths(record.invokedAt)}</small>
            </span>
            <span>
              {comparison.here}: {outcome[outcomes[0]]} · {comparison.there}:{' '}
              <b>{outcome[outcomes[1]]}</b>
            </span>
          </li>
        );
      })}
      {differences.length > most && (
        <li>
          <LinkButton onClick={() => setMost(most + ROWS_PER_CLICK)}>
            {comparison.more({ moreCount: differences.length - most })}
          </LinkButton>
        </li>
      )}
    </ul>
  );
}
