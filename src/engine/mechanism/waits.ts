/** How long each place waits for an answer, before a partition and during it. */
import type { OperationRecord } from '../history/history.ts';
import type { Micros } from '../model.ts';
import { resultsOf } from '../reading/results.ts';
import type { ResultCounts } from '../reading/results.ts';
import { latencyOf, timeOf } from '../reading/select.ts';
import { cutOffAt, hostOf, isUnanswered, latestPartitionOf, regionOf, select } from './source.ts';
import type { MechanismSource } from './source.ts';
import { MAX_ROWS } from './types.ts';
import type { WaitsMechanism } from './types.ts';

export interface Wait {
  /** `never` if most requests got no answer. Null if none has ended. */
  readonly median: Micros | 'never' | null;
  readonly counts: ResultCounts;
}

export interface WaitsSnapshot {
  readonly view: 'waits';
  /** How long the clients wait before they give up, if that is the same for most requests. */
  readonly deadline: Micros | null;
  readonly periods: readonly {
    readonly kind: 'whole' | 'cut' | 'repaired';
    readonly rows: readonly (Wait & { readonly place: string; readonly isCutOff: boolean })[];
  }[];
}

/** An unanswered request counts as the longest wait, so that refusing cannot look quick. */
export function medianWait(requests: readonly OperationRecord[]): Wait['median'] {
  const ended = requests.filter(({ outcome }) => outcome !== null);
  const waits = ended.filter((one) => !isUnanswered(one)).map(latencyOf);
  if (ended.length === 0) return null;
  return waits.toSorted((a, b) => a - b)[Math.ceil(ended.length / 2) - 1] ?? 'never';
}

export function waitsOf(
  source: MechanismSource,
  { operation, ...filter }: WaitsMechanism,
): WaitsSnapshot {
  const { simulation } = source;
  const { scenario, now, cuts } = simulation;
  const { count } = resultsOf(simulation);
  const isCutOff = cutOffAt(simulation);
  const requests = select(source, filter);
  const regions = new Map(scenario.hosts.map(({ id }) => [id, regionOf(simulation, id)]));
  const placeOf = (one: OperationRecord) => regions.get(hostOf(simulation, one))!;
  const asking = new Set(requests.map(placeOf));
  const places = [...new Set(regions.values())].filter((one) => asking.has(one)).slice(0, MAX_ROWS);
  const partition = latestPartitionOf(simulation);
  // A cut that leaves a detour splits nothing, but may still change the waits.
  const cutAt =
    partition?.since ??
    (cuts.some((where) => where >= 0) ? timeOf('partition', simulation) : Infinity);
  const repairedAt = partition?.until ?? Infinity;
  const periodOf = (one: OperationRecord) => {
    if (one.invokedAt >= repairedAt) return 'repaired';
    // A request that the cut caught on its way is the cut's victim.
    return (isUnanswered(one) ? one.finishedAt : one.invokedAt) >= cutAt ? 'cut' : 'whole';
  };
  const begun = (['whole', 'cut', 'repaired'] as const).filter(
    (_, at) => [0, cutAt, repairedAt][at]! <= now,
  );
  const drawn = begun.filter(
    (kind) => kind === begun.at(-1) || requests.some((request) => periodOf(request) === kind),
  );
  const periods = drawn.slice(-2).map((kind) => ({
    kind,
    rows: places.map((place) => {
      const own = requests.filter(
        (request) => placeOf(request) === place && periodOf(request) === kind,
      );
      const timed = own.filter(
        ({ op }) => !operation || (op.f === 'read') === (operation === 'read'),
      );
      const last = own.at(-1);
      return {
        place,
        isCutOff: kind === 'cut' && !!last && isCutOff(hostOf(simulation, last), last.invokedAt),
        median: medianWait(timed),
        counts: count(own),
      };
    }),
  }));
  const deadlines = requests.map(({ client }) => scenario.clients[client]!.deadline);
  const deadline = [...new Set(deadlines)].find(
    (one) => 2 * deadlines.filter((other) => other === one).length > deadlines.length,
  );
  return { view: 'waits', deadline: deadline ?? null, periods };
}
