/** A wallet's phone: its owner, its latest result, Pay and, where there is room, Check. The rest opens from the owner's name. */
import type { Phone } from '../../app/state/state.ts';
import { useActions, useApp, useScreen, useShell } from '../../kit/context.ts';
import { OutcomeMark, ToolIcon } from '../../kit/icons/icons.tsx';
import { isReadOnlyClient } from '../../kit/offered.ts';
import { Dropdown } from '../../kit/popup/dropdown.tsx';
import type { PhoneResultText } from '../../wording/phone-text.ts';
import { useExplain } from './use-explain.ts';
import { AmountSelect, Pay, PayStepByStep } from './phone-buttons.tsx';
import {
  Balance,
  ClientBadge,
  ResultAge,
  ValueAge,
  useDisplayedPhone,
  useLoss,
  usePhone,
} from './phone-parts.tsx';
import type { PhoneProps } from './phone-parts.tsx';
import { BrokenGuarantee, Owner, stalenessText } from './phone-row.tsx';
import { useBreakpoint } from '../../kit/use-breakpoint.ts';
import { SILENT } from '../../kit/announced.ts';

export function WalletPhone({ phone: known, index }: PhoneProps) {
  const phone = useDisplayedPhone(known);
  const { app, words } = useShell();
  const { read } = useActions();
  const { name, place, style, seconds, ticket, label } = usePhone(phone);
  const { client } = phone;
  const explain = useExplain(phone);
  const canPay = useApp(() => !isReadOnlyClient(app, client));
  const hasOthers = useApp(({ summary }) => summary.phones.length > 2);
  const [isWide, isSmall] = [useBreakpoint('wide'), useBreakpoint('small-laptop')];
  const isProjected = useScreen((screen) => screen.isPresenterView);
  const hasRoom = isWide && (isProjected || !isSmall);
  const check = (
    <button
      type="button"
      className="wallet-check"
      aria-label={words.phone.checkLabel({ clientName: name })}
      onClick={() => read(client)}
    >
      {words.phone.check}
    </button>
  );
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
          <Balance phone={phone} name={name} />
          <small>
            <ValueAge phone={phone} seconds={seconds} isCompact /> <span>{place}</span>
          </small>
          <BrokenGuarantee phone={phone} />
        </div>
        {ticket && explain && (
          <button type="button" onClick={explain}>
            {ticket.headline}: {[ticket.detail, ticket.refusedBy?.full].filter(Boolean).join(', ')}
          </button>
        )}
        {!hasRoom && check}
        {canPay && <PayStepByStep {...payer} />}
        {canPay && (
          <label>
            {words.phone.amount}
            <AmountSelect {...payer} />
          </label>
        )}
        {hasOthers && (
          <div className="wallet-owner">
            {words.phone.whose}
            <Owner {...payer} />
          </div>
        )}
      </Dropdown>
      {hasRoom && check}
      {ticket && <Result phone={phone} ticket={ticket} onClick={explain} />}
      {canPay && <Pay {...payer} hasOneAmount />}
    </section>
  );
}

function Result(props: {
  readonly phone: Phone;
  readonly ticket: PhoneResultText;
  readonly onClick: (() => void) | undefined;
}) {
  const { mark, headline, detail, refusedBy } = useLoss(props.phone) ?? props.ticket;
  // The point of a check is the balance that it got.
  const isCheck = mark === 'checked' || mark === 'stale';
  return (
    // The phone's menu has the same action as a button.
    // oxlint-disable-next-line jsx-a11y/click-events-have-key-events, jsx-a11y/no-noninteractive-element-interactions
    <output {...SILENT} data-result={mark} onClick={props.onClick}>
      <OutcomeMark kind={mark} />
      <span className={isCheck ? 'sr-only' : undefined}>
        {headline}
        <ResultAge phone={props.phone} />
      </span>{' '}
      <span className={isCheck ? undefined : 'sr-only'}>
        {detail} {refusedBy?.short}
      </span>
    </output>
  );
}
