/** Signs of banks show an account, those of the switch what is unfinished; calls say what they ask for. */
import type { BankSeen, PaymentsSeen, Scenario } from '../../../engine/index.ts';
import { mainService } from '../../../store/run/groups.ts';
import type { FlightFrame } from '../../../store/state/app.ts';
import type { State } from '../../../store/state/state.ts';
import type { MapModel, SignModel } from '../../../view/map-model.ts';
import { count, rupees } from '../../../words/format.ts';
import { placeName } from '../../../words/names.ts';
import { citySigns } from '../../map/city-signs.ts';
import { askText, ownerOf } from '../../told/payment-text.ts';
import type { Speech } from '../../told/payment-text.ts';

type Slice = State['slice'];

/** By slot. */
const slotsIn = ({ services }: Scenario) =>
  Object.entries(services).flatMap(([service, { hosts }]) =>
    hosts.map((host) => ({ service, host })),
  );

/** One machine's; of a machine that is both, the switch's. `short`: there is no room for a second line. */
function signOf(speech: Speech, seen: PaymentsSeen, sign: SignModel, short: boolean): SignModel {
  const { words, says, scenario } = speech;
  const slots = slotsIn(scenario);
  const isSwitch = mainService(scenario).hosts.includes(sign.host);
  const bankAt = (service: string) => seen.banks.find((bank) => bank.service === service);
  const slot = slots.findIndex(
    ({ service, host }) => host === sign.host && isSwitch === (bankAt(service) === undefined),
  );
  if (slot < 0) return sign;
  const bank = bankAt(slots[slot]!.service);
  const number = seen.signs[slot] ?? null;
  const value = number === null ? '—' : (bank ? rupees : count)(number);
  const line = bank ? bankLine(speech, bank) : says.map.open;
  const { room: _, ...rest } = sign;
  const name = bank ? sign.name : placeName(words, sign.host);
  const next = { ...rest, name, value, stale: false, ...(!bank && { shortName: says.switch }) };
  const told = `${value}, ${line}`;
  // Whoever speaks to the page says what they see.
  const isShort = short && !bank;
  const place = isShort ? says.switch : name;
  const seenAs = words.map.sign({ ...next, place, value: told, leads: sign.leader });
  const label = isShort ? `${seenAs} (${name})` : seenAs;
  if (!short) return { ...next, label, age: line };
  return bank ? { ...next, label } : { ...next, label, value: `${value} ${line}`, room: ROOM };
}

/** A short sign of the switch keeps its size, whatever the count. */
const ROOM = '0'.repeat(7);

function bankLine(speech: Speech, { calls, account }: BankSeen): string {
  const { map } = speech.says;
  return calls > 0 ? map.calls({ n: calls }) : map.account({ name: ownerOf(speech, account) });
}

export function mapOf(speech: Speech, model: MapModel, slice: Slice, short: boolean): MapModel {
  const seen = slice.payments;
  if (!seen) return model;
  const signs = model.signs.map((sign) => {
    if (!sign.copies) return signOf(speech, seen, sign, short);
    const copies = sign.copies.map((copy) => signOf(speech, seen, copy, short));
    const [gathered] = citySigns(speech.words, copies, {
      [sign.host]: copies.map(({ host }) => host),
    });
    // A bank's copies stand in one room: one that lags by a millisecond is no news.
    const { value, age } = copies.find(({ lamp }) => lamp !== 'crashed') ?? copies[0]!;
    const { room: _, ...rest } = gathered!;
    const label = `${rest.name}: ${[value, age].filter(Boolean).join(', ')}. ${rest.label}`;
    return { ...rest, label, value, ...(age !== undefined && { age }) };
  });
  // Sides count the copies of the switch: where it is whole they have nothing to say.
  const { hosts } = mainService(speech.scenario);
  const parted = model.chips.filter((chip) => chip.hosts.some((host) => hosts.includes(host)));
  return { ...model, signs, chips: parted.length > 1 ? parted : [] };
}

export function labelOf(
  { says, scenario }: Speech,
  { serves, messageClass, from, to }: FlightFrame,
  { payments }: Slice,
): string | undefined {
  if (messageClass !== 'request') return undefined;
  const payment = Object.values(payments?.phones ?? {}).find(({ id }) => id === serves);
  const slots = slotsIn(scenario);
  const service = slots[to]?.service;
  const hop = payment?.way.findLast((one) => one.service === service);
  if (payment && hop) return askText(says, hop, payment.amount);
  // The slice may not tell of this call yet.
  if (from >= 0 && payments?.banks.some((bank) => bank.service === service)) return '…';
  return payment && payment.outcome !== null ? says.map.status : undefined;
}
