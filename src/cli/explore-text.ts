/**
 * Formats a whiteboard's steps as lines of text. Each step is followed by the replies that clients
 * received during it.
 */
import { operationOfManualRequest } from '../engine/internal.ts';
import { boardAt, availableBoardActions, boardVerdicts } from '../whiteboard/model.ts';
import type { Operation } from '../engine/internal.ts';
import type { ActionOf, Board, BoardAction, BoardRequest } from '../whiteboard/model.ts';
import type { CliWords } from './text/index.ts';

/** Formats an operation in Jepsen's notation, which is not translated. */
function operationText(op: Operation): string {
  if (op.f !== 'update') return op.f === 'read' ? `read ${op.key}` : `write ${op.key} = ${op.data}`;
  return `${op.change.kind} ${op.key} ${'amount' in op.change ? op.change.amount : ''}`;
}

/** Describes a request as its client, its replica if one was chosen, and its operation. */
export function requestText({ client, replica, request }: ActionOf<'request'>): string {
  const from = [client, replica].filter(Boolean).join(' → ');
  return `${from}: ${operationText(operationOfManualRequest(request))}`;
}

function actionText(before: Board, action: BoardAction, { explore: text }: CliWords): string {
  if (action.kind === 'request') return requestText(action);
  if ('message' in action) {
    const named = JSON.stringify(action.message);
    const { from, to, kind, values, writes } = availableBoardActions(before).messages.find(
      ({ name }) => JSON.stringify(name) === named,
    )!;
    const contents =
      values.length > 0
        ? values.map(({ key, data }) => `${key} = ${data}`)
        : writes.map(operationText);
    const message = contents.length > 0 ? `${kind} (${contents.join(', ')})` : kind;
    const verb = action.kind === 'deliver' && action.holdsReply ? 'holdsReply' : action.kind;
    return `${from} → ${to}: ${text.messages[verb]({ message })}`;
  }
  if (action.kind === 'timeout') {
    const timer = [action.timer, action.peer].filter(Boolean).join(' ');
    return `${action.host}: ${text.timeout({ timer })}`;
  }
  if (action.kind === 'clock')
    return `${action.host}: ${text.clock({ seconds: action.offset / 1e6 })}`;
  if (action.kind === 'cut') return text.cut({ laneNames: action.side });
  if (action.kind === 'heal') return text.actions.heal;
  const lanes =
    'host' in action ? [action.host] : [action.client, 'replica' in action && action.replica];
  return `${lanes.filter(Boolean).join(' → ')}: ${text.actions[action.kind]}`;
}

export function formatBoardSteps(board: Board, words: CliWords): string[] {
  const { requests, consistency } = boardVerdicts(board);
  const answerLine = ({ id, client, op, outcome, read, wrote }: BoardRequest): string => {
    const result = [outcome, wrote ?? read].filter((part) => part !== null).join(', ');
    const marks = [
      ...(consistency.blamed.includes(id) ? [words.explore.wrong] : []),
      ...(consistency.lostWrites.some(({ version }) => version === id) ? [words.explore.lost] : []),
    ];
    return [`       ${client}: ${operationText(op)} → ${result}`, ...marks].join('  ✗ ');
  };
  return board.steps.flatMap(({ action, at, until }, index) => {
    const ended = requests.filter(({ id }) => {
      const { finishedAt } = board.simulation.operation(id)!;
      return finishedAt >= at && finishedAt <= until;
    });
    const number = String(index + 1).padStart(3);
    return [
      `${number}. ${actionText(boardAt(board, index), action, words)}`,
      ...ended.map(answerLine),
    ];
  });
}
