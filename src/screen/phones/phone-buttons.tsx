import { createElement, memo } from 'react';
import type { ComponentType } from 'react';
import { useShallow } from 'zustand/shallow';
import { CHANGES, focusOf } from '../../app/run/focus.ts';
import { useActions, useApp, useScreen, useShell, useMessages } from '../../kit/context.ts';
import { useLazy } from '../../kit/lazy.ts';
import type { Load } from '../../kit/lazy.ts';
import { amountsFor, offeredAmount, isReadOnlyClient } from '../../kit/offered.ts';
import { shownPhones } from '../../kit/screen.ts';
import { personName } from '../../i18n/names.ts';
import { useCards } from './phone-parts.tsx';

interface PhoneOwnerProps {
  readonly client: string;
  readonly name: string;
}

const loadEditPopover: Load<ComponentType<PhoneOwnerProps>> = async () =>
  (await import('./edit-popover.tsx')).PhoneEditPopover;

export const loadFlowPhone = () => import('./flow-phone.tsx');

export const PhoneButtons = memo(function PhoneButtons(props: PayerProps) {
  const words = useMessages();
  const actions = useActions();
  const { app, valueKind = 'rupees' } = useShell();
  const own = CHANGES[valueKind] === null;
  const OwnActs = useLazy(own ? loadEditPopover : null);
  const isReadOnly = useApp(() => isReadOnlyClient(app, props.client));
  const focus = useApp(useShallow(({ scenario }) => focusOf(scenario)));
  const flow = useLazy(focus.isMoneyTransfer ? loadFlowPhone : null);
  if (focus.isMoneyTransfer)
    return <div className="phone-acts">{flow && <flow.TransferActs {...props} />}</div>;
  // No balance button here: clients of multi-step payments, such as card terminals, can only pay.
  if (focus.isFlow || focus.isBehindFlows)
    return <div className="phone-acts">{!isReadOnly && <Pay {...props} />}</div>;
  return (
    <div className="phone-acts">
      <button
        type="button"
        className="button quiet"
        aria-label={words.phone.checkLabel({ clientName: props.name })}
        onClick={() => actions.read(props.client)}
      >
        {words.phone.check}
      </button>
      {own && OwnActs && createElement(OwnActs, props)}
      {!isReadOnly && <Pay {...props} />}
    </div>
  );
});

type PayerProps = PhoneOwnerProps & { readonly index: number };

function useAmounts({ client, index }: PayerProps) {
  const { app } = useShell();
  const chosen = useScreen((state) => state);
  const amount = useApp(() => offeredAmount(app, chosen, client, index));
  const amounts = useApp(() => amountsFor(app, chosen));
  return { amount, amounts };
}

function Pay(props: PayerProps) {
  const words = useMessages();
  const actions = useActions();
  const { amount, amounts } = useAmounts(props);
  return (
    <span className={amounts.length > 1 ? 'pay' : 'pay pay-one'}>
      <button
        type="button"
        className="button"
        aria-label={words.phone.payLabel({ clientName: props.name, amount })}
        onClick={() => actions.pay(props.client, amount)}
      >
        {words.buttons.payAmount({ amount })}
      </button>
      {amounts.length > 1 && <AmountSelect {...props} />}
    </span>
  );
}

function AmountSelect(props: PayerProps) {
  const { words, screen } = useShell();
  const { amount, amounts } = useAmounts(props);
  const choose = (next: number) =>
    screen.setState((now) => ({ amountByClient: { ...now.amountByClient, [props.client]: next } }));
  return (
    <select
      aria-label={`${props.name}: ${words.phone.amount}`}
      value={amount}
      onChange={(event) => choose(Number(event.target.value))}
    >
      {amounts.map((each) => (
        <option key={each} value={each}>
          {words.outcome.sees({ valueSeen: each })}
        </option>
      ))}
    </select>
  );
}

/** The amounts that the phones pay, for a small screen, where their cards have no room for the choice. */
export function AmountFields() {
  const words = useMessages();
  const screen = useScreen((state) => state);
  const clients = useApp(
    useShallow(({ summary }) => shownPhones(screen, summary.phones).map(({ client }) => client)),
  );
  return (
    useCards() &&
    clients.map((client, index) => {
      const name = personName(words, client);
      return (
        <label key={client} className="amount-field">
          {name}: {words.phone.amount}
          <AmountSelect client={client} index={index} name={name} />
        </label>
      );
    })
  );
}
