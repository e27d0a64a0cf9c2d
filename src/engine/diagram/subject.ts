/** Decides what a diagram is about: its requests, and the stretches of the run that must be replayed to show them. */
import type { FaultTimeline } from '../analysis/fault-timeline.ts';
import { judgeOf } from '../analysis/judge-of.ts';
import type { OperationRecord } from '../history/history.ts';
import { isAnomaly } from '../measure/outcomes/judge.ts';
import type { RequestJudge } from '../measure/outcomes/judge.ts';
import { SECOND } from '../model.ts';
import type { Micros, OperationId } from '../model.ts';
import { playedInterventions } from '../scenario/layout/absent.ts';
import type { Simulation } from '../simulation/simulation.ts';
import type { DiagramQuery } from './types.ts';
import { ancestryOf } from './values.ts';

type Stretch = readonly [from: Micros, until: Micros];

export interface Subject {
  /** In the order of their asking. */
  readonly requests: readonly OperationRecord[];
  readonly stretches: readonly Stretch[];
  readonly shows: ReadonlySet<string>;
  readonly judge: RequestJudge;
  readonly timeline: FaultTimeline;
}

/** More requests than this make no single point. */
const MAX_EXPLAINED = 6;
/** By default, the phones' last few requests are drawn together if they were made within `TOGETHER`. */
const MAX_RECENT = 3;
const TOGETHER: Micros = 10 * SECOND;
/** How long after an answer, and before a write's loss, their messages are looked for. */
const AROUND: Micros = SECOND / 2;
/** Of a request that took longer, only the beginning and the end are replayed. */
const MAX_FOLLOWED: Micros = 2 * SECOND;
const MAX_ELECTION: Micros = 3 * SECOND;

/**
 * Finds the user's latest confirmed update that `read` should have seen. A service with a log tracks no ancestry, so
 * the judge would otherwise name the newest write by any client.
 */
function ownWriteMissedBy(simulation: Simulation, read: OperationRecord) {
  return simulation.manualOperations.findLast(
    (write) =>
      write.op.f === 'update' &&
      write.outcome === 'ok' &&
      write.service === read.service &&
      write.op.key === read.op.key &&
      write.finishedAt < read.invokedAt &&
      ancestryOf(simulation, [write])(read.seen!.id) === 0,
  );
}

/** The other requests that the verdict on `record` rests on. */
function proofOf(simulation: Simulation, judge: RequestJudge, record: OperationRecord) {
  const { outcome, missedWrite, replacedBy, violation } = judge.describe(record);
  const isByOrderAlone = outcome === 'staleRead' && !judge.source.measurer.lackedBy(record.id);
  const own = isByOrderAlone && record.seen && ownWriteMissedBy(simulation, record);
  if (own) return [own];
  // One other write makes the point, but a read that went back in time needs the read before it too.
  const single =
    replacedBy ??
    (violation?.kind === 'backwards' && outcome !== 'staleRead' ? undefined : missedWrite);
  const others = (violation?.operations ?? []).flatMap((id) => simulation.operation(id) ?? []);
  return single ? [single] : others.filter(({ id }) => id !== record.id);
}

function recentIn({ manualOperations, operations }: Simulation, service: string): OperationId[] {
  const last = manualOperations.at(-1);
  if (last)
    return manualOperations
      .slice(-MAX_RECENT)
      .flatMap(({ id, invokedAt }) => (last.invokedAt - invokedAt <= TOGETHER ? id : []));
  // Without any of the phones', a request of the traffic stays for a second, so that it can be read.
  const second =
    SECOND * Math.floor((operations.at(operations.length - 1)?.invokedAt ?? 0) / SECOND);
  for (let at = operations.length - 1; at >= 0; at--) {
    const one = operations.at(at)!;
    if (one.service === service && one.op.f !== 'read' && one.invokedAt < second) return [one.id];
  }
  return [];
}

function stretchesOf(simulation: Simulation, judge: RequestJudge, record: OperationRecord) {
  const { id, invokedAt } = record;
  const lostAt = judge.losses.get(id)?.at;
  const calls = simulation.flows?.way(id) ?? [];
  const waits: Stretch[] = [
    [invokedAt, judge.endOf(record)],
    ...calls.map(({ askedAt, answer }): Stretch => [askedAt, answer?.at ?? simulation.now]),
  ];
  return [
    ...calls.flatMap(({ attemptTimes }) =>
      attemptTimes.map((at): Stretch => [at - 1, at + AROUND]),
    ),
    ...waits.flatMap(([from, until]): Stretch[] => [
      [from - 1, Math.min(until, from + MAX_FOLLOWED)],
      [Math.max(from, until - AROUND), until + AROUND],
    ]),
    ...(lostAt === undefined ? [] : [[lostAt - AROUND, lostAt + AROUND] as const]),
  ];
}

function joined(stretches: readonly Stretch[], now: Micros): Stretch[] {
  const all: [Micros, Micros][] = [];
  for (const [from, until] of stretches.toSorted((a, b) => a[0] - b[0])) {
    const last = all.at(-1);
    if (last && from <= last[1] + AROUND) last[1] = Math.max(last[1], Math.min(until, now));
    else all.push([Math.max(0, Math.min(from, now)), Math.min(until, now)]);
  }
  return all;
}

/** From the fault that called for the latest election until its end. While there is no leader, the last few seconds. */
function electionIn(simulation: Simulation, service: string): Stretch | null {
  const { moments, scenario, played, now } = simulation;
  const isOpen = simulation.leaderlessGap(service)?.endedAt === null;
  const end = isOpen ? now : (moments.reelectedAt ?? moments.led[0]);
  if (end === undefined) return null;
  const fault = playedInterventions(scenario, played).findLast(
    ({ kind, at }) => kind !== 'invoke' && at <= end,
  );
  return [Math.max((fault?.at ?? 0) - 1, end - MAX_ELECTION), end + AROUND / 2];
}

export function subjectOf(simulation: Simulation, query: DiagramQuery): Subject {
  const { now, manualOperations, moments } = simulation;
  const { judge, timeline } = judgeOf(simulation);
  const { from, until = now, about, service, shows = [] } = query;
  const subject = (
    requests: readonly OperationRecord[],
    stretches: readonly Stretch[],
    ...more: string[]
  ): Subject => ({
    requests: requests.toSorted((a, b) => a.invokedIndex - b.invokedIndex),
    stretches: joined(stretches.length > 0 ? stretches : [[now, now]], now),
    shows: new Set([...shows, ...more]),
    judge,
    timeline,
  });
  if (from !== undefined) {
    const own = manualOperations.filter(({ invokedAt }) => from <= invokedAt && invokedAt <= until);
    return subject(own, [[Math.max(0, from - 1), until]]);
  }
  const wasElectionLast = (moments.reelectedAt ?? 0) > (manualOperations.at(-1)?.invokedAt ?? 0);
  const election =
    (about === 'election' || (!about && wasElectionLast)) && electionIn(simulation, service);
  if (election) return subject([], [election], 'elections', 'defeats');
  const asked = (about === 'election' ? [] : (about ?? recentIn(simulation, service)))
    .slice(-MAX_EXPLAINED)
    .flatMap((id) => simulation.operation(id) ?? []);
  const blamed =
    asked.findLast((request) => isAnomaly(judge.outcome(request))) ??
    asked.findLast((request) => judge.outcome(request) === 'agreed');
  const all = [...asked, ...(blamed ? proofOf(simulation, judge, blamed) : [])];
  const requests = [...new Map(all.map((one) => [one.id, one])).values()].slice(0, MAX_EXPLAINED);
  return subject(
    requests,
    requests.flatMap((request) => stretchesOf(simulation, judge, request)),
    'repairs',
  );
}
