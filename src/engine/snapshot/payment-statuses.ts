/**
 * Decides what has become of the payments to one wallet, at one moment of a run.
 *
 * The hard case is a payment whose client got no answer. It stays in doubt while it has a "trace":
 * a log entry, a message, a hint or a stored version that is built on it. Even an entry that the
 * next leader is bound to overwrite is a trace, because a switch to AP would apply it. Without any
 * trace, the payment can never take effect.
 */
import type { OperationRecord } from '../history/history.ts';
import type { ReplyMessage } from '../kernel/envelopes.ts';
import type { Flight } from '../kernel/ports.ts';
import type { LostWrite } from '../measure/measures.ts';
import type { WalletAccount } from '../measure/wallet/account.ts';
import type { WriteTraces } from '../measure/wallet/traces.ts';
import type { Key, OperationId, ProtocolTypes, Value } from '../model.ts';
import type { Simulation } from '../simulation/simulation.ts';
import type { PaymentStatus } from './types.ts';

interface WalletTraces {
  /** The requests that may still be applied, and the unpaid payments that are part of a value. */
  readonly undecided: ReadonlySet<OperationId>;
  /** The wallet's values in all replicas and messages. */
  readonly values: readonly Value[];
}

/** The losses of the user's own writes among the first `read` lost writes, the last of which is `last`. */
interface ManualLosses {
  readonly byWrite: Map<OperationId, LostWrite>;
  read: number;
  last: LostWrite | undefined;
}

const manualLosses = new WeakMap<WalletAccount, ManualLosses>();

/**
 * Returns the losses of the user's own writes. The run's list of lost writes mostly grows at its
 * end, so only its new items are read. It is read afresh if a loss has been retracted, or if it
 * ends with rollbacks, which can change at any time.
 */
function manualLossesOf(
  { requests: { lostWrites, history } }: Simulation,
  account: WalletAccount,
): ReadonlyMap<OperationId, LostWrite> {
  let losses = manualLosses.get(account);
  if (!losses || lostWrites[losses.read - 1] !== losses.last || losses.last?.cause === 'rollback') {
    losses = { byWrite: new Map(), read: 0, last: undefined };
    manualLosses.set(account, losses);
  }
  for (const loss of lostWrites.slice(losses.read))
    if (history.isManual(loss.version)) losses.byWrite.set(loss.version, loss);
  losses.read = lostWrites.length;
  losses.last = lostWrites.at(-1);
  return losses.byWrite;
}

function tracesInMessage(simulation: Simulation, message: Flight): WriteTraces {
  const { kind, from, to, serves, carries, payload } = message;
  const requests = [serves, ...carries];
  if (kind === 'reply') {
    const { id, reply } = payload as ReplyMessage;
    const request = simulation.operation(id);
    // A reply shows its value only if the client is still waiting for it.
    const value = request?.outcome === null && reply.seen;
    return { requests: [], versions: value ? [{ key: request.op.key, value }] : [] };
  }
  if (from < 0 || kind === 'request') return { requests, versions: [] };
  const { protocol } = simulation.replicas[to]!;
  return { requests, versions: protocol.versionsIn?.(payload as ProtocolTypes['Message']) ?? [] };
}

export class PaymentStatuses {
  private readonly simulation: Simulation;
  private readonly service: number;
  private readonly key: Key;
  private readonly account: WalletAccount;
  private readonly losses: ReadonlyMap<OperationId, LostWrite>;
  /** The traces are collected only if a status depends on them, which is seldom. */
  private cachedTraces: WalletTraces | null | undefined;

  constructor(simulation: Simulation, service: string, key: Key, account: WalletAccount) {
    this.simulation = simulation;
    this.service = Object.keys(simulation.scenario.services).indexOf(service);
    this.key = key;
    this.account = account;
    this.losses = manualLossesOf(simulation, account);
  }

  /** Returns a payment's status. Losses are looked up only for the user's payments. */
  of(payment: OperationRecord): PaymentStatus {
    const { id, outcome, byHand } = payment;
    if (this.account.isPaid(id)) return byHand && this.isErased(payment) ? 'lost' : 'paid';
    if (outcome === null) return 'in-flight';
    if (outcome === 'declined') return 'declined';
    const { commits } = this.simulation.requests.measurer.wallets;
    if (outcome === 'failed' || commits.isRejected(id)) return 'failed';
    return (this.traces?.undecided.has(id) ?? true) ? 'in-doubt' : 'failed';
  }

  /** Returns the write that replaced a lost payment, if the count of lost writes names one. */
  replacementOf({ id }: OperationRecord): OperationRecord | undefined {
    const loss = this.losses.get(id);
    return loss && this.simulation.operation(loss.replacedBy);
  }

  private isErased({ id, outcome }: OperationRecord): boolean {
    const { ledger, contents } = this.account;
    const loss = this.losses.get(id);
    if (loss) return !this.mayReturn(loss);
    // The count of lost writes covers only the confirmed payments to a plain wallet. While a client
    // waits, its payment may yet be confirmed, so leave that payment to the count too.
    if (outcome === null || (outcome === 'ok' && !ledger)) return false;
    const { traces } = this;
    if (!traces || traces.undecided.has(id)) return false;
    return !traces.values.some((value) => contents.includes(value, id));
  }

  /**
   * Returns true if a lost payment could still come back. It does if a payment that read it before
   * the loss is stored afterwards. The count of lost writes waits for such a payment only as long as
   * the client does, and then retracts the loss if need be. A receipt must not do that.
   */
  private mayReturn({ version, at }: LostWrite): boolean {
    const { simulation, account } = this;
    if (account.unanswered.length + account.waiting.size === 0 || !this.traces) return false;
    const { undecided, values } = this.traces;
    const isEarlierPayment = (id: OperationId): boolean => {
      const request = simulation.operation(id);
      return request?.op.f === 'update' && request.invokedAt <= at && !account.isPaid(id);
    };
    return (
      [...undecided].some(isEarlierPayment) &&
      values.some((value) => account.contents.includes(value, version))
    );
  }

  /** It is null if a replica runs a protocol that does not report its work in progress. */
  private get traces(): WalletTraces | null {
    if (this.cachedTraces === undefined) this.cachedTraces = this.collectTraces();
    return this.cachedTraces;
  }

  private collectTraces(): WalletTraces | null {
    const { simulation, service, account } = this;
    const { wallets } = simulation.requests.measurer;
    const replicas = simulation.replicas.filter((replica) => replica.service === service);
    if (replicas.some(({ protocol }) => !protocol.workInProgress)) return null;
    const all = [
      ...replicas.map((replica) => wallets.tracesIn(replica)),
      ...simulation.unprocessedMessages
        .filter((message) => message.service === service)
        .map((message) => tracesInMessage(simulation, message)),
    ];
    const versions = all.flatMap((traces) => traces.versions).filter(({ key }) => key === this.key);
    const values = [...new Set(versions.map(({ value }) => value))];
    const undecided = new Set(all.flatMap(({ requests }) => requests));
    for (const value of values)
      for (const id of account.contents.split(value, account.isPaid)?.recent ?? [])
        if (!account.isPaid(id)) undecided.add(id);
    return { undecided, values };
  }
}
