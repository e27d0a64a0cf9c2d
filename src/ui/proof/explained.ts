/** Chooses what See why explains: the request that the user chose, or else what the caption announces. */
import { explainAmong } from '../../engine/internal.ts';
import type {
  FoundViolation,
  LostWrite,
  OperationRecord,
  JudgedRequest,
} from '../../engine/internal.ts';
import type { RunSummary } from '../../app/state/state.ts';
import { outcomesIn } from '../../worker/shared/metrics.ts';
import type { CaptionedRun } from '../wording/caption-facts.ts';
import type { EvidenceContext } from '../wording/evidence.ts';
import { announcedAnomaly } from '../wording/outcome-caption.ts';
import { linksBetween, overlaps, separation } from './separation.ts';
import { splitOf } from './split.ts';
import type { Split } from './split.ts';

type Outcomes = RunSummary['outcomes'];

export interface Explained {
  /** If set, the explanation is about this write, and `violation` is one that involves it. */
  readonly lost?: LostWrite | undefined;
  readonly violation?: FoundViolation | undefined;
  /** An anomalous request that has no proof of its own. */
  readonly unproved?: JudgedRequest | undefined;
}

/** The two sides' balances at the wrong answer, if a partition caused it. A lost write has a picture of its own. */
export function splitIn(
  { lost, violation, unproved }: Explained,
  evidence: Pick<EvidenceContext, 'scenario' | 'operations'>,
  { periods, lostWrites }: Pick<RunSummary, 'periods' | 'lostWrites'>,
): Split | null {
  if (lost) return null;
  // The checker blames the answer that completes its proof, which may itself be right.
  const suspects = unproved ? [unproved.record?.id] : [violation?.blame, violation?.cause.reader];
  for (const answer of suspects.flatMap((id) => evidence.operations.get(id ?? -1) ?? [])) {
    const split = splitOf(evidence, periods, lostWrites, answer);
    if (split) return split;
  }
  return null;
}

/** Searches from the end, since the request is usually a recent one. */
const operationIn = ({ operations }: RunSummary, id: number | undefined) =>
  operations.findLast((operation) => operation.id === id);

function explainedLoss({ violations }: RunSummary, lost: LostWrite): Explained {
  const violation = violations.find(
    ({ cause }) => cause.missed === lost.version || cause.reader === lost.version,
  );
  return { lost, violation };
}

/** The online checker starts afresh after a violation, so it passes over many stale reads. This checks one by itself. */
function staleReadViolation(
  { scenario, summary }: CaptionedRun,
  read: OperationRecord,
  missed: OperationRecord,
): FoundViolation | undefined {
  const { id, seen, op, replica, finishedAt: time } = read;
  const origin = operationIn(summary, seen?.id);
  const proof = explainAmong([read, missed, ...(origin ? [origin] : [])], id);
  if (!proof || !seen) return undefined;
  const span = [missed.invokedAt, time] as const;
  const apart = separation(scenario, summary.periods, [read, missed], span);
  // Whatever else kept the write from this replica did so for every read of it.
  const alike = summary.violations.find(
    ({ cause }) => cause.missed === missed.id && cause.replica === replica,
  )?.cause;
  const cause = apart
    ? ({
        kind: 'cut',
        cut: linksBetween(scenario, apart),
        holder: missed.replica,
        at: time,
      } as const)
    : alike;
  // Without a fault, only replication lag is left.
  if (!cause && summary.faultyStretches.some((stretch) => overlaps(stretch, span)))
    return undefined;
  return {
    model: 'linearizability',
    kind: 'stale',
    key: op.key,
    at: read.finishedIndex,
    time,
    blame: id,
    operations: proof.operations,
    versions: [seen.id, missed.id],
    edges: [],
    basis: 'versions',
    cause: { kind: 'lag', ...cause, missed: missed.id, reader: id, replica },
  };
}

function explainedRequest(state: CaptionedRun, request: JudgedRequest): Explained {
  const { summary } = state;
  const { outcome, record, missedWrite, lostWrite } = request;
  if (outcome === 'lostWrite' && lostWrite) return explainedLoss(summary, lostWrite);
  const violation =
    request.violation ??
    (record && missedWrite ? staleReadViolation(state, record, missedWrite) : undefined);
  if (violation) return { violation };
  const related = missedWrite && summary.violations.find((v) => v.cause.missed === missedWrite.id);
  return { unproved: request, violation: related };
}

/** The user's latest lost payment in the window, else the first that the repair erased. */
function leadingLoss(summary: RunSummary, { window }: Outcomes): LostWrite | undefined {
  const later = new Set(
    summary.operations.flatMap(({ id, invokedAt }) =>
      invokedAt >= (window.until ?? Infinity) ? id : [],
    ),
  );
  const sinceFault = summary.lostWrites.filter(({ at }) => at >= window.since);
  const ofFault = sinceFault.filter(({ version }) => !later.has(version));
  const losses = ofFault.length > 0 ? ofFault : sinceFault;
  const own = new Set(summary.operations.filter(({ byHand }) => byHand).map(({ id }) => id));
  return (
    losses.findLast(({ version }) => own.has(version)) ??
    losses.find(({ at }) => at >= (window.until ?? Infinity)) ??
    losses[0]
  );
}

export function explainedIn(state: CaptionedRun, chosen?: JudgedRequest): Explained {
  if (chosen) return explainedRequest(state, chosen);
  const { summary, showWholeRun = false } = state;
  const { window, anomalies } = summary.outcomes;
  // The dashboard points to the run's anomalies when the fault's window has none.
  const isOutside = window.kind === 'fault' && anomalies === 0 && summary.wholeRun.anomalies > 0;
  const outcomes = outcomesIn(summary, showWholeRun || isOutside);
  const { example } = outcomes;
  const announced = announcedAnomaly(state);
  const isOwnLoss = example?.outcome === 'lostWrite' && example.record?.byHand;
  const lost = announced === 'lostWrite' && !isOwnLoss && leadingLoss(summary, outcomes);
  if (lost) return explainedLoss(summary, lost);
  const stale =
    announced === 'staleRead' &&
    summary.violations.find(
      ({ kind, time, blame }) =>
        kind === 'stale' &&
        time >= outcomes.window.since &&
        operationIn(summary, blame)?.op.f === 'read',
    );
  if (stale) return { violation: stale };
  // Of two payments by the user that clash, the example is the later, but the news is the one that is lost.
  const rival = example?.record?.byHand && example.op.f !== 'read' && example.missedWrite;
  const lostRival =
    rival && rival.byHand && summary.lostWrites.find((write) => write.version === rival.id);
  if (lostRival && !isOwnLoss) return explainedLoss(summary, lostRival);
  return example ? explainedRequest(state, example) : { violation: summary.violations[0] };
}
