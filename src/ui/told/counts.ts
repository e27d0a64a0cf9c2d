/** What the two meters count: recounts of the operations, by the side of the network they were on. */
import type { OperationRecord } from '../../engine/index.ts';
import { askedSinceCut } from '../../store/run/meter-counts.ts';
import type { State } from '../../store/state/state.ts';
import type { Messages } from '../../words/en.ts';
import { placeName } from '../../words/names.ts';
import type { MarkKind } from '../base/icons/icons.tsx';
import { rivalsAmong } from './evidence.ts';
import { cityIn, hasTornCities, sideName } from './sides.ts';
import { askedHost, homeOf } from './where.ts';

export interface AnsweredRow {
  readonly id: string;
  readonly name: string;
  readonly answered: number;
  readonly closed: number;
  /** Looked for when first read. */
  readonly operations: readonly OperationRecord[];
}

/** The row that counts it. */
type RowFor = (asked: Pick<OperationRecord, 'place' | 'service' | 'replica'>) => string | undefined;
type Seen = Pick<State, 'scenario' | 'slice'>;

/** Operations asked since the last open cut (all of them when nothing is cut), without open ones. */
export function sinceCut({ slice }: Seen): readonly OperationRecord[] {
  const since = slice.cutSince ?? 0;
  const from = since > 0 ? slice.operations.findLastIndex((one) => one.invokedAt < since) + 1 : 0;
  return slice.operations.slice(from).filter(({ outcome }) => outcome !== null);
}

/**
 * One row a side of the network; with everything joined, and where sides may be parts of cities, one a place that
 * has or had clients.
 */
export function answeredRows(words: Messages, state: Seen): readonly AnsweredRow[] {
  const { scenario, slice } = state;
  const { groups } = slice;
  const asked = askedSinceCut(slice);
  const rowOf = (id: string, name: string, rowFor: RowFor): AnsweredRow => {
    const own = asked.filter((some) => rowFor(some) === id);
    let operations: readonly OperationRecord[] | undefined;
    return {
      id,
      name,
      answered: own.reduce((sum, { answered }) => sum + answered, 0),
      closed: own.reduce((sum, { closed }) => sum + closed, 0),
      get operations() {
        return (operations ??= sinceCut(state).filter((one) => rowFor(one) === id));
      },
    };
  };
  if (groups.length > 1 && !hasTornCities(scenario)) {
    const sideOf = new Map(groups.flatMap(({ name, hosts }) => hosts.map((host) => [host, name])));
    const side: RowFor = (one) => sideOf.get(askedHost(scenario, one));
    return groups.map(({ name }) => rowOf(name, sideName(words, scenario, [name]), side));
  }
  // By where people were when they asked: a city's customers use any of its copies.
  const cityOf = cityIn(scenario);
  const byPlace = scenario.sites.map(({ id }) => cityOf(id));
  const from: RowFor = ({ place }) => byPlace[place];
  const places = scenario.clients.map(({ id, site }) => {
    const { [id]: movedTo } = slice.faults.moved;
    return cityOf(scenario.hosts.find((host) => host.id === movedTo)?.site ?? site);
  });
  const cities = [...new Set([...places, ...asked.flatMap((some) => from(some) ?? [])])];
  return cities.map((city) => {
    const people = scenario.clients.filter(({ site }) => cityOf(site) === city);
    const [only] = people.length === 1 ? people : [];
    const alone = asked.every(
      (some) => from(some) !== city || scenario.clients[some.client ?? -1] === only,
    );
    return rowOf(city, only && alone ? homeOf(words, only) : placeName(words, city), from);
  });
}

/**
 * Distinct answers that contradict others. Of payments from one version all take part, as See why marks
 * them; elsewhere the one answer that no order explains.
 */
export function contradicting({ slice }: Pick<Seen, 'slice'>): readonly number[] {
  const { operations, violations } = slice;
  const rivals = rivalsAmong(operations, violations).map(({ id }) => id);
  const others = violations.filter(({ kind }) => kind !== 'fork').map(({ blame }) => blame);
  return others.length === 0 ? rivals : [...new Set([...rivals, ...others])];
}

export function markOf(one: OperationRecord): MarkKind {
  switch (one.outcome) {
    case null:
      return 'sent';
    case 'ok':
      return one.op.f === 'read' ? 'checked' : 'paid';
    case 'declined':
      return 'declined';
    case 'failed':
      return 'failed';
    case 'unknown':
      return 'pending';
  }
}
