/** The two phones. The thick frame holds what the owner can know; our own note hangs outside it. */
import { shownText, signText } from '../../base/shown-text.ts';
import { createElement } from 'react';
import type { ComponentType, CSSProperties } from 'react';
import { useShallow } from 'zustand/shallow';
import { CHANGES } from '../../../store/run/looked.ts';
import { ASHA_AMOUNT } from '../../../store/opening/opening.ts';
import type { Phone as PhoneState, State } from '../../../store/state/state.ts';
import { personInitial, personName } from '../../../words/names.ts';
import { Mark } from '../../base/icons/icons.tsx';
import { askedHost, whereIs } from '../../told/where.ts';
import { useActions, useApp, useScreen, useShell, useWords } from '../../base/context.ts';
import { useLate } from '../../base/late.ts';
import type { Load } from '../../base/late.ts';
import { amountsFor, offered, onlyLooks } from '../../base/offered.ts';
import { shownPhones } from '../../base/screen.ts';
import { ticketText } from '../../told/phone-text.ts';
import './phones.css';
import './phones-narrow.css';
import './broken-note.css';
import './owner.css';
import './unanswered.css';

/** Every answer is late by a hop or two: a note that flashes by would be read as a fault. */
const WORTH_A_NOTE = 1_000_000;

export function Phones() {
  const phones = useApp((state) => state.slice.phones);
  const screen = useScreen((state) => state);
  return (
    <div className="phones">
      {shownPhones(screen, phones).map((phone, index) => (
        <PhoneCard key={index} phone={phone} index={index} />
      ))}
    </div>
  );
}

function PhoneCard({ phone, index }: { readonly phone: PhoneState; readonly index: number }) {
  const words = useWords();
  const actions = useActions();
  const square = useApp(
    (state) => state.slice.phones.findIndex((one) => one.client === phone.client) % 2 === 1,
  );
  const [place, host, opening, asked, seconds] = useApp(
    useShallow((state) => [
      whereIs(words, state, phone.client).place,
      phone.last ? askedHost(state.scenario, phone.last) : '',
      state.beat !== null,
      state.asked === 'pay' && index === 0,
      // Whole seconds, so that a running clock does not re-render the card.
      Math.floor((state.playhead - (phone.toldAt ?? 0)) / 1_000_000),
    ]),
  );
  const name = personName(words, phone.client);
  const ticket = phone.last && ticketText(words, phone.last, host, phone.shown);
  return (
    <section
      className="phone"
      data-client={phone.client}
      aria-label={words.phone.of({ name, place })}
    >
      <div className="phone-who">
        <span className={`badge badge-${square ? 'square' : 'disc'}`} aria-hidden="true">
          {personInitial(words, phone.client)}
        </span>
        <Owner client={phone.client} name={name} index={index} />
        <span className="phone-place">{place}</span>
      </div>
      <div className="phone-balance">
        <Balance phone={phone} name={name} />
        <Age toldAt={phone.toldAt} seconds={seconds} />
      </div>
      <div className="phone-result">
        {opening && asked && (
          <button
            type="button"
            className="button call only-wide"
            onClick={() => actions.proceed()}
            aria-label={words.phone.payLabel({ name, amount: ASHA_AMOUNT })}
          >
            {words.buttons.payAmount({ amount: ASHA_AMOUNT })}
          </button>
        )}
        {ticket && (
          <output
            className={`${opening ? 'ticket' : 'ticket-line'}${opening && asked ? ' only-phone' : ''}`}
          >
            <span className="ticket-stub">
              <Mark kind={ticket.mark} />
            </span>
            <span className="ticket-words">
              {phone.last?.why === undefined || opening ? (
                <b>{ticket.head}</b>
              ) : (
                <Unanswered head={ticket.head} operation={phone.last.id} />
              )}
              <span className="ticket-tail">{ticket.tail}</span>
            </span>
            {ticket.more !== null && (
              <span className="ticket-more">
                {' '}
                <span className="only-wide">{ticket.more.full}</span>
                <span className="only-phone">{ticket.more.short}</span>
              </span>
            )}
          </output>
        )}
        {!opening && <PhoneActs client={phone.client} index={index} name={name} />}
      </div>
      {!opening && <OurNotes phone={phone} />}
    </section>
  );
}

/** What went wrong with it, in a word; it opens the sentence that says why. */
function Unanswered({ head, operation }: { readonly head: string; readonly operation: number }) {
  const { verdict } = useWords();
  const actions = useActions();
  return (
    <button
      type="button"
      className="number"
      title={verdict.seeWhy}
      onClick={() => actions.openPanel('operations', [operation])}
    >
      <b>{head}</b>
    </button>
  );
}

/** Outside the frame: what we know and its owner cannot. */
function OurNotes({ phone }: { readonly phone: PhoneState }) {
  const words = useWords();
  const actions = useActions();
  const { screen } = useShell();
  const broken = Object.values(phone.session).some(({ verdict }) => verdict === 'violated');
  const { outOfDateBy } = phone;
  return (
    <>
      {outOfDateBy !== null && outOfDateBy >= WORTH_A_NOTE && (
        <span className={`our-note${broken ? ' only-wide' : ''}`}>
          <span className="only-wide">{words.phone.outOfDate({ behind: outOfDateBy })}</span>
          <span className="only-phone">{words.phone.outOfDateShort}</span>
        </span>
      )}
      {broken && (
        <button
          type="button"
          className="our-note our-note-broken"
          onClick={() => {
            screen.setState({ section: 'promises' });
            actions.openPanel('ladder');
          }}
        >
          {words.phone.broken}
        </button>
      )}
    </>
  );
}

/** Whose phone it is; where there are more phones than cards, a choice. */
function Owner(props: { readonly client: string; readonly name: string; readonly index: number }) {
  const words = useWords();
  const { screen } = useShell();
  const phones = useApp((state) => state.slice.phones);
  const shown = useScreen((state) => state);
  if (phones.length <= 2) return <b>{props.name}</b>;
  const others = shownPhones(shown, phones).map(({ client }) => client);
  const choose = (client: string) => {
    const [first = '', second = ''] = others;
    screen.setState({ cards: props.index === 0 ? [client, second] : [first, client] });
  };
  return (
    <span className="phone-owner">
      <b aria-hidden="true">{props.name}</b>
      <select
        aria-label={words.phone.whose}
        value={props.client}
        onChange={(event) => choose(event.target.value)}
      >
        {phones
          .filter(({ client }) => client === props.client || !others.includes(client))
          .map(({ client }) => (
            <option key={client} value={client}>
              {personName(words, client)}
            </option>
          ))}
      </select>
    </span>
  );
}

/** How old what the owner knows is. Nobody has to ask for the balance the run began with. */
function Age({ toldAt, seconds }: { readonly toldAt: number | null; readonly seconds: number }) {
  const { phone: says } = useWords();
  if (toldAt === null) return <span>{says.notAsked}</span>;
  if (toldAt > 0 && seconds < 1) return <span>{says.now}</span>;
  const age = { age: seconds * 1_000_000 };
  return (
    <span>
      <span className="only-wide">{toldAt === 0 ? says.fromStart : says.ago(age)}</span>
      <span className="only-phone">{toldAt === 0 ? says.fromStartShort : says.agoShort(age)}</span>
    </span>
  );
}

/** What the owner was last told; it opens the answer that told it. */
function Balance({ phone, name }: { readonly phone: PhoneState; readonly name: string }) {
  const words = useWords();
  const { app } = useShell();
  const { balance, shown } = phone;
  if (balance === null) return <b>—</b>;
  const told = shownText(words, shown, balance);
  return (
    <button
      type="button"
      className="number"
      // A longer amount is set smaller: the buttons beside it keep their place.
      style={{ '--letters': told.length } as CSSProperties}
      aria-label={words.phone.behindBalance({ name, balance })}
      onClick={() =>
        app.actions.openPanel('operations', behindBalance(phone, app.store.getState()))
      }
    >
      {shown ? (
        <>
          <span className="only-wide">{told}</span>
          <span className="only-phone">{signText(words, shown, balance)}</span>
        </>
      ) : (
        told
      )}
    </button>
  );
}

/** The answer the balance came from: the last one that told it; none for the opening balance. */
function behindBalance(phone: PhoneState, { scenario, slice }: State): readonly number[] {
  const told = slice.operations.findLast(
    (one) =>
      scenario.clients[one.client]?.id === phone.client &&
      one.outcome !== null &&
      one.finishedAt === phone.toldAt,
  );
  return told ? [told.id] : [];
}

interface Owned {
  readonly client: string;
  readonly name: string;
}

const loadOwnActs: Load<ComponentType<Owned>> = async () =>
  (await import('./own-acts.tsx')).OwnActs;

export function PhoneActs(props: Owned & { readonly index: number }) {
  const words = useWords();
  const actions = useActions();
  const { app, kept = 'rupees' } = useShell();
  const own = CHANGES[kept] === null;
  const OwnActs = useLate(own ? loadOwnActs : null);
  const looks = useApp(() => onlyLooks(app, props.client));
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
