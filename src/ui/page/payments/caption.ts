/** The caption follows the payment of the phone that is shown; else it says which bank is out of reach. */
import type { Followed } from '../../../engine/index.ts';
import { anyBroken } from '../../../store/run/broken.ts';
import { mainService } from '../../../store/run/groups.ts';
import type { State } from '../../../store/state/state.ts';
import { placeName } from '../../../words/names.ts';
import { shownPhone } from '../../base/payments.ts';
import { payingOf } from '../../told/payment-text.ts';
import type { Speech } from '../../told/payment-text.ts';

type Slice = State['slice'];

/** Null: it is over, for its phone too. */
function stageText(speech: Speech, payment: Followed, isWhole: boolean): string | null {
  const { caption } = speech.says;
  const { stage, outcome, learned } = payment;
  if (stage === null) return outcome === null ? caption.sent(payingOf(speech, payment)) : null;
  if (stage === 'paid' || stage === 'returned' || stage === 'refused' || stage === 'dropped') {
    if (outcome === null) return caption.tells;
    return learned?.told === null ? caption.known : null;
  }
  const isUnheard = payment.way.some(({ answer, attempts }) => !answer && attempts > 1);
  if (isWhole && isUnheard) return caption.repaired;
  const text = caption[stage];
  return typeof text === 'string' ? text : text(payingOf(speech, payment));
}

/** Null: something else is broken, and the page says what. */
function networkText({ words, says, scenario }: Speech, slice: Slice): string | null {
  if (isWhole(slice)) return says.caption.idle;
  const { hosts: switches } = mainService(scenario);
  const { groups, faults } = slice;
  const banks = (slice.payments?.banks ?? []).map(({ service }) => ({
    bank: placeName(words, service),
    hosts: scenario.services[service]!.hosts,
  }));
  const side = groups.find(({ hosts }) => switches.every((host) => hosts.includes(host)));
  if (!side) {
    const decides = groups.some(({ copies, of }) => copies * 2 > of);
    return decides ? says.caption.parted : says.caption.noMajority;
  }
  const apart = banks.filter(({ hosts }) => !hosts.some((host) => side.hosts.includes(host)));
  if (apart.length > 0)
    return apart.length === 1 ? says.caption.cutOff(apart[0]!) : says.caption.severalCutOff;
  const isBlocked = (from: string, to: string): boolean =>
    faults.blocked.some((pair) => pair[0] === from && pair[1] === to);
  const unheard = banks.find(({ hosts }) =>
    hosts.every((host) => switches.every((to) => isBlocked(host, to) && !isBlocked(to, host))),
  );
  return unheard ? says.caption.unheard(unheard) : null;
}

/** No cable is cut, nobody is blocked, and no machine is down. */
const isWhole = (slice: Slice): boolean =>
  !anyBroken(slice) && slice.payments?.signs.includes(null) !== true;

export function captionOf(speech: Speech, slice: Slice, cards: readonly string[]): string | null {
  const payment = slice.payments?.phones[shownPhone(slice, cards)?.client ?? ''];
  return (payment && stageText(speech, payment, isWhole(slice))) ?? networkText(speech, slice);
}
