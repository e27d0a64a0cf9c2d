/**
 * Defines coverage for the search for bugs. Each step (one call of an event handler) is reduced to
 * a few strings, called behaviours, one for each level of abstraction (grain). A step with a new
 * behaviour is worth continuing from.
 *
 * Terms and log indexes are represented only by their relative order, and replicas only by their
 * state. So runs that differ only in absolute numbers or replica ids have the same behaviours.
 */
import { sharedPrefixLength } from '../../../../engine/measure/raft-safety.ts';
import type { ReplicaSummary } from './views.ts';

export interface ObservedStep {
  readonly replica: number;
  /**
   * What triggered the step: a request's kind, a timer's name, a restart, or a message. A message
   * is given as its variant (see `MessageShape`), and how its term compares with the replica's
   * term.
   */
  readonly trigger: string;
  /**
   * What the step sent: the variant of each message to a replica, and the outcome of each reply to
   * a client.
   */
  readonly sent: string;
  /** True if the replica appears to have become the leader in this step. */
  readonly takesOver: boolean;
  readonly before: ReplicaSummary;
  /** The state of every replica after the step. */
  readonly all: readonly ReplicaSummary[];
  /** The kinds of message that the search is holding back from the replica. */
  readonly held: string;
  /** True if the replica has restarted in its current term. */
  readonly hasRestarted: boolean;
  /** The highest version stamp (time and id) that a reply to a client has contained. */
  readonly latestAnswered: readonly [number, number];
}

/** Returns '<', '=' or '>', according to how `a` compares with `b`. */
export const comparisonSymbol = (a: number, b: number): string => (a < b ? '<' : a > b ? '>' : '=');
const stampOrder = (a: readonly number[], b: readonly number[]): string =>
  comparisonSymbol(a[0]!, b[0]!) + (a[0] === b[0] && a[1] !== b[1] ? '!' : '');
const termAt = ({ log }: ReplicaSummary, length: number): number => log[length - 1]?.term ?? 0;

const rankIn = (values: readonly number[], value: number): number =>
  new Set(values.filter((other) => other < value)).size;

/**
 * The most distinct terms that `logShapes` describes. If the diverging parts of the logs contain
 * more terms, their shapes are omitted, so that all such logs count as the same behaviour.
 */
const TERMS_MAX = 3;

/**
 * Describes the part of each replica's log that comes after the prefix shared by all logs.
 * Consecutive entries with the same term are written as one symbol, the rank of that term. A final
 * `|` means that the replica has committed beyond the shared prefix.
 */
function logShapes(all: readonly ReplicaSummary[]): string[] {
  const from = Math.min(...all.map(({ log }) => sharedPrefixLength(all[0]!.log, log)));
  const terms = all.flatMap(({ log }) => log.slice(from).map(({ term }) => term));
  if (new Set(terms).size > TERMS_MAX) return [];
  return all.map(({ log, commitIndex }) => {
    let shape = '';
    for (let at = from; at < log.length; at++)
      if (log[at]!.term !== log[at + 1]?.term) shape += rankIn(terms, log[at]!.term);
    return commitIndex > from ? `${shape}|` : shape;
  });
}

const asSet = (texts: readonly string[]): string => [...new Set(texts)].sort().join();

function describeChange({ trigger, sent, before }: ObservedStep, own: ReplicaSummary): string {
  const common = sharedPrefixLength(before.log, own.log);
  return [
    trigger,
    before.role,
    own.role,
    sent,
    comparisonSymbol(own.log.length, common) + comparisonSymbol(before.log.length, common),
    comparisonSymbol(own.commitIndex, before.commitIndex),
    own.commitIndex > before.commitIndex && termAt(own, own.commitIndex) < own.term,
  ].join();
}

/**
 * Returns the step's coverage signatures, also called behaviours: strings that describe the step,
 * one for each level of abstraction.
 */
export function coverageSignaturesOf(step: ObservedStep): string[] {
  const { replica, takesOver, all, held, hasRestarted, latestAnswered } = step;
  const own = all[replica]!;
  const others = all.toSpliced(replica, 1);
  const shapes = logShapes(all);
  const vote = own.votedFor === null ? '' : own.votedFor === replica;
  const rivals = asSet(
    others.map(({ role, term }) => (term === own.term ? role : comparisonSymbol(own.term, term))),
  );
  return [
    `${describeChange(step, own)} ${stampOrder(own.stamp, latestAnswered)}`,
    `${own.role} ${vote} ${hasRestarted} ${rivals}`,
    `${own.role} ${own.detail} ${held} ${comparisonSymbol(own.commitIndex, own.log.length)}`,
    asSet(shapes),
    takesOver ? `${shapes[replica]} ${asSet(shapes)}` : '',
    `${own.role} ${stampOrder(own.stamp, latestAnswered)} ${asSet(others.map(({ stamp }) => stampOrder(stamp, latestAnswered)))}`,
  ];
}
