/** In place of the rule: how people pay, and what that way does when it is cut off. Choosing a rule replays the hands. */
import { useEffect } from 'react';
import type { Micros } from '../../../engine/index.ts';
import { lookedAt } from '../../../store/run/looked.ts';
import {
  WALLET_RULES,
  batchIn,
  changesToRule,
  floorLimitIn,
  walletRuleOf,
} from '../../../store/run/wallet-rules.ts';
import type { WalletRule } from '../../../store/run/wallet-rules.ts';
import type { App } from '../../../store/state/app.ts';
import { duration } from '../../../words/format.ts';
import { useBillWords, useWay } from '../../base/bill.ts';
import { useApp, useShell } from '../../base/context.ts';
import { takeKeys } from '../payments/keys.ts';
import { Ways } from '../../panels/bill/ways.tsx';

const choose = ({ store, actions }: App, rule: WalletRule): void =>
  actions.tune(changesToRule(lookedAt(store.getState().scenario), rule));

/** "10 s", not "10.0 s". */
const roundly = (time: Micros): string => duration(time).replace('.0', '');

const useWalletRule = (): WalletRule => useApp(({ scenario }) => walletRuleOf(lookedAt(scenario)));

/** Only the wallet has rules to choose from. */
export function RuleChoice({ label }: { readonly label: string }) {
  const { app } = useShell();
  const says = useBillWords();
  const way = useWay();
  const rule = useWalletRule();
  const scenario = useApp((state) => state.scenario);
  if (!says) return null;
  if (way !== 'wallet') {
    const { floor, batch } = says.rules;
    return (
      <span className="way-rule">
        {way === 'card'
          ? floor({ amount: floorLimitIn(scenario) })
          : batch({ every: roundly(batchIn(scenario)) })}
      </span>
    );
  }
  return (
    <select
      className="way-rule"
      aria-label={label}
      value={rule}
      onChange={({ target }) => choose(app, target.value as WalletRule)}
    >
      {WALLET_RULES.map((each) => (
        <option key={each} value={each}>
          {says.rules[each]}
        </option>
      ))}
    </select>
  );
}

export function WayChoice() {
  const { app, screen } = useShell();
  const says = useBillWords();
  const way = useWay();
  const rule = useWalletRule();
  useEffect(() => {
    const next = WALLET_RULES[(WALLET_RULES.indexOf(rule) + 1) % WALLET_RULES.length]!;
    return takeKeys(screen, { m: () => way === 'wallet' && choose(app, next) });
  }, [app, screen, way, rule]);
  return (
    says && (
      <div className="rule way-choice">
        <span className="only-wide" aria-hidden="true">
          {says.ways.ask}
        </span>
        <span className="only-wide" aria-hidden="true">
          {says.rules.cutOff}
        </span>
        <Ways />
        <RuleChoice label={says.rules.ask} />
      </div>
    )
  );
}
