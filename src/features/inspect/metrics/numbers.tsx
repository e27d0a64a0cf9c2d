import type { ReactNode } from 'react';
import type { OperationRecord } from '../../../engine/index.ts';
import type { RunSummary } from '../../../app/state/state.ts';
import { count, duration } from '../../../i18n/format.ts';
import type { MeterMessages } from '../../../i18n/meters/en.ts';
import { focusOptions } from '../../../app/run/focus.ts';
import { useApp } from '../../../kit/context.ts';
import { RowTable } from '../../../kit/facts.tsx';
import { operationsWithReplies } from '../../../wording/evidence.ts';
import { AllServices } from '../focus-notes.tsx';
import { OperationsLink } from '../../../views/meters/operations-link.tsx';
import { Heading } from '../heading.tsx';
import { markedIds } from '../marked.ts';
import { idsOf } from './ids.ts';

export interface MetricsSectionProps {
  readonly meters: MeterMessages;
  readonly slice: RunSummary;
}

const tookOf = (one: OperationRecord): number => one.finishedAt - one.invokedAt;

/** The latency table. Clicking a value lists the operations that took at least that long. */
export function LatencySection({ meters, slice }: MetricsSectionProps) {
  const found = (kind: 'read' | 'write', least: number): readonly number[] =>
    idsOf(
      slice.operations.filter(
        (one) =>
          one.outcome === 'ok' &&
          (one.op.f === 'read') === (kind === 'read') &&
          tookOf(one) >= least,
      ),
    );
  const cell = (kind: 'read' | 'write', least: number | null): ReactNode =>
    least === null ? (
      meters.noneYet
    ) : (
      <OperationsLink n={1} ids={() => found(kind, least)}>
        <span aria-hidden="true">{duration(least)}</span>
        <span className="sr-only">{meters.slower({ kind: meters[NAMES[kind]], from: least })}</span>
      </OperationsLink>
    );
  const declined = slice.operations.filter(({ outcome }) => outcome === 'declined').length;
  return (
    <>
      <Heading term={meters.latencyTerm}>{meters.latency}</Heading>
      <RowTable
        caption={meters.latencyTerm}
        heads={[meters.kind, meters.through, meters.half, meters.most, meters.slowest]}
        rows={KINDS.map((kind) => {
          const { count: n, p50, p99, max } = slice.meters.latency[kind];
          return {
            id: kind,
            cells: [
              meters[NAMES[kind]],
              <OperationsLink key="many" n={n} ids={() => found(kind, 0)} otherwise={count(0)}>
                {count(n)}
              </OperationsLink>,
              cell(kind, p50),
              cell(kind, p99),
              cell(kind, max),
            ],
          };
        })}
      />
      {declined > 0 && <p className="second">{meters.declinedToo({ n: declined })}</p>}
    </>
  );
}

const KINDS = ['read', 'write'] as const;
const NAMES = { read: 'check', write: 'payment' } as const;

export function Stale({ meters, slice }: MetricsSectionProps) {
  const { reads, worstK, worstT } = slice.meters.stale;
  return (
    <>
      <Heading term={meters.staleTerm}>{meters.stale}</Heading>
      <p>
        <OperationsLink
          n={reads}
          ids={() => markedIds(slice, 'stale')}
          otherwise={meters.staleNone}
        >
          {meters.staleWorst({ behind: worstT, versions: worstK })}
        </OperationsLink>
      </p>
    </>
  );
}

export function MessagesSection({ meters, slice }: MetricsSectionProps) {
  const { sent, serving, answered } = slice.meters.traffic;
  const ids = (): readonly number[] => idsOf(operationsWithReplies(slice.operations));
  // The operations list shows one service and key at a time. If there are several, pass 0 to disable the link to it.
  const listed = useApp(({ scenario }) => (focusOptions(scenario).length > 1 ? 0 : answered));
  const each = (messages: number): string => (messages / answered).toFixed(1);
  const sentAll = meters.messagesAll({ n: sent, of: answered, each: each(sent) });
  const sentForThem = meters.messagesServing({ n: serving, each: each(serving) });
  return (
    <>
      <Heading>{meters.messages}</Heading>
      <AllServices />
      {answered === 0 ? (
        <p>{meters.messagesNone}</p>
      ) : (
        <>
          <p>
            <OperationsLink n={listed} ids={ids} otherwise={sentAll}>
              {sentAll}
            </OperationsLink>
          </p>
          <p>
            <OperationsLink n={listed} ids={ids} otherwise={sentForThem}>
              {sentForThem}
            </OperationsLink>
          </p>
          <p className="second">{meters.messagesRest}</p>
        </>
      )}
    </>
  );
}
