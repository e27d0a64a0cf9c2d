/** One phone, and under it the way of its payment. The thick frame holds what its owner can know. */
import { useShallow } from 'zustand/shallow';
import type { Followed } from '../../../engine/index.ts';
import { personInitial, personName, placeName } from '../../../words/names.ts';
import { useApp, useShell, useWords } from '../../base/context.ts';
import { Mark } from '../../base/icons/icons.tsx';
import { useFollowed, usePayments, useShownPhone, useSpeech } from '../../base/payments.ts';
import { bystandersText, payingOf, slipOf, stationsOf } from '../../told/payment-text.ts';
import type { Speech } from '../../told/payment-text.ts';
import { whereIs } from '../../told/where.ts';
import { PayActs } from './acts.tsx';

/** In quarters of a second, so that a running clock does not render every frame. */
const useNow = (): number => useApp(({ playhead }) => playhead - (playhead % 250_000));

export function PayingPhone() {
  const speech = useSpeech();
  const client = useShownPhone();
  const payment = useFollowed();
  const place = useApp((state) => client && speech && whereIs(speech.words, state, client).place);
  if (!speech || client === undefined) return null;
  const name = personName(speech.words, client);
  return (
    <div className="phones paying">
      <section
        className="phone"
        data-client={client}
        aria-label={speech.words.phone.of({ name, place: place ?? '' })}
      >
        <Owner client={client} />
        <PayActs key={client} client={client} />
        <Slip speech={speech} payment={payment} />
        <Breaker speech={speech} />
      </section>
      <Way speech={speech} payment={payment} />
    </div>
  );
}

export function Owner({ client }: { readonly client: string }) {
  const words = useWords();
  const { screen } = useShell();
  const clients = useApp(useShallow(({ slice }) => slice.phones.map((phone) => phone.client)));
  const shape = clients.indexOf(client) % 2 === 1 ? 'square' : 'disc';
  return (
    <div className="paying-who">
      <span className={`badge badge-${shape}`} aria-hidden="true">
        {personInitial(words, client)}
      </span>
      <select
        aria-label={words.phone.whose}
        value={client}
        onChange={({ target }) => screen.setState({ cards: [target.value, client] })}
      >
        {clients.map((each) => (
          <option key={each} value={each}>
            {personName(words, each)}
          </option>
        ))}
      </select>
    </div>
  );
}

interface Shown {
  readonly speech: Speech;
  readonly payment: Followed | undefined;
}

export function Slip({ speech, payment }: Shown) {
  const now = useNow();
  const { phone: says } = speech.says;
  if (!payment) return <p className="paying-slip second">{says.idle}</p>;
  const { mark, head, tail, next } = slipOf(speech, payment, now);
  return (
    <p className="paying-slip">
      <Mark kind={mark} />
      <span>
        <output>
          <b>{head}</b> · {says.what(payingOf(speech, payment))}
          {mark === 'pending' && <b> · {says.notAgain}</b>}
          {tail !== '' && <span className="paying-tail"> {tail}</span>}
        </output>{' '}
        {/* It ticks: outside of what is read aloud. */}
        {next} {payment.earlier > 0 && says.earlier({ n: payment.earlier })}
      </span>
    </p>
  );
}

/** Of the banks' circuit breakers the one that lets least through. */
export function Breaker({ speech }: { readonly speech: Speech }) {
  // Of several alike, that of the bank with most unanswered calls.
  const banks = usePayments()?.banks.toSorted((a, b) => b.calls - a.calls) ?? [];
  const [worst] = (['open', 'half-open', 'closed'] as const).flatMap((state) =>
    banks.filter(({ breaker }) => breaker === state),
  );
  return (
    worst?.breaker && (
      <span className="our-note" data-breaker={worst.breaker}>
        {speech.says.breaker.note[worst.breaker]({ bank: placeName(speech.words, worst.service) })}
      </span>
    )
  );
}

function Way({ speech, payment }: Shown) {
  const now = useNow();
  const seen = usePayments();
  // Among a crowd, and without a payment of its own to follow: how those fare who need nothing of the silent bank.
  const others = payment || !seen ? null : bystandersText(speech, seen.tally);
  return (
    <section className="way" aria-label={speech.says.way.title}>
      <span className="way-title" aria-hidden="true">
        {speech.says.way.title}
      </span>
      {others && <p className="way-others">{others}</p>}
      <ol hidden={others !== null}>
        {stationsOf(speech, payment, now).map(({ name, text, mark }, index) => (
          <li key={index}>
            <span className="way-mark">{mark && <Mark kind={mark} />}</span>
            <b>{name}</b> <span>{text}</span>
          </li>
        ))}
      </ol>
    </section>
  );
}
