import { isServed } from '../engine/internal.ts';
import type { OperationRecord } from '../engine/internal.ts';
import type { State } from '../app/state/state.ts';
import type { Messages } from '../i18n/en.ts';
import { placeName } from '../i18n/names.ts';
import type { MarkKind } from '../kit/icons/icons.tsx';
import { rivalsAmong } from './evidence.ts';
import { cityIn, hasTornCities, sideTitle } from './sides.ts';
import { homeOf, sideOfSite } from './client-location.ts';

export interface AnsweredRow {
  readonly id: string;
  readonly name: string;
  readonly answered: number;
  readonly finishedCount: number;
  readonly operations: readonly OperationRecord[];
}

type RowFor = (asked: Pick<OperationRecord, 'place'>) => string | undefined;
type MeterState = Pick<State, 'scenario' | 'summary'>;

/** Returns the finished operations that were invoked since links were cut, or all finished ones if none is cut. */
export function sinceCut({ summary }: MeterState): readonly OperationRecord[] {
  const since = summary.cutSince ?? 0;
  const from =
    since > 0
      ? summary.operations.findLastIndex((operation) => operation.invokedAt < since) + 1
      : 0;
  return summary.operations.slice(from).filter(({ outcome }) => outcome !== null);
}

/**
 * Builds the table of answered requests, with one row per city. During a partition it has one row per side instead,
 * except in a multi-city scenario where hosts share a city.
 */
export function answeredRows(words: Messages, state: MeterState): readonly AnsweredRow[] {
  const { scenario, summary } = state;
  const { groups } = summary;
  const asked = sinceCut(state);
  const rowOf = (id: string, name: string, rowFor: RowFor): AnsweredRow => {
    const operations = asked.filter((one) => rowFor(one) === id);
    const answered = operations.filter(isServed).length;
    return { id, name, answered, finishedCount: operations.length, operations };
  };
  if (groups.length > 1 && !hasTornCities(scenario)) {
    const names = scenario.sites.map(({ id }) => sideOfSite(state, id)?.name);
    const side: RowFor = ({ place }) => names[place];
    return groups.map((group) => rowOf(group.name, sideTitle(words, scenario, group), side));
  }
  // One row per city: count each request under the city that its client was in when it was sent.
  const cityOf = cityIn(scenario);
  const byPlace = scenario.sites.map(({ id }) => cityOf(id));
  const from: RowFor = ({ place }) => byPlace[place];
  const places = scenario.clients.map(({ id, site }) => {
    const { [id]: movedTo } = summary.faults.moved;
    return cityOf(scenario.hosts.find((host) => host.id === movedTo)?.site ?? site);
  });
  const cities = [...new Set([...places, ...asked.flatMap((some) => from(some) ?? [])])];
  return cities.map((city) => {
    const people = scenario.clients.filter(({ site }) => cityOf(site) === city);
    const [only] = people.length === 1 ? people : [];
    const alone = asked.every(
      (some) => from(some) !== city || scenario.clients[some.client] === only,
    );
    return rowOf(city, only && alone ? homeOf(words, only) : placeName(words, city), from);
  });
}

/** Ids of the operations that the checker flagged, plus all other payments in the same double spend. */
export function violatingOperationIds({ summary }: Pick<MeterState, 'summary'>): readonly number[] {
  const { operations, violations } = summary;
  const rivals = rivalsAmong(operations, violations).map(({ id }) => id);
  const others = violations.filter(({ kind }) => kind !== 'fork').map(({ blame }) => blame);
  return others.length === 0 ? rivals : [...new Set([...rivals, ...others])];
}

export function operationMarkKind(operation: OperationRecord): MarkKind {
  switch (operation.outcome) {
    case null:
      return 'sent';
    case 'ok':
      return operation.op.f === 'read' ? 'checked' : 'paid';
    case 'declined':
      return 'declined';
    case 'failed':
      return 'failed';
    case 'unknown':
      return 'pending';
  }
}
