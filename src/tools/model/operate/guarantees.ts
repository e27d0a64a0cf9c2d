/**
 * Derives the guarantees that a run's settings provide, regardless of whether this particular run
 * showed an anomaly.
 */
import { promisesLinearizability } from '../../../engine/analysis/promises-linearizability.ts';
import { enabledPolicyRules } from '../../../engine/protocol/policy/config.ts';
import { isInvariantGuaranteed, hasForcedFailover } from '../../../engine/run/guarantees.ts';
import { modePreset, resolveServiceInMode } from '../../../engine/scenario/presets.ts';
import type { Mode } from '../../../engine/scenario/types.ts';
import type { Simulation } from '../../../engine/simulation/simulation.ts';
import { SWARM_PROPERTIES } from '../swarm/properties.ts';

/**
 * The names of the guarantees that hold, keyed by what they apply to. Each service has three keys:
 * for the start of the run, for its end, and for the whole run. The scenario's invariants have one
 * more. The keys do not depend on the settings, so runs with different settings can be compared key
 * by key.
 */
export type Guarantees = Readonly<Record<string, readonly string[]>>;

/** The guarantees that follow from a total order of writes, even if reads bypass that order. */
const ORDERED = ['no-double-spend', 'nothing-lost'];
const FRESH = 'quorum-reads-are-fresh';

/** Returns the guarantees of a service in `mode`, ignoring forced takeovers and policy rules. */
function ofMode(simulation: Simulation, id: string, mode: Mode): string[] {
  const { scenario, requests } = simulation;
  const settings = scenario.services[id]!;
  const [key = '', ...others] = Object.keys(settings.initial);
  const { agreesBy } = modePreset(mode);
  const all = ['linearizable', FRESH, ...ORDERED];
  if (agreesBy === 'log') return settings.raft?.reads === 'local' ? ORDERED : all;
  if (agreesBy !== 'versions' || settings.hosts.length === 1)
    return mode === simulation.mode(id) && promisesLinearizability(simulation, id, key) ? all : [];
  const service = resolveServiceInMode(id, settings, mode);
  if (service.read === 'SERIAL' && service.write === 'SERIAL') return all;
  const fresh = SWARM_PROPERTIES.find(({ name }) => name === FRESH)!;
  const merges = [key, ...others].every((keyName) => requests.measurer.world.merges?.(id, keyName));
  return [
    ...(String(service.write).endsWith('SERIAL') ? ORDERED : merges ? ['nothing-lost'] : []),
    ...(fresh.given({ scenario, service, faults: new Set() }) ? [FRESH] : []),
  ];
}

export function guaranteesOf(simulation: Simulation): Guarantees {
  const { scenario, history } = simulation;
  const scopes = Object.entries(scenario.services).flatMap(([id, { mode, policy }]) => {
    const pays = history.some(({ service, op }) => service === id && op.f === 'update');
    const inMode = (serviceMode: Mode): string[] =>
      ofMode(simulation, id, serviceMode).filter((name) => pays || name !== 'no-double-spend');
    const isOverridden =
      hasForcedFailover(simulation) ||
      enabledPolicyRules(policy).some(({ read, write, takeover }) => read ?? write ?? takeover);
    return [
      [`${id} at first`, inMode(mode)],
      [`${id} at last`, inMode(simulation.mode(id))],
      [`${id} throughout`, isOverridden ? [] : inMode(mode)],
    ] as const;
  });
  const invariants = (scenario.invariants ?? []).filter((invariant) =>
    isInvariantGuaranteed(invariant, simulation),
  );
  return { ...Object.fromEntries(scopes), invariants: invariants.map(({ name }) => name) };
}

/**
 * Returns the guarantees that `before` has and `after` lacks. If linearizability is lost, the loss
 * of fresh reads is not listed separately.
 */
export function lostGuarantees(before: Guarantees, after: Guarantees): string[] {
  const lacking = new Set(
    Object.entries(before).flatMap(([scope, names]) =>
      names.filter((name) => after[scope]?.includes(name) === false),
    ),
  );
  if (lacking.has('linearizable')) lacking.delete(FRESH);
  return [...lacking];
}
