import { en } from '../../../../src/ui/text/en.ts';
import { placeName } from '../../../../src/ui/text/names.ts';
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
