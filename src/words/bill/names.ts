/** The five cities, their cables and their people on the built-in stage. */
import type { Messages } from '../en.ts';
import type { Partly } from '../kept/page/partly.ts';

type Table = Readonly<Record<string, string>>;

const CABLES = [
  ['mumbai', 'hyderabad'],
  ['delhi', 'hyderabad'],
  ['hyderabad', 'bengaluru'],
  ['hyderabad', 'chennai'],
  ['bengaluru', 'chennai'],
] as const;

/** Kabir and Divya are a client for each way to pay, and have one name. */
const underEachId = (names: Table): Table =>
  Object.fromEntries(
    ['kabir', 'divya'].flatMap((id) => ['card', 'neft'].map((way) => [`${id}-${way}`, names[id]!])),
  );

export function namesBy(known: Messages): Partly<Messages> {
  const { places } = known;
  const { hyderabad, chennai, bengaluru } = places;
  const groups: Table = { hyderabad, chennai, bengaluru };
  const cuts: Table = {
    'mumbai-alone': known.places.mumbai,
    'all-apart': known.cuts['each-alone'],
  };
  const fibres: Table = Object.fromEntries(
    CABLES.map(([a, b]) => [`${a}-${b}`, `${places[a]}-${places[b]}`]),
  );
  return {
    people: underEachId(known.people),
    initials: underEachId(known.initials),
    fibres,
    cuts,
    groups,
    inGroup: groups,
  };
}
