/** Builds a short sentence for each active fault, so that a caption can name them all. */
import type { Messages } from '../text/en.ts';
import { hostNameList, hostsAsSubject, withoutHosts, workingHosts } from './caption-facts.ts';
import type { CaptionInput } from './caption-facts.ts';

export interface FaultDescription {
  readonly kind: 'partition' | 'clients' | 'down' | 'block' | 'detour' | 'cable' | 'disk' | 'skew';
  readonly sentence: string;
}

type Pair = readonly [from: string, to: string];
type Sentence = (subject: ReturnType<typeof hostsAsSubject>) => string;

const about = (words: Messages, hosts: readonly string[], sentence: Sentence): string[] =>
  hosts.length > 0 ? [sentence(hostsAsSubject(words, hosts))] : [];

const isAmong = (pairs: readonly Pair[], from: string, to: string): boolean =>
  pairs.some(([a, b]) => a === from && b === to);

export const isOneWay = (pairs: readonly Pair[]): boolean =>
  !pairs.some(([from, to]) => isAmong(pairs, to, from));

function pairSentences(words: Messages, pairs: readonly Pair[]): string[] {
  const senders = [...new Set(pairs.map(([from]) => from))];
  const receivers = [...new Set(pairs.map(([, to]) => to))];
  if (pairs.length > 0 && senders.every((a) => receivers.every((b) => isAmong(pairs, a, b)))) {
    const sender = hostsAsSubject(words, senders).names;
    const receiver = hostsAsSubject(words, receivers).names;
    return [words.caption.unheard({ sender, receiver })];
  }
  return about(words, [...new Set(pairs.flat())], words.fault.blockedAmong);
}

function blockSentences(words: Messages, { scenario, summary }: CaptionInput): string[] {
  const { fault } = words;
  const pairs = [...summary.faults.blocked, ...summary.faults.held];
  const hosts = scenario.hosts.map(({ id }) => id);
  // With only two hosts, "A cannot send" and "B cannot receive" describe the same fault, so just
  // name the pairs.
  if (hosts.length < 3) return pairSentences(words, pairs);
  const cannotSend = hosts.filter((a) => hosts.every((b) => a === b || isAmong(pairs, a, b)));
  const cannotReceive = hosts.filter((b) => hosts.every((a) => a === b || isAmong(pairs, a, b)));
  const isolated = cannotSend.filter((host) => cannotReceive.includes(host));
  const rest = pairs.filter(([a, b]) => !cannotSend.includes(a) && !cannotReceive.includes(b));
  return [
    ...about(words, isolated, fault.isolated),
    ...about(words, withoutHosts(cannotSend, isolated), fault.cannotSend),
    ...about(words, withoutHosts(cannotReceive, isolated), fault.cannotReceive),
    ...pairSentences(words, rest),
  ];
}

function cableSentences({ fault }: Messages, { scenario, summary }: CaptionInput): string[] {
  const kinds = scenario.fibres.flatMap(({ id, loss: usual = 0 }) => {
    const now = summary.faults.fibres[id];
    if (!now || id in summary.cutPositions) return [];
    return [
      now.stormUntil !== null && 'storm',
      now.loss > usual && 'lossy',
      now.extra > 0 && 'slow',
    ];
  });
  return (['storm', 'lossy', 'slow'] as const).flatMap((kind) => {
    const cableCount = kinds.filter((other) => other === kind).length;
    return cableCount > 0 ? fault[kind]({ cableCount }) : [];
  });
}

/**
 * Returns a sentence for each active fault. Faults that can cause the loss of a quorum come first.
 */
export function describeActiveFaults(words: Messages, state: CaptionInput): FaultDescription[] {
  const { fault } = words;
  const { scenario, summary } = state;
  const { faults, groups, strandedSites = [], hostsCutFromClients = [] } = summary;
  const working = workingHosts(state);
  const down = scenario.hosts.flatMap(({ id }) => (summary.downHosts.includes(id) ? id : []));
  const paused = down.filter((host) => faults.hosts[host]?.paused);
  const unasked = working.filter((host) => hostsCutFromClients.includes(host));
  const slowDisks = working.filter((host) => faults.hosts[host]?.diskExtra);
  const skewed = scenario.hosts.flatMap(({ id, clockOffset: usual = 0 }) =>
    (faults.hosts[id]?.clockOffset ?? usual) === usual ? [] : id,
  );
  const stranded = {
    names: hostNameList(words, strandedSites),
    isPlural: strandedSites.length > 1,
  };
  const cableCount = Object.keys(summary.cutPositions).length;
  const isDetour = cableCount > 0 && groups.length < 2 && strandedSites.length === 0;
  const sentences: [FaultDescription['kind'], string[]][] = [
    ['partition', groups.length > 1 ? [fault.partition] : []],
    ['down', about(words, withoutHosts(down, paused), fault.crashed)],
    ['down', about(words, paused, fault.paused)],
    ['block', blockSentences(words, state)],
    ['clients', strandedSites.length > 0 ? [fault.stranded(stranded)] : []],
    ['clients', about(words, unasked, fault.cutFromClients)],
    ['detour', isDetour ? [fault.cut({ cableCount })] : []],
    ['cable', cableSentences(words, state)],
    ['disk', about(words, slowDisks, fault.slowDisk)],
    ['skew', about(words, skewed, fault.wrongClock)],
  ];
  return sentences.flatMap(([kind, all]) => all.map((sentence) => ({ kind, sentence })));
}
