/** A phone's buttons. */
import { createElement } from 'react';
import type { ComponentType } from 'react';
import { useShallow } from 'zustand/shallow';
import { CHANGES, lookedAt } from '../../../store/run/looked.ts';
import { useActions, useApp, useScreen, useShell, useWords } from '../../base/context.ts';
import { useLate } from '../../base/late.ts';
import type { Load } from '../../base/late.ts';
import { amountsFor, offered, onlyLooks } from '../../base/offered.ts';

interface Owned {
  readonly client: string;
  readonly name: string;
}

const loadOwnActs: Load<ComponentType<Owned>> = async () =>
  (await import('./own-acts.tsx')).OwnActs;

export const loadFlowPhone = () => import('./flow-phone.tsx');

export function PhoneActs(props: Owned & { readonly index: number }) {
  const words = useWords();
  const actions = useActions();
  const { app, kept = 'rupees' } = useShell();
  const own = CHANGES[kept] === null;
  const OwnActs = useLate(own ? loadOwnActs : null);
  const looks = useApp(() => onlyLooks(app, props.client));
  const looked = useApp(useShallow(({ scenario }) => lookedAt(scenario)));
  const flow = useLate(looked.isTransfer ? loadFlowPhone : null);
  if (looked.isTransfer)
    return <div className="phone-acts">{flow && <flow.TransferActs {...props} />}</div>;
  // A terminal tells no balance.
  if (looked.isFlow || looked.isBehindFlows)
    return <div className="phone-acts">{!looks && <Pay {...props} />}</div>;
  return (
    <div className="phone-acts">
      <button
        type="button"
        className="button quiet"
        aria-label={words.phone.checkLabel({ name: props.name })}
        onClick={() => actions.check(props.client)}
      >
        {words.phone.check}
      </button>
      {own && OwnActs && createElement(OwnActs, props)}
      {!looks && <Pay {...props} />}
    </div>
  );
}

export function Pay(props: Owned & { readonly index: number }) {
  const words = useWords();
  const actions = useActions();
  const { app, screen } = useShell();
  const chosen = useScreen((state) => state);
  const amount = useApp(() => offered(app, chosen, props.client, props.index));
  const amounts = useApp(() => amountsFor(app));
  const choose = (next: number) =>
    screen.setState((now) => ({ amounts: { ...now.amounts, [props.client]: next } }));
  return (
    <span className={amounts.length > 1 ? 'pay' : 'pay pay-one'}>
      <button
        type="button"
        className="button"
        aria-label={words.phone.payLabel({ name: props.name, amount })}
        onClick={() => actions.pay(props.client, amount)}
      >
        {words.buttons.payAmount({ amount })}
      </button>
      {amounts.length > 1 && (
        <select
          aria-label={`${props.name}: ${words.phone.amount}`}
          value={amount}
          onChange={(event) => choose(Number(event.target.value))}
        >
          {amounts.map((each) => (
            <option key={each} value={each}>
              {words.outcome.sees({ sees: each })}
            </option>
          ))}
        </select>
      )}
    </span>
  );
}
