/** What a run's history says under each model and of its wallets, with what can be seen of the copies. */
import { judgeDomain } from '../checker/domain/judge.ts';
import type { DomainJudged, Scope } from '../checker/domain/judge.ts';
import { ladderOf } from '../checker/ladder.ts';
import type { Ladder, LadderOptions } from '../checker/ladder.ts';
import type { Copies } from '../checker/weak/agreement.ts';
import { ByKey } from '../history/by-key.ts';
import type { LostWrite, Measures } from '../measure/measures.ts';
import type { Micros } from '../model.ts';
import { isRegisterAt, mergesAt } from './acts.ts';
import { settlingTime } from './settling.ts';
import type { Faults, Simulation } from './simulation.ts';
import type { Mode, Scenario } from './types.ts';

/** Here the conflict rule decided, and would again. */
const BY_RULE: ReadonlySet<LostWrite['cause']> = new Set(['concurrent-lww', 'skew']);

export function ladderOfRun(simulation: Simulation, options: LadderOptions = {}): Ladder {
  const copies = copiesOf(simulation, simulation.measures());
  return ladderOf(simulation.history, { copies, ...options });
}

export function domainOfRun({
  history,
  scenario,
}: Pick<Simulation, 'history' | 'scenario'>): DomainJudged {
  const { services } = scenario;
  const where = (holds: typeof isRegisterAt): Scope => {
    const known = new ByKey<boolean>();
    return ({ service, op: { key } }) => {
      const found = known.get(service, key) ?? holds(services[service] ?? {}, key);
      known.set(service, key, found);
      return found;
    };
  };
  return judgeDomain(history, (service, key) => services[service]?.initial[key] ?? 0, {
    // A CRDT keeps both of two changes that began from one version.
    doubleBooking: where(isRegisterAt),
    // A payment or an order draws on an account elsewhere, not on what its own key holds.
    overselling: where((service, key) => isRegisterAt(service, key) || mergesAt(service, key)),
  });
}

/** A run as somebody sees it at a moment: the simulation itself, or a page that shows it. */
export interface Sight {
  readonly now: Micros;
  readonly scenario: Scenario;
  /** The mode that a service has now. */
  mode(service: string): Mode;
  /** Per fibre, negative where it is whole. */
  readonly cuts: readonly number[];
  readonly faults: Pick<Faults, 'blocked' | 'held' | 'fibres' | 'hosts'>;
  readonly replicas: readonly { readonly up: boolean; readonly paused: boolean }[];
}

/** Whether nothing is cut, blocked, held, paused or down. */
function isWhole({ cuts, faults, replicas }: Sight): boolean {
  return (
    cuts.every((place) => place < 0) &&
    faults.blocked.length + faults.held.length === 0 &&
    replicas.every(({ up, paused }) => up && !paused)
  );
}

/** Whether nothing that was set makes messages late or loses them, nor disks slow. */
const isQuick = ({ faults: { fibres, hosts } }: Sight): boolean =>
  Object.keys(fibres).length === 0 &&
  Object.values(hosts).every(({ diskExtra }) => diskExtra === 0);

/** `end`: of the run, where that is not its scenario's. */
export function copiesOf(
  sight: Sight,
  {
    convergedAt,
    stuckSince,
    lostWrites,
  }: Pick<Measures, 'convergedAt' | 'stuckSince' | 'lostWrites'>,
  end: Micros = sight.scenario.duration,
): Copies {
  const { now, scenario } = sight;
  const hadTime = (since: Micros): boolean =>
    now - since >= settlingTime(scenario, (service) => sight.mode(service));
  return {
    // "In the end" is the end of the run, and not before they have had their chance.
    due:
      isWhole(sight) && isQuick(sight) && now >= end && stuckSince !== null && hadTime(stuckSince),
    converged: convergedAt !== null,
    forgotten: lostWrites.filter(({ cause }) => !BY_RULE.has(cause)).map(({ version }) => version),
  };
}
