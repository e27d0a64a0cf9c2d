/** Signs of banks show an account, those of the switch what is unfinished; calls say what they ask for. */
import type { PaymentsSeen, Scenario } from '../../../engine/index.ts';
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

/** One machine's; of a machine that is both, the switch's. */
function signOf(speech: Speech, seen: PaymentsSeen, sign: SignModel): SignModel {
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
  const { room: _, ...rest } = sign;
  const own = bank
    ? {
        value: number === null ? '—' : rupees(number),
        age:
          bank.calls > 0
            ? says.map.calls({ n: bank.calls })
            : says.map.account({ name: ownerOf(speech, bank.account) }),
      }
    : {
        name: placeName(words, sign.host),
        shortName: says.switch,
        value: number === null ? '—' : count(number),
        age: says.map.open,
      };
  const next = { ...rest, ...own, stale: false };
  const value = `${own.value}, ${own.age}`;
  return {
    ...next,
    label: words.map.sign({ ...next, place: next.name, value, leads: sign.leader }),
  };
}

export function mapOf(speech: Speech, model: MapModel, slice: Slice): MapModel {
  const seen = slice.payments;
  if (!seen) return model;
  const signs = model.signs.map((sign) => {
    if (!sign.copies) return signOf(speech, seen, sign);
    const copies = sign.copies.map((copy) => signOf(speech, seen, copy));
    const [gathered] = citySigns(speech.words, copies, {
      [sign.host]: copies.map(({ host }) => host),
    });
    // A bank's copies stand in one room: one that lags by a millisecond is no news.
    const { value = '—', age = '' } = copies.find(({ lamp }) => lamp !== 'crashed') ?? {};
    const { room: _, ...rest } = gathered!;
    return { ...rest, value, age };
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
