/** The run on screen beside the other rules: as many as there is room for. */
import type { App } from '../../store/state/app.ts';
import { ruleNow, MODES } from '../../store/run/main-service.ts';
import { lookedAt } from '../../store/run/looked.ts';
import type { LookedAt } from '../../store/run/looked.ts';
import { FLOWS, changesTo, setupOf } from '../../store/run/payment-settings.ts';
import type { Setup } from '../../store/run/payment-settings.ts';
import { switched, tuned } from '../../store/run/tuning.ts';
import {
  WALLET_RULES,
  changesToRule,
  walletIn,
  walletRuleOf,
} from '../../store/run/wallet-rules.ts';

/** Three maps stand beside each other. */
const WIDE = '(min-width: 56.25em) and (min-height: 37.5em)';

/** A switch between banks beside itself, set up in these ways. */
function compareSetups({ store, actions }: App, others: readonly Partial<Setup>[]): void {
  const state = store.getState();
  const room = matchMedia(WIDE).matches ? others.length : 1;
  actions.compare(others.slice(0, room).map((other) => tuned(state, changesTo(state, other))));
}

export const compareBreaker = (app: App): void =>
  compareSetups(app, [{ breaker: !setupOf(app.store.getState().scenario).breaker }]);

/** A switch has one rule: what differs is its circuit breaker where that matters, else its flow. */
function compareSwitches(app: App): void {
  const { flow, checks, breaker } = setupOf(app.store.getState().scenario);
  if (breaker || checks === 'storm') return compareBreaker(app);
  compareSetups(
    app,
    FLOWS.flatMap((other) => (other === flow ? [] : [{ flow: other }])),
  );
}

/** The wallet under its other rules, whichever way to pay is looked at. */
function compareWallets({ store, actions }: App, wallet: LookedAt): void {
  const state = store.getState();
  const others = WALLET_RULES.filter((rule) => rule !== walletRuleOf(wallet));
  const room = matchMedia(WIDE).matches ? 2 : 1;
  actions.compare(others.slice(0, room).map((rule) => tuned(state, changesToRule(wallet, rule))));
}

export function compareRules(app: App): void {
  const { store, actions } = app;
  const state = store.getState();
  if (lookedAt(state.scenario).own === 'payments') return compareSwitches(app);
  const wallet = walletIn(state.scenario);
  if (wallet) return compareWallets(app, wallet);
  const { run, parked, scenario } = state;
  const others = MODES.filter((other) => other !== ruleNow(state));
  const room = matchMedia(WIDE).matches ? others.length : 1;
  actions.compare(
    others.slice(0, room).map((other) => switched(run, other, parked, scenario.shown)),
  );
}
