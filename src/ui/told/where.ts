/** Where a phone is now: at home, or at the place it was moved to. */
import type { ClientSettings, OperationRecord } from '../../engine/index.ts';
import type { State } from '../../store/state/state.ts';
import type { Messages } from '../../words/en.ts';
import { homeName, placeName } from '../../words/names.ts';
import { livesAsDrawn } from './drawn-stage.ts';

/** Where somebody lives, by name: the opening's people have a home, whoever bears their names a place. */
export const homeOf = (words: Messages, client: ClientSettings): string =>
  livesAsDrawn(client) ? homeName(words, client.id, client.site) : placeName(words, client.site);

/** The host whose copy was asked: a phone may have been moved since, or before. */
export const askedHost = (
  { services }: State['scenario'],
  { service, replica }: Pick<OperationRecord, 'service' | 'replica'>,
): string => services[service]?.hosts[replica] ?? '';

interface Whereabouts {
  /** The host it was moved to; null = it is at home. */
  readonly movedTo: string | null;
  /** The place it is at, by name. */
  readonly place: string;
}

export function whereIs(
  words: Messages,
  { scenario, slice }: Pick<State, 'scenario' | 'slice'>,
  client: string,
): Whereabouts {
  const movedTo = slice.faults.moved[client] ?? null;
  const who = scenario.clients.find(({ id }) => id === client);
  const site = scenario.hosts.find(({ id }) => id === movedTo)?.site;
  if (site !== undefined) return { movedTo, place: placeName(words, site) };
  return { movedTo, place: who ? homeOf(words, who) : '' };
}

/**
 * The copy that a phone put down at a place on the map would ask: the place may be a host, a city
 * whose copies share a sign, or the phone's home where no copy stands. Null = no copy of its service.
 */
export function hostAt(
  { scenario }: Pick<State, 'scenario'>,
  client: string,
  place: string,
): string | null {
  const who = scenario.clients.find(({ id }) => id === client);
  if (!who) return null;
  const serving = scenario.services[who.service]?.hosts ?? [];
  if (serving.includes(place)) return place;
  if (place === who.site) return who.host;
  const inCity = serving.filter((id) => {
    const host = scenario.hosts.find((one) => one.id === id);
    const site = scenario.sites.find((one) => one.id === host?.site);
    return site !== undefined && (site.id === place || site.region === place);
  });
  return inCity.includes(who.host) ? who.host : (inCity[0] ?? null);
}
