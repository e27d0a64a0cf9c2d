/** What Tunable's captions claim about the sides of a partition. */
import { en } from '../../../../src/ui/text/en.ts';
import { placeName } from '../../../../src/ui/text/names.ts';
import type { Claim } from './claims.ts';
import { all, none } from './truth.ts';
import type { Truth } from './truth.ts';

/** The sides that `name` can mean: by a compass direction, by a city, or by a place. */
export function sidesCalled({ simulation: { scenario } }: Truth, sides: string[][], name: string) {
  const siteOf = (host: string) =>
    scenario.sites.find(({ id }) => id === scenario.hosts.find((one) => one.id === host)!.site)!;
  const mean = (side: string[], axis: 'lat' | 'lon') =>
    side.reduce((sum, host) => sum + siteOf(host)[axis], 0) / side.length;
  const compass = {
    'the north': (side: string[]) => mean(side, 'lat'),
    'the south': (side: string[]) => -mean(side, 'lat'),
    'the east': (side: string[]) => mean(side, 'lon'),
    'the west': (side: string[]) => -mean(side, 'lon'),
  }[name.toLowerCase()];
  if (compass) return sides.toSorted((a, b) => compass(b) - compass(a)).slice(0, 1);
  if (name === 'Mumbai' && scenario.sites.some(({ id }) => id === 'vashi'))
    return sides.filter((side) => side.every((host) => siteOf(host).id !== 'vashi'));
  if (/^one rack$/i.test(name)) return sides.filter((side) => side.length === 1);
  if (name === 'the other racks') return sides.filter((side) => side.length > 1);
  const place = name.replace('Navi Mumbai', 'Vashi').replace(/ \(\d\/\d\)$/, '');
  const namesOf = (host: string) =>
    [host, siteOf(host).id, siteOf(host).region ?? ''].map((id) => placeName(en, id));
  return sides.filter((side) => side.every((host) => namesOf(host).includes(place)));
}

export function sideClaims(truth: Truth): Claim[] {
  const { sides, need, arrived, settled } = truth;
  const read = need['read']!;
  const write = need['write']!;
  const called = (name: string) => sidesCalled(truth, sides, name);
  const at = (side: string[], isRead: boolean) =>
    arrived.filter((one) => side.includes(one.host) && one.isRead === isRead);
  const reads = (side: string[]) => side.length >= read && all(at(side, true));
  const cannotPay = (side: string[]) =>
    side.length < Math.max(read, write) && none(at(side, false));
  const pays = (side: string[]) => reads(side) && side.length >= write && all(at(side, false));
  const isSilent = (side: string[]) =>
    side.length < read && none(at(side, true)) && cannotPay(side);
  const only = (name: string, holds: (side: string[]) => boolean) =>
    called(name).some((own) => holds(own) && sides.every((side) => side === own || isSilent(side)));
  const short = (why: string, holds: (side: string[]) => boolean): Claim => [
    `(.+) has (\\d(?:(?:, | or )\\d)*) replicas?, ${why}`,
    (name, sizes, r, w = String(write)) =>
      `${r} ${w}` === `${read} ${write}` &&
      sizes
        .split(/, | or /)
        .every((size) =>
          (name === 'a side' ? sides : called(name)).some(
            (side) => side.length === Number(size) && holds(side),
          ),
        ),
  ];
  const [R, W] = ['R', 'W'].map((letter) => `\\(${letter}\\s(\\d)\\)`);
  return [
    ['Every side reads and pays', () => sides.every(pays) && all(settled)],
    [
      `every side has enough replicas to read ${R} and to write ${W}`,
      (r, w) => `${r} ${w}` === `${read} ${write}` && sides.every(pays),
    ],
    [
      '(.+) cannot read, so cannot pay',
      (name) => called(name).some((side) => isSilent(side) && side.length >= write),
    ],
    ['Only (.+) reads and pays', (name) => only(name, pays)],
    [
      'Only (.+) reads; nobody pays',
      (name) => only(name, (side) => reads(side) && cannotPay(side)),
    ],
    [
      '(.+) reads, but cannot pay',
      (name) => called(name).some((side) => reads(side) && cannotPay(side)),
    ],
    short(
      `enough to read ${R} but too few to write ${W}`,
      (side) => reads(side) && cannotPay(side),
    ),
    short(`too few to read ${R}, and a payment reads first`, isSilent),
    short(`too few to read ${R} or to write ${W}`, (side) => isSilent(side) && side.length < write),
  ];
}
