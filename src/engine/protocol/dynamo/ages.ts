/**
 * How old an answer may be, where a service has its copies say so. Each tells each other, with its heartbeats,
 * up to when that has all that it wrote; what a copy knows is as old as the least that it was told. "Heard
 * from somebody" would not do: two that are cut off together hear each other, and nobody else.
 *
 * Times that are told are by the clock of whoever is told, which heartbeats bring back (round-trips.ts): no
 * wrong clock makes an answer look younger, only one that runs fast or slow, by what it gains meanwhile.
 *
 * It rests on everybody keeping every key (written.ts) and forgetting nothing that was confirmed (under.ts).
 * Whoever made a version owes it, whoever else has it by now: a debt that changed hands between two heartbeats
 * would be nobody's.
 */
import type { Micros, ReplicaId } from '../../model.ts';
import { supersedes } from './store.ts';
import type { Debt, DynamoConfig, DynamoState, Step, Version } from './types.ts';

/** Before all that was ever written. */
export const NEVER: Micros = -Infinity;

export const tellsAges = ({ age, darkAfter }: DynamoConfig): boolean => age || darkAfter < Infinity;

/** A version leaves from here, or would have to: from now on all others are owed it. */
export function owe({ state, config, steady }: Step, version: Version, since = steady): void {
  if (!tellsAges(config)) return;
  const debts = state.peers.map((owner): Debt => ({ owner, version, since }));
  state.debts = [...state.debts, ...debts];
}

/** This replica is known to have that version, or one that was made of it. */
export function settle({ state, config }: Step, owner: ReplicaId, version: Version): void {
  if (state.debts.length === 0) return;
  state.debts = state.debts.filter(
    (debt) =>
      debt.owner !== owner ||
      debt.version.key !== version.key ||
      supersedes(debt.version, version, config),
  );
}

/** It has all that is here. */
export function settleAll({ state }: Step, owner: ReplicaId): void {
  if (state.debts.length > 0) state.debts = state.debts.filter((debt) => debt.owner !== owner);
}

/** Up to when `peer` has all that was written here, by its own clock; null = nobody can say. */
export function upToFor({ state, steady, config }: Step, peer: ReplicaId): Micros | null {
  const { sentAt, heardAt } = state.ways[peer]!;
  if (sentAt === null) return null;
  const isForgotten = config.bug === 'debts-not-counted';
  const since = state.debts.reduce(
    (least, debt) => (debt.owner === peer && !isForgotten ? Math.min(least, debt.since) : least),
    steady,
  );
  // Its heartbeat had left before it was heard: its clock showed no less than that.
  return since === NEVER ? null : sentAt + since - heardAt;
}

/** What somebody once had it has for good, whatever has been written since. */
export function told(state: DynamoState, from: ReplicaId, upTo: Micros): void {
  state.upTo[from] = Math.max(state.upTo[from]!, upTo);
}

/** How old what this replica knows may be; Infinity = it cannot say. */
export function ageHere({ state, steady }: Pick<Step, 'state' | 'steady'>): Micros {
  let least = steady;
  for (const peer of state.peers) least = Math.min(least, state.upTo[peer]!);
  return steady - least;
}
