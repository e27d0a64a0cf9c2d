import { isSent } from '../measure/outcomes/judge.ts';
import type { AnyRequest } from '../measure/outcomes/judge.ts';
import { isOfWaiting, RequestSelection } from '../measure/outcomes/select.ts';
import { WHOLE_RUN } from '../measure/outcomes/types.ts';
import type { JudgedRequest, OutcomeWindow, RequestFilter } from '../measure/outcomes/types.ts';
import type { Micros, OperationId } from '../model.ts';
import { counterAt } from './outcomes.ts';
import type { OutcomeCounter, OutcomeScope } from './outcomes.ts';
import type { Simulation } from '../simulation/simulation.ts';

export interface RequestQuery extends RequestFilter {
  /** Lists these operations, whatever the filter says. */
  readonly ids?: readonly OperationId[];
  /** The position of the first request to describe. By default, and at most, that of the last `limit`. */
  readonly from?: number;
  readonly limit?: number;
  /** Also lists the requests that still wait, which no figure but `waiting` counts. */
  readonly withWaiting?: boolean;
}

export interface ListedRequest extends JudgedRequest {
  readonly service: string;
  /** The id of the client's side in the window's latest partition. */
  readonly sideId: number | undefined;
  /** Of a stale read: how many writes it missed (`k`), and for how long it had been out of date (`t`). */
  readonly staleness: { readonly k: number; readonly t: Micros } | undefined;
}

export interface RequestList {
  readonly window: OutcomeWindow;
  readonly total: number;
  /** The position of the first of `requests`, which are in the order in which they were due. */
  readonly offset: number;
  readonly requests: readonly ListedRequest[];
  /** The position of the user's own latest request, or -1. */
  readonly latestManualIndex: number;
}

/** The latest selection of each run, so that scrolling and playing do not read the whole history again. */
const selections = new WeakMap<
  OutcomeCounter,
  { name: string; selection: RequestSelection; waiting: RequestSelection }
>();

/** Lists a stretch of the requests behind one figure of `countOutcomes`. */
export function listRequests(
  simulation: Simulation,
  query: RequestQuery,
  scope: OutcomeScope = {},
): RequestList {
  const { figure, side, place, client, wholeRun, ids, from = Infinity, limit = Infinity } = query;
  const counter = counterAt(simulation, scope.keySubset);
  const { judge, includesRequest, faults } = counter;
  const { history, measurer } = judge.source;
  const window = wholeRun ? WHOLE_RUN : counter.window(scope);
  const partition = faults.latestPartition(window, simulation.now);
  const sideOf = (one: AnyRequest) => partition?.sideOf(one.place);
  const matches = (one: AnyRequest): boolean =>
    includesRequest(one) &&
    (place === undefined || one.place === place) &&
    (client === undefined || one.client === client) &&
    (side === undefined || sideOf(one) === side);
  const name = JSON.stringify([figure, side, place, client, window, partition?.sides]);
  if (selections.get(counter)?.name !== name)
    selections.set(counter, {
      name,
      selection: new RequestSelection(judge, window, figure, matches),
      waiting: new RequestSelection(judge, window, 'waiting', matches),
    });
  const counted: readonly AnyRequest[] =
    ids?.flatMap((id) => history.operation(id) ?? []) ?? selections.get(counter)!.selection.read();
  const open = query.withWaiting ? selections.get(counter)!.waiting.read() : [];
  const byTime = (a: AnyRequest, b: AnyRequest) => judge.dueAt(a) - judge.dueAt(b);
  const found = open.length > 0 ? counted.concat(open).sort(byTime) : counted;
  const waiting = new Set(isOfWaiting(figure) ? found : open);
  const first = Math.max(0, Math.min(from, found.length - limit));
  return {
    window,
    total: found.length,
    offset: first,
    requests: found.slice(first, first + limit).map((one) => ({
      ...judge.describe(one, isSent(one) ? one.outcome === null : waiting.has(one)),
      service: one.service,
      sideId: sideOf(one),
      staleness: isSent(one) ? measurer.staleness(one.id) : undefined,
    })),
    latestManualIndex: history.hasManualOperations
      ? found.findLastIndex((one) => isSent(one) && one.byHand)
      : -1,
  };
}
