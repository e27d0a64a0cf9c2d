/**
 * The types of the correctness properties that are checked on random test runs. A property's
 * `given` decides whether it applies to a run's settings and faults, and `holds` checks it on the
 * simulated run.
 */
import type { ResolvedService } from '../../../engine/scenario/presets.ts';
import type { Simulation } from '../../../engine/simulation/simulation.ts';
import type { Intervention, Scenario } from '../../../engine/scenario/types.ts';
import { RECOVERED_AT } from './draw.ts';
import type { RaftInvariants } from './raft/invariants.ts';

/** A simulated random run and what its checkers observed, from which a property is judged. */
export interface SwarmObservation {
  readonly simulation: Simulation;
  readonly invariants: RaftInvariants;
  /** Names of the properties found violated so far, for protocols other than Raft. */
  readonly broken: ReadonlySet<string>;
}

/** The configuration and faults of a random run, which decide the properties that must hold. */
export interface SwarmConditions {
  readonly scenario: Scenario;
  readonly service: ResolvedService;
  readonly faults: ReadonlySet<Intervention['kind']>;
}

/**
 * A correctness property of a protocol. `given` says whether it applies to a random run, and
 * `holds` checks it.
 */
export interface SwarmProperty {
  readonly name: string;
  readonly protocol: string;
  /** Safety must hold throughout; liveness must hold once all faults are repaired. */
  readonly kind: 'safety' | 'liveness';
  readonly given: (conditions: SwarmConditions) => boolean;
  readonly holds: (seen: SwarmObservation, conditions: SwarmConditions) => boolean;
  /**
   * Set if the property applies to runs with CRDTs, which merge concurrent writes, instead of
   * registers.
   */
  readonly merging?: true;
  /** Set if the property is for payments that span several services. */
  readonly paying?: true;
  /** Set if the property also applies to a run that switched into this protocol from another mode. */
  readonly afterSwitch?: true;
}

type Checks = Omit<SwarmProperty, 'name' | 'protocol' | 'kind'>;

/** Returns functions that define safety and liveness properties for `protocol`. */
export function propertyBuildersFor(protocol: string) {
  const builder =
    (kind: SwarmProperty['kind']) =>
    (name: string, checks: Checks): SwarmProperty => ({ name, protocol, kind, ...checks });
  return { safety: builder('safety'), liveness: builder('liveness') };
}

/**
 * Returns true if no operation that began after the recovery failed or timed out. A declined
 * payment counts as answered.
 */
export const isAvailableAfterRecovery = ({ simulation }: SwarmObservation): boolean =>
  simulation.history.every(
    ({ invokedAt, outcome }) =>
      invokedAt < RECOVERED_AT || outcome === null || outcome === 'ok' || outcome === 'declined',
  );
