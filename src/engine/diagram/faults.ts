/**
 * Finds the faults that were active in the time that a space-time diagram covers. Each fault is
 * assigned to a lane (the timeline of a client, replica or service), or to the gap between two
 * lanes.
 */
import { faultSpansOf } from '../analysis/fault-timeline.ts';
import type { Micros } from '../model.ts';
import { playedInterventions } from '../scenario/layout/absent.ts';
import type { DiagramParticipant } from './lanes.ts';
import type { DiagramTrace } from './trace.ts';
import type { DiagramFault, DiagramMark } from './types.ts';

export function diagramFaultsOf(
  trace: DiagramTrace,
  parties: readonly DiagramParticipant[],
  until: Micros,
): DiagramFault[] {
  const { simulation, timeline, from } = trace;
  const { scenario, replicas, played } = simulation;
  const interventions = playedInterventions(scenario, played);
  const faults: DiagramFault[] = [];
  const add = (fault: Omit<DiagramFault, 'from' | 'until'>, since: Micros, end: Micros): void => {
    if (since > until || end <= from) return;
    const span = { from: Math.max(from, since), until: end > until ? null : end };
    const at = faults.findIndex(
      (other) =>
        other.kind === fault.kind &&
        other.lane === fault.lane &&
        (other.until === since || (other.from === span.from && other.until === span.until)),
    );
    const peers = fault.peers && [...(faults[at]?.peers ?? []), ...fault.peers];
    if (at < 0) faults.push({ ...fault, ...span });
    else faults[at] = { ...faults[at]!, until: span.until, ...(peers && { peers }) };
  };

  const splits = new Set(timeline.faultChangeTimes.flatMap((at) => timeline.partitionAt(at) ?? []));
  for (const { since, until: end, sideOf } of splits) {
    const sides = parties.flatMap(({ kind, site }) => (kind === 'client' ? [] : sideOf(site)));
    // Decides whether a partition line may be drawn next to a participant's lane. Such a line
    // separates adjacent lanes that are on different sides. But clients are always drawn at the
    // edges, so a client may be next to a lane of another side merely because of the layout. A
    // client therefore gets a line only if it is cut off from every server, or if the query asks to
    // show `sides`.
    const counts = ({ kind, site }: DiagramParticipant) =>
      kind !== 'client' || trace.shows.has('sides') || !sides.includes(sideOf(site));
    parties.slice(1).forEach((next, lane) => {
      const party = parties[lane]!;
      if (counts(party) && counts(next) && sideOf(party.site) !== sideOf(next.site))
        add({ kind: 'partition', lane }, since, end);
    });
  }

  const spans = faultSpansOf(scenario, interventions);
  const hostsOf = ({ slots, kind }: DiagramParticipant): string[] =>
    kind === 'client' ? [] : slots.map((slot) => scenario.hosts[replicas[slot]!.host]!.id);
  for (const { kind, target, since, until: end } of spans) {
    const [host, peer] = target.split(' ').toReversed() as [string, string?];
    const isHit = (id: string): boolean =>
      spans.some(
        (span) =>
          span.kind === kind &&
          span.target.split(' ').at(-1) === id &&
          span.since <= since &&
          since < span.until,
      );
    // A lane that represents a whole service shows a fault only once all of the service's replicas
    // have that fault.
    const lane = parties.findIndex(
      (party) => hostsOf(party).includes(host) && hostsOf(party).every(isHit),
    );
    const cause = interventions.findLast(
      (intervention) =>
        intervention.at <= until &&
        ((kind === 'skew' &&
          intervention.kind === 'skew' &&
          intervention.host === host &&
          intervention.offset !== 0) ||
          (intervention.kind === 'set' &&
            intervention.path === `hosts.${host}.${kind}` &&
            intervention.value > 0)),
    );
    const amount = cause && ('offset' in cause ? cause.offset : 'value' in cause && cause.value);
    const other = parties.find(
      (party) => party.kind === 'service' && hostsOf(party).includes(peer!),
    );
    if (['storm', 'loss', 'extra'].includes(kind)) add({ kind, lane: null }, since, end);
    else if (kind !== 'cut' && lane >= 0)
      add(
        { kind, lane, ...(peer && { peers: [other?.id ?? peer] }), ...(amount && { amount }) },
        since,
        end,
      );
  }
  return faults.sort((a, b) => a.from - b.from);
}

/**
 * Returns a mark at the start of each fault on a lane, and a restart mark at the end of each crash.
 */
export const faultMarks = (faults: readonly DiagramFault[]): DiagramMark[] =>
  faults.flatMap((fault): DiagramMark[] => {
    const { kind, lane, from, until } = fault;
    if (lane === null || kind === 'partition') return [];
    const begins = { is: 'fault', fault, lane, at: from } as const;
    return kind === 'crash' && until !== null
      ? [begins, { is: 'restarts', lane, at: until }]
      : [begins];
  });
