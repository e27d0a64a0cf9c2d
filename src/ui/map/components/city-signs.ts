/**
 * Merges the signs (map labels) of a city's replicas into one sign. The merged sign shows a status
 * light per replica, and the value if the replicas agree.
 */
import type { SignModel } from '../render/map-model.ts';
import type { Messages } from '../../text/en.ts';
import { placeName, shortPlaceName } from '../../text/names.ts';

type Cities = Readonly<Record<string, readonly string[]>>;

/**
 * Replaces the signs (map labels) of each city's hosts with one merged sign. The merged sign takes
 * the position of the first host's sign.
 */
export function mergeCitySigns(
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
 * Returns the text of a merged sign: the replicas' common value, or "differ". The result may
 * include `widestValue`, a text that the sign must be wide enough for.
 */
function valueOf(
  { map }: Messages,
  replicas: readonly SignModel[],
): Pick<SignModel, 'value' | 'widestValue'> {
  const holding = replicas.filter(
    ({ value, refusalText, statusLight }) =>
      value !== map.noCopy && !refusalText && statusLight !== 'crashed',
  );
  const [first = replicas[0]!, ...others] = holding;
  const widest = first.widestValue === undefined ? {} : { widestValue: first.widestValue };
  // The sign shows a single value if all the replicas are alike. While a write is being replicated,
  // numbers differ briefly. So replicas with different numbers still count as alike if they are on
  // the same side of a partition, and are both stale or both fresh.
  const isNumber = (replica: SignModel): boolean =>
    replica.widestValue === undefined && /\d/.test(replica.value);
  const isAlike = (replica: SignModel): boolean =>
    replica.value === first.value ||
    ([replica, first].every(isNumber) &&
      replica.side === first.side &&
      replica.stale === first.stale);
  if (others.every(isAlike)) return { value: first.value, ...widest };
  const longest = holding
    .map((replica) => replica.widestValue ?? replica.value)
    .reduce((most, text) => (text.length > most.length ? text : most));
  return { value: map.differ, widestValue: longest };
}

/**
 * Returns the refusal text for a merged sign if all its working replicas refuse requests, and
 * otherwise undefined.
 */
function refusalOf(replicas: readonly SignModel[]): SignModel['refusalText'] {
  const working = replicas.filter(
    ({ statusLight }) => statusLight !== 'crashed' && statusLight !== 'paused',
  );
  return working.every(({ refusalText }) => refusalText) ? working[0]?.refusalText : undefined;
}

/**
 * Returns the text to show for each side of a partition that has replicas in this city. The list is
 * empty until the sides have been assigned colours.
 */
const sidesOf = (
  words: Messages,
  replicas: readonly SignModel[],
): NonNullable<SignModel['valuesBySide']> =>
  [...new Set(replicas.flatMap(({ side }) => side ?? []))].map((side) => {
    const here = replicas.filter((replica) => replica.side === side);
    return { side, text: refusalOf(here) ?? valueOf(words, here).value };
  });

function signOf(words: Messages, place: string, replicas: readonly SignModel[]): SignModel {
  const name = placeName(words, place);
  const lamps = new Set(replicas.map(({ statusLight }) => statusLight));
  const leaders = replicas.filter(({ isLeader }) => isLeader);
  const { leaderBadgeText, cannotConfirm } =
    leaders.find((leader) => !leader.cannotConfirm) ??
    leaders[0] ??
    replicas.find(({ isCandidate }) => isCandidate) ??
    {};
  const [lamp = 'running'] = lamps;
  // Choose which replicas' values the merged sign shows. Prefer replicas that store data over those
  // that coordinate a flow (a multi-stage payment). Among those, prefer replicas of the displayed
  // service.
  const storing = replicas.filter(({ isFlow }) => !isFlow);
  const candidates = storing.length > 0 ? storing : replicas;
  const own = candidates.filter(({ isOtherService }) => !isOtherService);
  const displayed = own.length > 0 ? own : candidates;
  const { value, note, isNegative, unreachableWarning } =
    displayed.find((replica) => replica.statusLight !== 'crashed') ?? displayed[0]!;
  const rankOf = ({ status }: SignModel): number => status?.priority ?? -Infinity;
  const { status, isRivalPrimary } = replicas.reduce((a, b) => (rankOf(b) > rankOf(a) ? b : a));
  const shown = own.length > 0 ? valueOf(words, own) : { value };
  const refusalText = refusalOf(replicas);
  const sides = sidesOf(words, own);
  const valuesBySide = sides.length === 2 && !note && !status ? sides : undefined;
  const texts = valuesBySide?.map(({ text }) => text) ?? [refusalText ?? shown.value];
  return {
    host: place,
    ...(refusalText && { refusalText }),
    ...(sides.length === 1 && { side: sides[0]!.side }),
    ...(valuesBySide && { valuesBySide, side: valuesBySide[1]!.side }),
    name,
    shortName: shortPlaceName(words, place),
    ...shown,
    ...(note !== undefined && { note }),
    ...(status && { status }),
    ...(isRivalPrimary && { isRivalPrimary }),
    ...(unreachableWarning && { unreachableWarning }),
    ...(isNegative && { isNegative }),
    statusLight: lamps.size === 1 ? lamp : 'running',
    isLeader: leaders.length > 0,
    ...(replicas.some(({ isCandidate }) => isCandidate) && { isCandidate: true }),
    ...(leaderBadgeText !== undefined && { leaderBadgeText }),
    ...(cannotConfirm && { cannotConfirm }),
    stale: replicas.some(({ stale }) => stale),
    ariaLabel: words.map.city({
      // For accessibility, the screen-reader label must start with the visible text.
      place: `${name}: ${[...texts, note, ...(status?.lines ?? [])].filter(Boolean).join(', ')}`,
      replicaCount: replicas.length,
      replicaValues: replicas.map(({ ariaLabel }) => ariaLabel).join('. '),
    }),
    dimmed: false,
    replicas,
  };
}
