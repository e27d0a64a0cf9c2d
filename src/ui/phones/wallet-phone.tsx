/**
 * The panel ("phone") of a wallet's client. It shows the owner's name, the latest answer, and the
 * Check and Pay buttons. Further details and controls are in a menu that opens from the name.
 */
import type { PhoneState } from '../../app/state/state.ts';
import { useActions, useApp, useShell } from '../kit/context.ts';
import { OutcomeMark, ToolIcon } from '../kit/icons/icons.tsx';
import { isReadOnlyClient } from '../kit/offered.ts';
import { Dropdown } from '../kit/popup/dropdown.tsx';
import { useExplainLastRequest } from './use-explain.ts';
import { AmountSelect, PayButton, PayStepByStepButton } from './phone-buttons.tsx';
import {
  PhoneBalance,
  ClientBadge,
  ResultAge,
  ValueAge,
  useDisplayedPhone,
  usePhoneDisplay,
  usePhoneAnswer,
  useLastResultText,
} from './phone-parts.tsx';
import type { PhoneProps } from './phone-parts.tsx';
import { BrokenGuaranteeButton, PhoneOwnerSelect, stalenessText } from './phone-row.tsx';
import { NOT_ANNOUNCED_PROPS } from '../kit/announced.ts';

export function WalletPhone({ phone: known, index }: PhoneProps) {
  const phone = useDisplayedPhone(known);
  const { app, words } = useShell();
  const { read } = useActions();
  const { name, place, style, seconds, ticket, label } = usePhoneDisplay(phone);
  const { client } = phone;
  const explain = useExplainLastRequest(phone);
  const canPay = useApp(() => !isReadOnlyClient(app, client));
  const hasOthers = useApp(({ summary }) => summary.phones.length > 2);
  const payer = { client, index, name };
  return (
    <section className="wallet-phone" style={style} data-client={client} aria-label={label}>
      <ClientBadge client={client} />
      <Dropdown
        className="wallet-menu"
        placement={{ preferredSides: ['top-start', 'top-end'], gap: 12 }}
        label={
          <>
            <b>{name}</b>
            <ToolIcon kind="down" />
          </>
        }
      >
        <div className="wallet-balance" title={stalenessText(words, phone)}>
          <PhoneBalance phone={phone} name={name} />
          <small>
            <ValueAge phone={phone} seconds={seconds} isCompact /> <span>{place}</span>
          </small>
          <BrokenGuaranteeButton phone={phone} />
        </div>
        {ticket && explain && (
          <button type="button" onClick={explain}>
            {ticket.headline}: {[ticket.detail, ticket.refusedBy?.full].filter(Boolean).join(', ')}
          </button>
        )}
        {canPay && <PayStepByStepButton {...payer} />}
        {canPay && (
          <label>
            {words.phone.amount}
            <AmountSelect {...payer} />
          </label>
        )}
        {hasOthers && (
          <div className="wallet-owner">
            {words.phone.whose}
            <PhoneOwnerSelect {...payer} />
          </div>
        )}
      </Dropdown>
      <Answer phone={phone} onClick={explain} />
      <button
        type="button"
        className="wallet-check"
        aria-label={words.phone.checkLabel({ clientName: name })}
        onClick={() => read(client)}
      >
        {words.phone.check}
      </button>
      {canPay && <PayButton {...payer} hasOneAmount />}
    </section>
  );
}

function Answer(props: { readonly phone: PhoneState; readonly onClick: (() => void) | undefined }) {
  const { phone } = props;
  const { words } = useShell();
  const answer = usePhoneAnswer(phone);
  const ticket = useLastResultText(phone);
  if (!answer) return <span className="wallet-detail wallet-unasked">{words.phone.notAsked}</span>;
  const kind = phone.lastOperation?.op.f === 'read' ? 'checked' : 'paid';
  return (
    // The click needs no keyboard equivalent here, because the phone's menu has a button with the
    // same action.
    // oxlint-disable-next-line jsx-a11y/click-events-have-key-events, jsx-a11y/no-noninteractive-element-interactions
    <output {...NOT_ANNOUNCED_PROPS} data-tone={answer.tone} onClick={props.onClick}>
      {ticket?.mark === 'checked' && <span className="sr-only">{ticket.headline} </span>}
      <b className="wallet-headline">{answer.headline}</b>{' '}
      <span className="wallet-detail">
        {answer.tone === 'right' && <OutcomeMark kind={kind} />}
        {answer.detail}
        <ResultAge phone={phone} />
      </span>
      {ticket?.refusedBy && <span className="sr-only"> {ticket.refusedBy.short}</span>}
    </output>
  );
}
