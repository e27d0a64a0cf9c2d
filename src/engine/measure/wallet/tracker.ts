/**
 * Follows the wallets of a run on behalf of the `Measurer`. It passes the history to the audit,
 * which judges the answers, and the replicas' events to `PaymentCommits`. It also remembers what
 * each crashed replica had stored, because the state of a crashed replica cannot be inspected.
 */
import type { ReplicaView } from '../../kernel/ports.ts';
import type { IndexedScenario, LiveRunState } from '../world.ts';
import { WalletAudit } from './audit.ts';
import { PaymentCommits } from './commits.ts';
import { storedTracesOf, tracesOf } from './traces.ts';
import type { WriteTraces } from './traces.ts';

const NO_TRACES: WriteTraces = { requests: [], versions: [] };

export class WalletTracker {
  readonly audit: WalletAudit;
  readonly commits: PaymentCommits;
  private readonly world: IndexedScenario;
  private replicas: readonly ReplicaView[] = [];
  /** For each replica, what it had stored just before its latest crash. */
  private readonly storedAtCrash: WriteTraces[];

  constructor(world: IndexedScenario, original?: WalletTracker) {
    this.world = world;
    this.audit = original?.audit.clone() ?? new WalletAudit(world);
    this.commits = original?.commits.clone() ?? new PaymentCommits(world);
    this.storedAtCrash = original?.storedAtCrash.slice() ?? [];
  }

  attach(watched: LiveRunState): void {
    this.replicas = watched.replicas;
    this.audit.attach(watched);
    this.commits.attach(this.audit, watched);
  }

  clone(): WalletTracker {
    return new WalletTracker(this.world, this);
  }

  beforeCrash(host: number): void {
    for (const replica of this.replicas)
      if (replica.host === host && replica.state)
        this.storedAtCrash[replica.slot] = storedTracesOf(replica);
  }

  /** Returns the traces of writes in a replica, whether it is running or has crashed. */
  tracesIn(replica: ReplicaView): WriteTraces {
    return replica.state ? tracesOf(replica) : (this.storedAtCrash[replica.slot] ?? NO_TRACES);
  }
}
