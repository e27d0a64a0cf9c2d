/** In place of the rule: how people pay, and what that way does when it is cut off. Choosing a rule replays the hands. */
import { useEffect } from 'react';
import type { Micros } from '../../../engine/index.ts';
import {
  WALLET_RULES,
  batchIn,
  changesToRule,
  floorLimitIn,
  walletIn,
  walletRuleOf,
} from '../../../store/run/wallet-rules.ts';
import type { WalletRule } from '../../../store/run/wallet-rules.ts';
import type { App } from '../../../store/state/app.ts';
import { duration } from '../../../words/format.ts';
import { useBillWords, useWay } from '../../base/bill.ts';
import { useApp, useShell } from '../../base/context.ts';
import { Ways } from '../../panels/bill/ways.tsx';
import { takeKeys } from '../payments/keys.ts';

function choose({ store, actions }: App, rule: WalletRule): void {
  const wallet = walletIn(store.getState().scenario);
  if (wallet) actions.tune(changesToRule(wallet, rule));
}

/** "10 s", not "10.0 s". */
const roundly = (time: Micros): string => duration(time).replace('.0', '');

/** Undefined: the scenario has no wallet. */
export const useWalletRule = (): WalletRule | undefined =>
  useApp(({ scenario }) => {
    const wallet = walletIn(scenario);
    return wallet && walletRuleOf(wallet);
  });

export function RuleChoice({ label }: { readonly label: string }) {
  const { app } = useShell();
  const says = useBillWords();
  const rule = useWalletRule();
  if (!says || !rule) return null;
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

/** Only the wallet has rules to choose from. */
export function WayChoice() {
  const { app, screen } = useShell();
  const says = useBillWords();
  const way = useWay();
  const rule = useWalletRule() ?? 'merge';
  const floor = useApp(({ scenario }) => floorLimitIn(scenario));
  const every = useApp(({ scenario }) => roundly(batchIn(scenario)));
  useEffect(() => {
    const next = WALLET_RULES[(WALLET_RULES.indexOf(rule) + 1) % WALLET_RULES.length]!;
    return takeKeys(screen, { m: () => way === 'wallet' && choose(app, next) });
  }, [app, screen, way, rule]);
  if (!says) return null;
  const { rules } = says;
  return (
    <div className="rule way-choice">
      <span className="only-wide" aria-hidden="true">
        {says.ways.ask}
      </span>
      <span className="only-wide" aria-hidden="true">
        {rules.cutOff}
      </span>
      <Ways />
      {way === 'wallet' ? (
        <RuleChoice label={rules.ask} />
      ) : (
        <span className="way-rule">
          {way === 'card' ? rules.floor({ amount: floor }) : rules.batch({ every })}
        </span>
      )}
    </div>
  );
}
