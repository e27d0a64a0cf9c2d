/** The words of a table of events. */
import type {
  Intervention,
  ElectionEvent,
  ReplicaPart,
  RequestEvent,
  RunEvent,
} from '../../../engine/internal.ts';
import { duration, list, moment, rupees } from '../../../i18n/format.ts';
import { personName, shortPlaceName } from '../../../i18n/names.ts';
import { signText } from '../../../kit/value-text.ts';
import type { LessonTextContext } from '../lesson-text.ts';

export interface EventContext extends LessonTextContext {
  readonly shows: readonly string[];
  readonly replicaCount: number;
}

export interface Headline {
  readonly what: string;
  readonly result: string;
  readonly tone: 'ok' | 'failed' | 'unknown' | null;
}

export const valueText = ({ words }: LessonTextContext, value: ReplicaPart['value']): string =>
  typeof value?.data === 'number' ? signText(words, value.display, value.data) : '–';

const countOf = ({ replicas }: RequestEvent | ElectionEvent, ...parts: ReplicaPart['did'][]) =>
  replicas.filter(({ did }) => parts.includes(did)).length;

function resultOf(context: EventContext, event: RequestEvent): Omit<Headline, 'what'> {
  const text = context.text.figures.events;
  const { result, anomaly, isRead, gathered, why } = event;
  const count = countOf(event, 'copy');
  const after = context.shows.includes('times') ? ` · ${duration(event.latency)}` : '';
  const holders = count > 0 ? `: ${text.copies({ count, total: context.replicaCount })}` : '';
  if (result === 'refused') {
    // The only voter is the primary of asynchronous replication.
    const reach = gathered && (gathered.of === 1 ? text.noLeader : text.reaches(gathered));
    const reason = reach || (why === 'too-old' && text.tooOld);
    return { result: reason ? `${text.refused}: ${reason}` : text.refused, tone: 'failed' };
  }
  if (result === 'declined') return { result: context.words.outcome.declined, tone: null };
  if (result !== 'ok') {
    const name = result === 'waiting' || isRead ? text[result] : text.unconfirmed;
    return { result: name + holders, tone: 'unknown' };
  }
  if (isRead) {
    const value = valueText(context, event.seen);
    if (!anomaly) return { result: value + after, tone: 'ok' };
    const name = anomaly === 'staleRead' ? text.stale : text.notLinearizable;
    return { result: `${value}: ${name}`, tone: 'failed' };
  }
  if (anomaly === 'lostWrite') return { result: text.lost, tone: 'failed' };
  return { result: context.words.outcome.paid + (after || holders), tone: anomaly ? null : 'ok' };
}

/** A stamp that was raised just above the one before it would otherwise look the same. */
function stampText(stamp: number, before: number | null): string {
  const isRaised = before !== null && stamp > before && moment(stamp) === moment(before);
  return isRaised && stamp - before < 1000
    ? `${moment(before)} + ${stamp - before}\u00a0µs`
    : moment(stamp);
}

export function requestHeadline(
  context: EventContext,
  event: RequestEvent,
  stampBefore: number | null,
): Headline {
  const { words, shows } = context;
  const text = context.text.figures.events;
  const name = personName(words, event.client);
  const { isRead, amount, stamp } = event;
  const did = isRead ? text.reads : amount > 0 ? text.pays : text.writes;
  const what = [
    did({ name, amount: rupees(amount) }),
    shows.includes('stamps') &&
      stamp !== null &&
      text.stamp({ time: stampText(stamp, stampBefore) }),
  ];
  return { what: what.filter(Boolean).join(' · '), ...resultOf(context, event) };
}

export function electionHeadline(context: EventContext, event: ElectionEvent): Headline {
  const text = context.text.figures.events;
  const { candidate, term, tries, isPreVote, wonAfter, refusal } = event;
  const name = shortPlaceName(context.words, candidate);
  const stands = (isPreVote ? text.asksFirst : text.stands)({ name, term });
  const isOfOne = countOf(event, 'stands') === 1;
  const what = isOfOne ? stands : text.tries({ count: tries });
  if (wonAfter === null) {
    const isUnheard = 2 * countOf(event, 'stands', 'votes') > context.replicaCount && text.unheard;
    const reason =
      (isOfOne && isUnheard) ||
      (refusal && (isOfOne || refusal !== 'old-term') && text.refusals[refusal]);
    return { what, result: reason ? `${text.defeated}: ${reason}` : text.defeated, tone: 'failed' };
  }
  const result = context.shows.includes('times')
    ? text.electedAfter({ time: duration(wonAfter) })
    : text.elected({ count: countOf(event, 'stands', 'votes'), total: context.replicaCount });
  return { what, result, tone: 'ok' };
}

type Phrase = (who: { name: string; count: number }) => string;

/** What happened, and to whom. Null for what the table leaves out. */
function faultPhrase(context: EventContext, fault: Intervention): [Phrase, ...string[]] | null {
  const { words } = context;
  const { faults } = context.text.figures.events;
  const names = (hosts: string[]) =>
    list(
      hosts.map((one) => shortPlaceName(words, one)),
      words.and,
    );
  if (fault.kind === 'cut' || fault.kind === 'heal') {
    const { kind } = fault;
    return [() => faults[kind]];
  }
  if (fault.kind === 'crash' || fault.kind === 'restart') return [faults[fault.kind], fault.host];
  if (fault.kind === 'takeover' || fault.kind === 'transfer')
    return [faults[fault.kind], fault.host];
  if (fault.kind === 'skew' && fault.offset > 0)
    return [(who) => faults.ahead({ ...who, time: duration(fault.offset) }), fault.host];
  if (fault.kind === 'set' && fault.path.endsWith('.disk') && fault.value > 0)
    return [
      (who) => faults.disk({ ...who, time: duration(fault.value) }),
      fault.path.split('.')[1]!,
    ];
  if (fault.kind !== 'block' || !fault.pairs[0]) return null;
  const { pairs } = fault;
  const [from, to] = fault.pairs[0];
  if (pairs.length === context.replicaCount - 1 && pairs.every((pair) => pair[1] === to))
    return [faults.deaf, to];
  const others = names(pairs.flatMap((pair) => (pair[0] === from ? pair[1] : [])));
  return [(who) => faults.apart({ ...who, others }), from];
}

function phraseOf(context: EventContext, event: RunEvent): [Phrase, ...string[]] | null {
  const text = context.text.figures.events;
  if (event.is === 'fault') return faultPhrase(context, event.fault);
  if (event.is === 'request' || event.is === 'election') return null;
  if (event.is === 'synced') return [text.synced, event.host, event.peer!];
  if (event.is !== 'stepsDown') return [text[event.is], event.host];
  const { why } = event;
  return why === 'higher-term' || why === 'lost-majority'
    ? [text.stepsDown[why], event.host]
    : null;
}

/** One line for events that follow each other. What happens to several replicas is said once. */
export function lineOf(context: EventContext, events: readonly RunEvent[]): string {
  const { words, replicaCount } = context;
  const groups = new Map<string, { phrase: Phrase; hosts: Set<string> }>();
  for (const event of events) {
    const [phrase, ...hosts] = phraseOf(context, event) ?? [];
    if (!phrase) continue;
    const key = phrase({ name: '', count: 1 });
    groups.set(key, { phrase, hosts: new Set([...(groups.get(key)?.hosts ?? []), ...hosts]) });
  }
  const crashedLeaders = events.flatMap((event) =>
    event.is === 'fault' && event.hitsLeader && 'host' in event.fault ? event.fault.host : [],
  );
  const phrases = [...groups.values()].map(({ phrase, hosts }) => {
    const names = [...hosts].map((host) => {
      const name = shortPlaceName(words, host);
      return hosts.size === 1 && crashedLeaders.includes(host)
        ? context.text.figures.events.leader({ name })
        : name;
    });
    const isAll = names.length === replicaCount;
    return phrase({
      name: isAll ? context.text.figures.events.all : list(names, words.and),
      count: names.length,
    });
  });
  return phrases.join(' · ');
}
