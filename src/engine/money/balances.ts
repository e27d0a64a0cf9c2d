/**
 * Builds a "book" for each account that the clients have updated. A book holds the account's
 * balance and ledger entries as the replicas store them, next to the clients' requests, so that the
 * two can be reconciled.
 */

import { clearingAccountOf } from '../datatypes/clearing/record.ts';
import { ledgerOf } from '../datatypes/ledger/record.ts';
import { accountOf } from '../datatypes/account/record.ts';
import { bankOf } from '../datatypes/record.ts';
import type { DataKind } from '../datatypes/record.ts';
import type { OperationRecord } from '../history/history.ts';
import { replicasOnSurvivingBranch } from '../measure/branches.ts';
import { parentOperationId } from '../model.ts';
import type { Content, HeldVersion, Key, Micros, OperationId } from '../model.ts';
import { mayHavePaymentOnDisk } from './on-disk.ts';
import type { Simulation } from '../simulation/simulation.ts';
import { dataKindLookupFor } from '../scenario/built-in-kinds.ts';

export type PaymentMethod = 'wallet' | 'card' | 'neft';

const METHODS: Readonly<Record<string, PaymentMethod>> = {
  ledger: 'wallet',
  terminal: 'card',
  orders: 'neft',
};

interface PostingState {
  readonly status: 'taken' | 'refused' | 'open';
  /** The time at which the payment's batch was settled, if the payment method uses batches. */
  readonly batch?: Micros;
}

const POSTING_STATUSES: Readonly<Record<string, PostingState['status']>> = {
  done: 'taken',
  queued: 'open',
};

/** One account's balance, and the status of each payment in its ledger. */
export interface AccountBook {
  readonly paymentMethod: PaymentMethod;
  readonly homeService: string;
  readonly key: Key;
  /** The account's initial balance, in rupees. */
  readonly initialBalance: number;
  readonly balance: number;
  /** Each payment's status in this account's ledger, keyed by the client's operation id. */
  readonly postings: ReadonlyMap<OperationId, PostingState>;
  /**
   * Returns true if the payment `id`, which is not in the ledger yet, may still be recorded there.
   */
  readonly mayStillBePosted: (id: OperationId) => boolean;
  /** The interval between settlement batches, if payments are settled in batches. */
  readonly batchInterval?: Micros;
  /** The clients' updates to this account, in history order. */
  readonly clientUpdates: readonly OperationRecord[];
}

export type LedgerSource = Pick<Simulation, 'scenario' | 'history' | 'replicas'>;

function withoutAbandoned(replicas: LedgerSource['replicas']): LedgerSource['replicas'] {
  const running = replicasOnSurvivingBranch(replicas.filter(({ state }) => state));
  const surviving = replicasOnSurvivingBranch(replicas);
  return replicas.filter((replica) => (replica.state ? running : surviving).includes(replica));
}

/**
 * Returns, for each service, its replicas and the versions that they hold. Replicas on the losing
 * side of a split brain are omitted.
 */
function replicasByService({ scenario, replicas }: LedgerSource) {
  return new Map(
    Object.keys(scenario.services).map((id, index) => [
      id,
      withoutAbandoned(replicas.filter(({ service }) => service === index)).map((replica) => {
        const versions = replica.state ? replica.protocol.versions(replica.state) : [];
        return { replica, held: new Map(versions.map((version) => [version.key, version])) };
      }),
    ]),
  );
}

/**
 * Returns the content on which the replicas will converge: the join of all versions for a CRDT, and
 * otherwise the newest version.
 */
export function convergedContent(
  versions: readonly HeldVersion[],
  { join }: DataKind,
  first: Content,
): Content {
  if (join) return versions.reduce((all, { value }) => join(all, value), first);
  const inOrder = versions.toSorted(({ stamp: a }, { stamp: b }) => a[0] - b[0] || a[1] - b[1]);
  return inOrder.at(-1)?.value ?? first;
}

function bookedIn(method: PaymentMethod, content: Content): AccountBook['postings'] {
  if (method === 'wallet')
    return new Map(ledgerOf(content).entries.map(({ id }) => [id, { status: 'taken' }]));
  const { postings } = method === 'card' ? accountOf(content) : clearingAccountOf(content);
  return new Map(
    postings.map(({ id, status, ...more }): [OperationId, PostingState] => [
      parentOperationId(id),
      { ...more, status: POSTING_STATUSES[status] ?? 'refused' },
    ]),
  );
}

/**
 * Returns a book (balance, ledger entries and client requests) for each account that the clients
 * have updated.
 */
export function accountBooksOf(run: LedgerSource): readonly AccountBook[] {
  const { scenario, history } = run;
  const kinds = new Map(
    Object.entries(scenario.services).map(([id, settings]) => [id, dataKindLookupFor(settings)]),
  );
  const accounts = new Map<
    string,
    { paymentMethod: PaymentMethod; homeService: string; clientUpdates: OperationRecord[] }
  >();
  for (const record of history) {
    const { service, op } = record;
    const method = METHODS[kinds.get(service)!(op.key).name];
    if (!method || op.f !== 'update') continue;
    const homeService = method === 'wallet' ? service : bankOf(op.key);
    const name = `${homeService}/${op.key}`;
    if (!accounts.has(name))
      accounts.set(name, { paymentMethod: method, homeService, clientUpdates: [] });
    accounts.get(name)!.clientUpdates.push(record);
  }
  const replicas = replicasByService(run);
  return [...accounts.values()].map(
    ({ paymentMethod: method, homeService, clientUpdates }): AccountBook => {
      const { key } = clientUpdates[0]!.op;
      const kind = kinds.get(homeService)!(key);
      const initialBalance = scenario.services[homeService]!.initial[key]!;
      const all = replicas.get(homeService)!;
      const versions = all.flatMap(({ held }) => held.get(key) ?? []);
      const content = convergedContent(versions, kind, kind.initial(initialBalance));
      return {
        paymentMethod: method,
        homeService,
        key,
        initialBalance,
        balance: content.data ?? 0,
        postings: bookedIn(method, content),
        // A card payment or a bank transfer is retried without limit, so it can reach the ledger at
        // any later time. A wallet payment can reach the ledger only if some replica has it.
        mayStillBePosted: (id) =>
          method !== 'wallet' ||
          versions.some(({ value }) => ledgerOf(value).entries.some((entry) => entry.id === id)) ||
          all.some(({ replica }) => mayHavePaymentOnDisk(replica, key, id)),
        ...(kind.batches && { batchInterval: kind.batches.every }),
        clientUpdates,
      };
    },
  );
}
