/** How a switch between banks is set up, and the settings that make it otherwise. */
import { BREAKER, CHECKS, STRATEGY } from '../../engine/index.ts';
import type { Scenario } from '../../engine/index.ts';
import type { Change } from '../state/state.ts';
import { lookedAt } from './looked.ts';

export { bankOf, wishOf } from '../../engine/index.ts';

export const FLOWS = ['payments', 'saga', 'two-phase'] as const;
export type Flow = (typeof FLOWS)[number];
export type ChecksName = keyof typeof CHECKS;
export const CHECKS_NAMES = Object.keys(CHECKS) as ChecksName[];

const HASTY = 'gives-back-on-silence';
const SLOW = 5;
const LIMIT = 4;

export interface Setup {
  readonly flow: Flow;
  /** Null: phones ask in a way that has no name, or not at all. */
  readonly checks: ChecksName | null;
  readonly breaker: boolean;
  readonly hasty: boolean;
  /** Of the last bank: it carries out few postings, and the switch lets few payments in for it. */
  readonly slow: boolean;
  readonly limit: boolean;
}

const isFlow = (kind: string): kind is Flow => FLOWS.some((flow) => flow === kind);

export const lastBank = ({ services }: Scenario): string =>
  Object.keys(services).findLast((id) =>
    Object.values(services[id]!.keys ?? {}).some(({ kind }) => kind === 'account'),
  ) ?? '';

export function setupOf(scenario: Scenario): Setup {
  const { keys = {}, checks, raft } = lookedAt(scenario).settings;
  const bank = lastBank(scenario);
  const isSo = (name: ChecksName): boolean =>
    CHECKS[name].first === checks?.first && CHECKS[name].pause === checks.pause;
  return {
    flow: Object.values(keys).flatMap(({ kind }) => (isFlow(kind) ? [kind] : []))[0] ?? 'payments',
    checks: CHECKS_NAMES.find(isSo) ?? null,
    breaker: raft?.breaker !== undefined,
    hasty: raft?.bug === HASTY,
    slow: scenario.services[bank]?.raft?.capacity !== undefined,
    limit: raft?.limits?.[bank] !== undefined,
  };
}

/** The numbers that are in force, else those that switching it on would set. */
export function numbersOf(scenario: Scenario) {
  const { raft } = lookedAt(scenario).settings;
  const bank = lastBank(scenario);
  return {
    ...(raft?.breaker ?? BREAKER),
    capacity: scenario.services[bank]?.raft?.capacity ?? SLOW,
    limit: raft?.limits?.[bank] ?? LIMIT,
  };
}

/** The fields of the scenario that stand for each part of a set-up; null gives one back to the scenario. */
function fieldsOf(scenario: Scenario, setup: Setup): Record<keyof Setup, readonly Change[]> {
  const { service, settings } = lookedAt(scenario);
  const bank = lastBank(scenario);
  const at = (path: string, values: object, on = true): Change[] =>
    Object.entries(values).map(([name, value]: [string, Change['value']]) => ({
      path: `services.${path}.${name}`,
      value: on ? value : null,
    }));
  return {
    flow: Object.entries(settings.keys ?? {}).flatMap(([keys, { kind }]) =>
      isFlow(kind) ? at(`${service}.keys.${keys}`, { kind: setup.flow }) : [],
    ),
    checks: setup.checks ? at(`${service}.checks`, CHECKS[setup.checks]) : [],
    breaker: at(`${service}.raft.breaker`, BREAKER, setup.breaker),
    hasty: at(`${service}.raft`, { bug: HASTY }, setup.hasty),
    slow: at(`${bank}.raft`, { capacity: SLOW }, setup.slow),
    limit: at(`${service}.raft.limits`, { [bank]: LIMIT }, setup.limit),
  };
}

/**
 * What changes a run's set-up so. A strategy of the run is written out, since part of it may be taken back.
 * Refunding on silence has stages of its own: another flow ends it.
 */
export function changesTo(
  { scenario, run }: { scenario: Scenario; run: { settings: readonly Change[] } },
  wanted: Partial<Setup>,
): readonly Change[] {
  const now = setupOf(scenario);
  const changed = { ...wanted, ...(wanted.flow && now.hasty && { hasty: false }) };
  if (wanted.hasty && now.flow === 'two-phase') changed.flow = 'saga';
  const fields = fieldsOf(scenario, { ...now, ...changed });
  const own = (Object.keys(changed) as (keyof Setup)[]).flatMap((part) => fields[part]);
  const name = run.settings.findLast(({ path }) => path === STRATEGY)?.value;
  const isKept = ({ path }: Change): boolean =>
    [...own, ...run.settings].every((other) => other.path !== path);
  const strategy = (scenario.strategies?.[String(name)] ?? []).filter(isKept);
  return [{ path: STRATEGY, value: null }, ...strategy, ...own];
}
