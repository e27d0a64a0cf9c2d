/** What the books say of each account that people pay from: all copies that are up, taken together. */
import { clearingOf } from '../data/clearing/record.ts';
import { KINDS } from '../data/index.ts';
import { ledgerOf } from '../data/ledger/record.ts';
import { accountOf } from '../data/account/record.ts';
import { bankOf } from '../data/record.ts';
import type { Kind } from '../data/record.ts';
import type { OperationRecord } from '../history/history.ts';
import { wishOf } from '../model.ts';
import type { Content, HeldVersion, Key, Micros, OperationId } from '../model.ts';
import { kindsAmong } from './kinds.ts';
import { isOnDisk } from './on-disk.ts';
import type { Simulation } from './simulation.ts';

const kindsOf = kindsAmong(KINDS);

export type Way = 'wallet' | 'card' | 'neft';

/** By the kind of data that people ask. */
const WAYS: Readonly<Record<string, Way>> = { ledger: 'wallet', terminal: 'card', orders: 'neft' };

export interface Booked {
  readonly fate: 'taken' | 'refused' | 'open';
  /** When its batch was settled, where there are batches. */
  readonly batch?: Micros;
}

const FATES: Readonly<Record<string, Booked['fate']>> = { done: 'taken', queued: 'open' };

export interface Book {
  readonly way: Way;
  /** The service that keeps it. */
  readonly home: string;
  readonly key: Key;
  /** Rupees at the start, and now. */
  readonly first: number;
  readonly balance: number;
  /** By the payment that somebody asked for. */
  readonly booked: ReadonlyMap<OperationId, Booked>;
  /** Whether a payment that is not in it may still come. */
  readonly mayCome: (id: OperationId) => boolean;
  /** From one batch to the next, where there are batches. */
  readonly every?: Micros;
  /** What people asked of it, in their order. */
  readonly asked: readonly OperationRecord[];
}

export type Kept = Pick<Simulation, 'scenario' | 'history' | 'replicas'>;

/** By service: each copy and what it holds, by key; nothing while it is down. */
function copiesIn({ scenario, replicas }: Kept) {
  return new Map(
    Object.keys(scenario.services).map((id, index) => [
      id,
      replicas
        .filter(({ service }) => service === index)
        .map((replica) => {
          const versions = replica.state ? replica.protocol.versions(replica.state) : [];
          return { replica, held: new Map(versions.map((one) => [one.key, one])) };
        }),
    ]),
  );
}

/** What copies will agree on: all that any of them has where they merge, else the newest. */
export function agreed(versions: readonly HeldVersion[], { join }: Kind, first: Content): Content {
  if (join) return versions.reduce((all, { value }) => join(all, value), first);
  const inOrder = versions.toSorted(({ stamp: a }, { stamp: b }) => a[0] - b[0] || a[1] - b[1]);
  return inOrder.at(-1)?.value ?? first;
}

function bookedIn(way: Way, content: Content): Book['booked'] {
  if (way === 'wallet')
    return new Map(ledgerOf(content).entries.map(({ id }) => [id, { fate: 'taken' }]));
  const { postings } = way === 'card' ? accountOf(content) : clearingOf(content);
  return new Map(
    postings.map(({ id, fate, ...more }): [OperationId, Booked] => [
      wishOf(id),
      { ...more, fate: FATES[fate] ?? 'refused' },
    ]),
  );
}

export function booksIn(run: Kept): readonly Book[] {
  const { scenario, history } = run;
  const kinds = new Map(Object.entries(scenario.services).map(([id, one]) => [id, kindsOf(one)]));
  const accounts = new Map<string, { way: Way; home: string; asked: OperationRecord[] }>();
  for (const one of history) {
    const { service, op } = one;
    const way = WAYS[kinds.get(service)!(op.key).name];
    if (!way || op.f !== 'update') continue;
    const home = way === 'wallet' ? service : bankOf(op.key);
    const name = `${home}/${op.key}`;
    if (!accounts.has(name)) accounts.set(name, { way, home, asked: [] });
    accounts.get(name)!.asked.push(one);
  }
  const copies = copiesIn(run);
  return [...accounts.values()].map(({ way, home, asked }): Book => {
    const { key } = asked[0]!.op;
    const kind = kinds.get(home)!(key);
    const first = scenario.services[home]!.initial[key]!;
    const all = copies.get(home)!;
    const versions = all.flatMap(({ held }) => held.get(key) ?? []);
    const content = agreed(versions, kind, kind.initial(first));
    return {
      way,
      home,
      key,
      first,
      balance: content.data ?? 0,
      booked: bookedIn(way, content),
      // A terminal and an order book ask until they are answered.
      mayCome: (id) =>
        way !== 'wallet' ||
        versions.some(({ value }) => ledgerOf(value).entries.some((entry) => entry.id === id)) ||
        all.some(({ replica }) => isOnDisk(replica, key, id)),
      ...(kind.batches && { every: kind.batches.every }),
      asked,
    };
  });
}
