import { createElement } from 'react';
import type { ComponentType } from 'react';
import { useShallow } from 'zustand/shallow';
import { CHANGES, focusOf } from '../../../store/run/focus.ts';
import { useActions, useApp, useScreen, useShell, useMessages } from '../../base/context.ts';
import { useLazy } from '../../base/lazy.ts';
import type { Load } from '../../base/lazy.ts';
import { amountsFor, offeredAmount, isReadOnlyClient } from '../../base/offered.ts';

interface PhoneOwnerProps {
  readonly client: string;
  readonly name: string;
}

const loadEditPopover: Load<ComponentType<PhoneOwnerProps>> = async () =>
  (await import('./edit-popover.tsx')).PhoneEditPopover;

export const loadFlowPhone = () => import('./flow-phone.tsx');

export function PhoneButtons(props: PhoneOwnerProps & { readonly index: number }) {
  const words = useMessages();
  const actions = useActions();
  const { app, kept: valueKind = 'rupees' } = useShell();
  const own = CHANGES[valueKind] === null;
  const OwnActs = useLazy(own ? loadEditPopover : null);
  const isReadOnly = useApp(() => isReadOnlyClient(app, props.client));
  const looked = useApp(useShallow(({ scenario }) => focusOf(scenario)));
  const flow = useLazy(looked.isTransfer ? loadFlowPhone : null);
  if (looked.isTransfer)
    return <div className="phone-acts">{flow && <flow.TransferActs {...props} />}</div>;
  // No balance button here: clients of multi-step payments, such as card terminals, can only pay.
  if (looked.isFlow || looked.isBehindFlows)
    return <div className="phone-acts">{!isReadOnly && <Pay {...props} />}</div>;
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
      {!isReadOnly && <Pay {...props} />}
    </div>
  );
}

function Pay(props: PhoneOwnerProps & { readonly index: number }) {
  const words = useMessages();
  const actions = useActions();
  const { app, screen } = useShell();
  const chosen = useScreen((state) => state);
  const amount = useApp(() => offeredAmount(app, chosen, props.client, props.index));
  const amounts = useApp(() => amountsFor(app, chosen));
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
