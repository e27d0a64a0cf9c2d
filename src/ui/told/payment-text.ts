/** A payment between banks in words: what its phone can know, and what banks and switch have really done. */
import type { Followed, Hop, Micros, Scenario, Tally } from '../../engine/index.ts';
import { bankOf } from '../../engine/internal.ts';
import type { Messages } from '../../words/en.ts';
import type { PaymentMessages } from '../../words/load-payments.ts';
import { personName, placeName } from '../../words/names.ts';
import type { Paying } from '../../words/payments/en.ts';
import type { MarkKind } from '../base/icons/icons.tsx';

export interface Speech {
  readonly words: Messages;
  readonly says: PaymentMessages;
  readonly scenario: Scenario;
}

export function ownerOf({ words, scenario }: Omit<Speech, 'says'>, address: string): string {
  const phone = scenario.clients.find(({ key }) => key === address);
  return personName(words, phone?.id ?? address.slice(address.indexOf(':') + 1));
}

export const payingOf = (speech: Speech, { from, to, amount }: Followed): Paying => ({
  payer: ownerOf(speech, from),
  payee: ownerOf(speech, to),
  from: placeName(speech.words, bankOf(from)),
  to: placeName(speech.words, bankOf(to)),
  amount,
});

/** Rounded up to whole seconds: nothing is due in 0 s. */
const waitUntil = (at: Micros, now: Micros): Micros =>
  Math.max(1, Math.ceil((at - now) / 1_000_000)) * 1_000_000;

export interface Slip {
  readonly mark: MarkKind;
  readonly head: string;
  readonly tail: string;
  /** When its phone asks again. */
  readonly next?: string;
}

function pendingText(speech: Speech, payment: Followed): string {
  const { phone } = speech.says;
  const last = payment.learned?.last;
  if (!last) return phone.unknown;
  if (last.stage === null) return phone.unheardOf;
  if (last.stage === 'returning') return phone.comesBack;
  if (last.stage === 'settling') return phone.decided;
  return last.stage === 'taking' || last.stage === 'preparing'
    ? phone.unknown
    : phone.taken(payingOf(speech, payment));
}

/** What came of it after it was Pending, or that it still is. */
function lateSlip(speech: Speech, payment: Followed, now: Micros): Slip {
  const { words, says } = speech;
  const { told = null, last, nextAt = null } = payment.learned ?? {};
  if (told === null) {
    const next = nextAt === null ? '' : says.phone.next({ wait: waitUntil(nextAt, now) });
    return {
      mark: 'pending',
      head: words.outcome.pending,
      tail: pendingText(speech, payment),
      next,
    };
  }
  const took = last!.at - payment.invokedAt;
  if (told === 'ok') return { mark: 'paid', head: says.phone.paidAfter({ took }), tail: '' };
  if (last!.stage === 'returned' && told !== 'insufficient')
    return { mark: 'declined', head: says.phone.returnedAfter({ took }), tail: says.phone.isBack };
  const { notTaken, tooLittle, comesBack } = says.phone;
  const why = last!.stage === 'dropped' ? notTaken : comesBack;
  return { mark: 'declined', head: says.notPaid, tail: told === 'insufficient' ? tooLittle : why };
}

/** Only what the phone was told. */
export function slipOf(speech: Speech, payment: Followed, now: Micros): Slip {
  const { words, says } = speech;
  const { phone } = says;
  const { outcome, why } = payment;
  switch (outcome) {
    case null:
      return { mark: 'sent', head: phone.paying, tail: '' };
    case 'ok':
      return { mark: 'paid', head: words.outcome.paid, tail: '' };
    case 'declined': {
      const tail = why === 'insufficient' ? phone.tooLittle : phone.comesBack;
      return { mark: 'declined', head: says.notPaid, tail };
    }
    case 'failed': {
      const plain = why === 'size-limit' ? phone.full : phone.notTaken;
      const other = why === 'overload' ? phone.busy : plain;
      const tail = why === 'breaker-open' ? phone.turnedAway : other;
      return { mark: 'failed', head: words.outcome.failed, tail };
    }
    case 'unknown':
      return lateSlip(speech, payment, now);
  }
}

/** What the switch asks a bank for. */
export function askText({ map }: PaymentMessages, { act }: Hop, amount: number): string {
  if (act === 'take' || act === 'give') return map.asks[act]({ amount });
  return act === 'settle' || act === 'undo' ? map.asks[act] : map.asks.ready;
}

/** One of the three that a payment passes through; `mark` null: it has done nothing. */
export interface Station {
  readonly name: string;
  readonly text: string;
  readonly mark: MarkKind | null;
}

type Done = Omit<Station, 'name'>;

function payerDid({ way: says }: PaymentMessages, payment: Followed): Done {
  const { posted, way, from } = payment;
  if (!posted) return { text: says.unread, mark: null };
  if (posted.taken && posted.ready.includes(bankOf(from)))
    return { text: says.holds(payment), mark: 'pending' };
  if (posted.taken) return { text: says.took(payment), mark: 'checked' };
  // Under two phases a refusal is undone, too.
  return posted.returned && way[0]?.answer?.yes !== false
    ? { text: says.gaveBack(payment), mark: 'declined' }
    : { text: says.tookNothing, mark: null };
}

function payeeDid({ way: says }: PaymentMessages, payment: Followed): Done {
  const { posted, to } = payment;
  if (!posted) return { text: says.unread, mark: null };
  if (posted.given) return { text: says.gave(payment), mark: 'checked' };
  if (posted.cancelled) return { text: says.cancelled, mark: 'declined' };
  return posted.ready.includes(bankOf(to))
    ? { text: says.ready, mark: 'pending' }
    : { text: says.gaveNothing, mark: null };
}

function switchDid({ way: says }: PaymentMessages, payment: Followed, now: Micros): Done {
  const { stage, knownAt: since, againAt, way, outcome } = payment;
  // No copy that is up has applied what a leader did for it.
  if (stage === null && way.length > 0) return { text: says.unread, mark: null };
  if (stage === null)
    return { text: outcome === 'failed' ? says.turnedAway : says.unheard, mark: null };
  if (since !== null) {
    return stage === 'paid'
      ? { text: says.knowsPaid({ since }), mark: 'checked' }
      : { text: says.knowsUnpaid({ since }), mark: 'declined' };
  }
  if (stage === 'dropped') return { text: says.dropped, mark: 'declined' };
  return againAt !== null && way.some(({ silentAt }) => silentAt !== null)
    ? { text: says.again({ wait: waitUntil(againAt, now) }), mark: 'pending' }
    : { text: says.waits, mark: 'sent' };
}

/** The payer's bank, the switch and the payee's bank; without a payment, what each is there for. */
export function stationsOf(
  speech: Speech,
  payment: Followed | undefined,
  now: Micros,
): readonly Station[] {
  const { says } = speech;
  if (!payment) {
    const { idle, roles } = says.way;
    return [
      { name: roles.from, text: idle.from, mark: null },
      { name: says.switch, text: idle.switch, mark: null },
      { name: roles.to, text: idle.to, mark: null },
    ];
  }
  const { from, to } = payingOf(speech, payment);
  return [
    { name: from, ...payerDid(says, payment) },
    { name: says.switch, ...switchDid(says, payment, now) },
    { name: to, ...payeeDid(says, payment) },
  ];
}

/** Null: no bank was silent, or nobody else has paid since. */
export function bystandersText({ words, says }: Speech, { bystanders }: Tally): string | null {
  if (!bystanders || bystanders.asked === 0) return null;
  return says.board.bystanders({ ...bystanders, bank: placeName(words, bystanders.bank) });
}
