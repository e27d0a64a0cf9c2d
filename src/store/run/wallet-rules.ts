/** The ways to pay that a scenario has, the rules that its wallet can run under, and the settings that choose one. */
import { BATCH, FLOOR_LIMIT, STRATEGY, ruleOf } from '../../engine/index.ts';
import type { KeySettings, Micros, Scenario, Way } from '../../engine/index.ts';
import type { Change } from '../state/state.ts';
import { sights } from './looked.ts';
import type { LookedAt } from './looked.ts';

export const WALLET_RULES = ['merge', 'later-wins', 'majority', 'shared-out'] as const;
export type WalletRule = (typeof WALLET_RULES)[number];

type Group = readonly [beginning: string, settings: KeySettings];

const groupsOf = ({ settings }: LookedAt): readonly Group[] => Object.entries(settings.keys ?? {});
const groupIn = (looked: LookedAt, kind: KeySettings['kind']): Group | undefined =>
  groupsOf(looked).find(([, keys]) => keys.kind === kind);

export function wayOf(looked: LookedAt): Way {
  if (groupIn(looked, 'ledger')) return 'wallet';
  return groupIn(looked, 'clearing') ? 'neft' : 'card';
}

/** What can be looked at, each with the way to pay that it is. */
export const waysIn = (scenario: Scenario) =>
  sights(scenario)
    .filter(({ isBilled }) => isBilled)
    .map((sight) => ({ ...sight, way: wayOf(sight) }));

export const walletIn = (scenario: Scenario): LookedAt | undefined =>
  waysIn(scenario).find(({ way }) => way === 'wallet');

export function walletRuleOf(looked: LookedAt): WalletRule {
  const { join, limit } = groupIn(looked, 'ledger')?.[1] ?? {};
  if (ruleOf(looked.settings.mode).agreesBy === 'log') return 'majority';
  if (join !== 'merge') return 'later-wins';
  return limit === 'share' ? 'shared-out' : 'merge';
}

/** What puts the wallet that is looked at under a rule, in place of any strategy. */
export function changesToRule(looked: LookedAt, rule: WalletRule): readonly Change[] {
  const service = `services.${looked.service}`;
  const keys = `${service}.keys.${groupIn(looked, 'ledger')?.[0]}`;
  return [
    { path: STRATEGY, value: null },
    { path: `${service}.mode`, value: rule === 'majority' ? 'cp' : 'ap' },
    { path: `${keys}.join`, value: rule === 'later-wins' ? 'last-writer' : 'merge' },
    // Else the scenario's own.
    { path: `${keys}.limit`, value: rule === 'shared-out' ? 'share' : null },
  ];
}

const firstOf = ({ services }: Scenario, kind: KeySettings['kind']): KeySettings | undefined =>
  Object.values(services)
    .flatMap(({ keys = {} }) => Object.values(keys))
    .find((keys) => keys.kind === kind);

/** Rupees up to which the first terminal approves a sale by itself. */
export const floorLimitIn = (scenario: Scenario): number =>
  Number(firstOf(scenario, 'terminal')?.limit ?? FLOOR_LIMIT);

/** From one batch of the first clearing centre to the next. */
export const batchIn = (scenario: Scenario): Micros =>
  firstOf(scenario, 'clearing')?.every ?? BATCH;
