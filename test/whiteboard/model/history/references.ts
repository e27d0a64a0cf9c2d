/** Slower ways to decide whether a system can answer like a history, and a check of a run that is said to. */
import { expect } from 'vitest';
import { textbookKeysOf, precedes, operationValueOf } from '../../../../src/tools/model.ts';
import type { TextbookHistory } from '../../../../src/tools/model.ts';
import { decodeLink } from '../../../../src/formats/link/link.ts';
import { linkFragmentForRun } from '../../../../src/formats/link/link-to.ts';
import {
  boardFromRun,
  emptyBoard,
  replayActions,
  withLabels,
} from '../../../../src/whiteboard/model.ts';
import type {
  BoardAction,
  ReplicationSystem,
  HistorySearchResult,
  TargetHistory,
} from '../../../../src/whiteboard/model.ts';
import { performStep } from '../../../../src/whiteboard/model/actions.ts';
import type { BoardSimulation } from '../../../../src/whiteboard/model/actions.ts';
import { startSimulation } from '../../../../src/whiteboard/model/board.ts';
import { TargetProgressTracker } from '../../../../src/whiteboard/model/history/progress.ts';
import { hasCompletedTarget } from '../../../../src/whiteboard/model/history/space.ts';
import { SYSTEM_TRAITS } from '../../../../src/whiteboard/model/history/systems.ts';
import { mayBegin, toRequestAction } from '../../../../src/whiteboard/model/history/target.ts';
import { labelsOfRun } from '../../../../src/whiteboard/model/labels.ts';
import { waitingMessages } from '../../../../src/whiteboard/model/messages.ts';
import { breadthFirstSearch } from '../../../../src/whiteboard/model/search/breadth-first.ts';
import { StateSpace } from '../../../../src/whiteboard/model/search/space.ts';
import type { SearchState } from '../../../../src/whiteboard/model/search/space.ts';
import { MODE_TRAITS, replicaIdsOf } from '../../../../src/whiteboard/model/settings.ts';
import { fitted } from './histories.ts';

/** Opens the run from its link, and compares what the board shows, in its labels' words, with what was typed. */
export function expectReplay(history: TextbookHistory, answer: HistorySearchResult): void {
  if (answer.kind !== 'yes') throw new Error(`the answer is ${answer.kind}`);
  const played = replayActions(emptyBoard(answer.settings), answer.actions);
  const run = withLabels(played.board.run, fitted(history).labels);
  const link = decodeLink(linkFragmentForRun({ run, until: played.board.simulation.now })!);
  if (!link.ok) throw new Error('the link cannot be read');
  const { board, skipped } = boardFromRun(link.value.run)!;
  expect(played.skipped + skipped).toBe(0);
  const { names = {}, values = {} } = labelsOfRun(link.value.run);
  const { history: records, scenario } = board.simulation;
  const operations = history.operations.map((operation, index) =>
    index === answer.openWrite ? { ...operation, isOpen: true } : operation,
  );
  const recordOf = new Map(
    operations.map((operation) => {
      const own = operations.filter(({ process }) => process === operation.process);
      const shown = records.filter(
        ({ client }) => names[scenario.clients[client]!.id] === operation.process,
      );
      return [operation, shown[own.indexOf(operation)]!];
    }),
  );
  expect(records).toHaveLength(operations.length);
  expect(Object.keys(values)).toHaveLength(textbookKeysOf(history).length);
  for (const [operation, { op, outcome, seen, invokedAt }] of recordOf) {
    const number = op.f === 'write' ? op.data : seen!.data;
    expect([op.f, names[op.key], values[op.key]![number!], outcome]).toEqual([
      operation.kind,
      operation.key,
      operationValueOf(history, operation) ?? 'NIL',
      operation.isOpen ? null : 'ok',
    ]);
    for (const [earlier, { finishedAt }] of recordOf)
      if (precedes(history, earlier, operation)) expect(finishedAt).toBeLessThan(invokedAt);
  }
}

const boardFor = (target: TargetHistory, system: ReplicationSystem) =>
  emptyBoard({ ...SYSTEM_TRAITS[system].settings, clients: target.length });

interface PlainOptions {
  readonly holdsReplies?: boolean;
  readonly isSticky?: boolean;
  /** The steps with which every run starts. */
  readonly first?: readonly BoardAction[];
}

/** Tries every order of requests and deliveries on the simulator itself. It merges no states and skips no message. */
export function plainlyPossible(
  target: TargetHistory,
  system: ReplicationSystem,
  options: PlainOptions = {},
): boolean {
  const { holdsReplies = true, isSticky = false, first = [] } = options;
  const { run, settings } = boardFor(target, system);
  const replicas = MODE_TRAITS[settings.mode].clientsCoordinate
    ? [undefined]
    : replicaIdsOf(settings);
  function from(
    { simulation }: BoardSimulation,
    homes: Readonly<Record<string, string | undefined>>,
  ): boolean {
    const made = target.map((_, client) => simulation.operations.ofClient(client));
    const isWrong = made.some((own, client) =>
      own.some(
        ({ op, outcome, seen }, at) =>
          outcome && op.f === 'read' && seen?.data !== target[client]![at]!.value,
      ),
    );
    if (isWrong) return false;
    const ended = made.map((own) => own.filter(({ outcome }) => outcome === 'ok').length);
    const isDone = target.every(
      (own, client) => (own.at(-1)!.isOpen ? made[client]!.length : ended[client]) === own.length,
    );
    if (isDone) return true;
    const requests = target.flatMap((own, client) => {
      const next = own[made[client]!.length];
      return next && mayBegin(next, ended)
        ? replicas.map((replica) => toRequestAction(next, client, replica))
        : [];
    });
    const actions: BoardAction[] = [
      ...requests.filter(
        ({ client, replica }) => !isSticky || (homes[client] ?? replica) === replica,
      ),
      ...waitingMessages(simulation).flatMap(({ name: message }): BoardAction[] => [
        { kind: 'deliver', message },
        ...(holdsReplies ? [{ kind: 'deliver', message, holdsReply: true } as const] : []),
      ]),
    ];
    return actions.some((action) => {
      const next = { settings, simulation: simulation.clone() };
      const step = performStep(next, action);
      // Holding a reply where there is none is the same step as delivering.
      if (!step || ('holdsReply' in action && !('holdsReply' in step.action))) return false;
      return from(
        next,
        action.kind === 'request' ? { ...homes, [action.client]: action.replica } : homes,
      );
    });
  }
  const start = {
    settings,
    simulation: startSimulation(run, { measured: false, chronicle: false }),
  };
  for (const action of first) performStep(start, action);
  return from(start, {});
}

/** Uses the steps of "Find a violation", which also hold replies back. It is for quorums, whose clients choose no replica. */
export function possibleWithHeldReplies(target: TargetHistory, system: ReplicationSystem): boolean {
  const requests = target.flatMap((own, client) =>
    own.map((operation) => toRequestAction(operation, client, undefined)),
  );
  const space = new StateSpace(
    boardFor(target, system),
    requests,
    {},
    { histories: new TargetProgressTracker(target) },
  );
  const isOutOfOrder = ({ history: { clients } }: SearchState): boolean => {
    const ended = clients.map((counts) => counts.ended);
    return clients.some(
      ({ began }, client) => began > 0 && !mayBegin(target[client]![began - 1]!, ended),
    );
  };
  const explorer = breadthFirstSearch(space, {
    isGoal: (state) => !isOutOfOrder(state) && hasCompletedTarget(state, target),
    isFinal: isOutOfOrder,
    maxStates: Infinity,
    maxSteps: Infinity,
  });
  let step = explorer.next();
  while (!step.done) step = explorer.next();
  if (step.value.kind === 'unfinished') throw new Error('the reference did not finish');
  return step.value.kind === 'found';
}
