/**
 * Merges the map labels of a city's replicas into one. It shows a status light per replica, and the value if the
 * replicas agree.
 */
import type { SignModel } from '../render/map-model.ts';
import type { Messages } from '../../i18n/en.ts';
import { placeName, shortPlaceName } from '../../i18n/names.ts';

type Cities = Readonly<Record<string, readonly string[]>>;

/** Replaces each city's per-host labels with one merged label, at the position of its first host. */
export function citySigns(
  words: Messages,
  signs: readonly SignModel[],
  cities: Cities,
): readonly SignModel[] {
  const places = Object.entries(cities);
  const cityOf = (host: string) => places.find(([, hosts]) => hosts.includes(host));
  return signs.flatMap((sign) => {
    const city = cityOf(sign.host);
    if (!city) return [sign];
    const [place, hosts] = city;
    if (hosts[0] !== sign.host) return [];
    return [
      signOf(
        words,
        place,
        signs.filter(({ host }) => hosts.includes(host)),
      ),
    ];
  });
}

/**
 * Returns the text of a label shared by replicas: their common value, or "differ". `room` is the text that sets the
 * label's width.
 */
function valueOf(
  { map }: Messages,
  copies: readonly SignModel[],
): Pick<SignModel, 'value' | 'room'> {
  const holding = copies.filter(({ value, refusal }) => value !== map.noCopy && !refusal);
  const [first = copies[0]!, ...others] = holding;
  const room = first.room === undefined ? {} : { room: first.room };
  // Replicas on one side that are equally stale or fresh hold different numbers only while a write is on its way.
  const isNumber = (one: SignModel): boolean => one.room === undefined && /\d/.test(one.value);
  const isAlike = (one: SignModel): boolean =>
    one.value === first.value ||
    ([one, first].every(isNumber) && one.side === first.side && one.stale === first.stale);
  if (others.every(isAlike)) return { value: first.value, ...room };
  const longest = holding
    .map((replica) => replica.room ?? replica.value)
    .reduce((most, text) => (text.length > most.length ? text : most));
  return { value: map.differ, room: longest };
}

/** The refusal of replicas that share a label, if all the working ones refuse. */
function refusalOf(replicas: readonly SignModel[]): SignModel['refusal'] {
  const working = replicas.filter(({ lamp }) => lamp !== 'crashed' && lamp !== 'paused');
  return working.every(({ refusal }) => refusal) ? working[0]?.refusal : undefined;
}

/** What a city's replicas show on each side of a partition. Empty unless the sides have their colours. */
const sidesOf = (words: Messages, copies: readonly SignModel[]): NonNullable<SignModel['halves']> =>
  [...new Set(copies.flatMap(({ side }) => side ?? []))].map((side) => {
    const here = copies.filter((one) => one.side === side);
    return { side, text: refusalOf(here) ?? valueOf(words, here).value };
  });

function signOf(words: Messages, place: string, copies: readonly SignModel[]): SignModel {
  const name = placeName(words, place);
  const lamps = new Set(copies.map(({ lamp }) => lamp));
  const leads = (
    copies.find(({ leader }) => leader) ?? copies.find(({ isCandidate }) => isCandidate)
  )?.leads;
  const [lamp = 'running'] = lamps;
  // Choose which replica's value the shared label shows. Prefer replicas that store data (not payment coordinators) and
  // that belong to the displayed service.
  const storing = copies.filter(({ isFlow }) => !isFlow);
  const candidates = storing.length > 0 ? storing : copies;
  const own = candidates.filter(({ isOtherService }) => !isOtherService);
  const speaking = own.length > 0 ? own : candidates;
  const { value, note, isNegative, cutOff } =
    speaking.find((replica) => replica.lamp !== 'crashed') ?? speaking[0]!;
  const rankOf = ({ status }: SignModel): number => status?.rank ?? -Infinity;
  const { status, isRival } = copies.reduce((a, b) => (rankOf(b) > rankOf(a) ? b : a));
  const shown = own.length > 0 ? valueOf(words, own) : { value };
  const refusal = refusalOf(copies);
  const sides = sidesOf(words, own);
  const halves = sides.length === 2 && !note && !status ? sides : undefined;
  const texts = halves?.map(({ text }) => text) ?? [refusal ?? shown.value];
  return {
    host: place,
    ...(refusal && { refusal }),
    ...(sides.length === 1 && { side: sides[0]!.side }),
    ...(halves && { halves, side: halves[1]!.side }),
    name,
    shortName: shortPlaceName(words, place),
    ...shown,
    ...(note !== undefined && { note }),
    ...(status && { status }),
    ...(isRival && { isRival }),
    ...(cutOff && { cutOff }),
    ...(isNegative && { isNegative }),
    lamp: lamps.size === 1 ? lamp : 'running',
    leader: copies.some(({ leader }) => leader),
    ...(copies.some(({ isCandidate }) => isCandidate) && { isCandidate: true }),
    ...(leads !== undefined && { leads }),
    ...(copies[0]?.tagRoom !== undefined && { tagRoom: copies[0].tagRoom }),
    stale: copies.some(({ stale }) => stale),
    label: words.map.city({
      // For accessibility, the screen-reader label must start with the visible text.
      place: `${name}: ${[...texts, note, ...(status?.lines ?? [])].filter(Boolean).join(', ')}`,
      copies: copies.length,
      tellings: copies.map(({ label: description }) => description).join('. '),
    }),
    dimmed: false,
    copies,
  };
}
