/**
 * A search that merges no two states and skips no step: it tries every order of a board's actions on the simulator. It
 * shares only the board's own `performStep` with the reduced search.
 */
import { boardFromRun, boardRequests } from '../../../src/whiteboard/model.ts';
import type { Simulation } from '../../../src/engine/internal.ts';
import type { BoardAction, BoardSearchInput } from '../../../src/whiteboard/model.ts';
import { performStep } from '../../../src/whiteboard/model/actions.ts';
import type { BoardSimulation } from '../../../src/whiteboard/model/actions.ts';
import { startSimulation } from '../../../src/whiteboard/model/board.ts';
import { waitingMessages } from '../../../src/whiteboard/model/messages.ts';
import { runningTimers } from '../../../src/whiteboard/model/timers.ts';

/** Each request with its result, and the requests that had ended when it began. */
export const historyText = ({ history }: Simulation): string =>
  history
    .map(({ id, outcome, seen, data, invokedIndex }) => {
      const after = history.filter((one) => one.outcome && one.finishedIndex < invokedIndex);
      return JSON.stringify([
        id,
        outcome,
        seen,
        data,
        after.map((one) => one.id).sort((a, b) => a - b),
      ]);
    })
    .sort()
    .join();

function actionsAfter(
  search: Required<Pick<BoardSearchInput, 'requests' | 'allows'>>,
  { simulation }: BoardSimulation,
  done: readonly BoardAction[],
): BoardAction[] {
  const { requests, allows } = search;
  const { clients, hosts } = simulation.scenario;
  const has = (...kinds: readonly BoardAction['kind'][]) =>
    done.some(({ kind }) => kinds.includes(kind));
  const mayLose = allows.loss && !has('drop', 'lose-answer');
  const mayTimeOut = allows.timeout && !has('timeout', 'give-up');
  const lost = done.flatMap((one) =>
    one.kind === 'drop'
      ? (one.message.serves?.client ?? [])
      : one.kind === 'lose-answer'
        ? one.client
        : [],
  );
  const when = (condition: unknown, ...actions: BoardAction[]) => (condition ? actions : []);
  return [
    ...clients.flatMap(({ id: client }, at) => {
      const own = requests.filter((request) => request.client === client);
      const made = simulation.operations.ofClient(at);
      return [
        ...own.slice(made.length, made.length + 1),
        ...when(mayTimeOut, { kind: 'give-up', client }),
        ...when(mayLose && made.filter(({ outcome }) => outcome).length < own.length, {
          kind: 'lose-answer',
          client,
        }),
        ...when(lost.includes(client) && !has('resend'), { kind: 'resend', client }),
      ];
    }),
    ...hosts.flatMap(({ id: host }) => [
      ...when(
        mayTimeOut,
        ...runningTimers(simulation, host).map(({ name }) => ({
          kind: 'timeout' as const,
          host,
          ...name,
        })),
      ),
      ...when(allows.crash, { kind: has('crash') ? 'restart' : 'crash', host }),
      ...when(has('crash') && !has('promote'), { kind: 'promote', host }),
    ]),
    ...waitingMessages(simulation).flatMap(({ name: message }): BoardAction[] => [
      { kind: 'deliver', message },
      { kind: 'deliver', message, holdsReply: true },
      ...when(mayLose, { kind: 'drop', message }),
    ]),
  ];
}

/** Yields the stage after every story of 1 to `steps` steps, depth first. The board's own steps must only set clocks. */
export function* plainSearch(
  search: BoardSearchInput,
  steps: number,
  measured = false,
): Generator<BoardSimulation> {
  const { board } = boardFromRun(search.run)!;
  const { requests = boardRequests(board), allows = {} } = search;
  const start = {
    settings: board.settings,
    simulation: startSimulation(search.run, { measured, chronicle: false }),
  };
  for (const { action } of board.steps) performStep(start, action);
  function* from(stage: BoardSimulation, done: readonly BoardAction[]): Generator<BoardSimulation> {
    if (done.length === steps) return;
    for (const action of actionsAfter({ requests, allows }, stage, done)) {
      const next = { ...stage, simulation: stage.simulation.clone() };
      const step = performStep(next, action);
      // Holding a reply where there is none is the same step as delivering.
      if (!step || ('holdsReply' in action && !('holdsReply' in step.action))) continue;
      yield next;
      yield* from(next, [...done, action]);
    }
  }
  yield* from(start, []);
}
