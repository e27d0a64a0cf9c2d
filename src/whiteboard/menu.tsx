/**
 * The action menu of a client or a replica. It opens from the name on that client's or replica's
 * lane in the diagram.
 */
import type { ReactNode } from 'react';
import { isEqualIgnoringKeyOrder } from '../formats/lesson/exercise-rules.ts';
import type { DiagramLane } from '../engine/internal.ts';
import type { BoardAction } from './model.ts';
import { ToolIcon } from '../ui/kit/icons/icons.tsx';
import { Dropdown } from '../ui/kit/popup/dropdown.tsx';
import { actionsCompletingChoice, mainRequests } from './choice.ts';
import { beginChoice, useBoard, useBoardState } from './context.ts';
import type { BoardContext } from './context.ts';
import { actionLabel } from './labels.ts';
import { LaneNameField, WriteValueForm } from './rename.tsx';

/**
 * Returns the actions for a lane's menu. Each request is listed once instead of once per replica,
 * because the user chooses the replica afterwards. A read is listed only for `x` and for keys that
 * are already in use.
 */
function actionsOf({ view, isCompact }: BoardContext, lane: string): BoardAction[] {
  const inView = isCompact ? [] : mainRequests(view);
  const keys = new Set(['x', ...view.verdicts.requests.map(({ op }) => op.key)]);
  const own = view.offers.actions.flatMap((action): BoardAction[] => {
    if (action.kind === 'cut') return isEqualIgnoringKeyOrder(action.side, [lane]) ? [action] : [];
    if (!('client' in action)) return 'host' in action && action.host === lane ? [action] : [];
    if (action.client !== lane) return [];
    if (action.kind === 'resend') return [{ kind: 'resend', client: lane }];
    if (action.kind !== 'request') return [action];
    const { request } = action;
    const isListed = request.kind !== 'check' || keys.has(request.key);
    return isListed && !inView.some((other) => isEqualIgnoringKeyOrder(other, request))
      ? [{ kind: 'request', client: lane, request }]
      : [];
  });
  return [...new Map(own.map((action) => [JSON.stringify(action), action])).values()];
}

function Entries({ lane }: { readonly lane: string }) {
  const context = useBoard();
  const press = (action: BoardAction): void =>
    action.kind === 'request' || action.kind === 'resend'
      ? beginChoice(context, action)
      : context.board.act(action);
  return actionsOf(context, lane).map((action) => (
    <button key={JSON.stringify(action)} type="button" onClick={() => press(action)}>
      {actionLabel(context, action)}
    </button>
  ));
}

/**
 * Renders a lane's name as a button that opens its menu. While the user is choosing a replica or a
 * client for a request, clicking the name selects that lane instead.
 */
export function LaneMenu(props: { readonly lane: DiagramLane; readonly children: ReactNode }) {
  const context = useBoard();
  const { view, board } = context;
  const { id } = props.lane;
  const choice = useBoardState((state) => state.choice);
  const offered =
    choice?.kind === 'request' || choice?.kind === 'resend'
      ? actionsCompletingChoice(view, choice)
      : [];
  const isChoosingClient = choice?.kind === 'request' && !choice.client;
  const action = offered.find(
    (candidate) => (isChoosingClient ? candidate.client : candidate.replica) === id,
  );
  // In a puzzle, a client has no menu, because the puzzle's requests have their own buttons.
  const hasNoMenu =
    view.puzzle && (props.lane.kind === 'client' || actionsOf(context, id).length === 0);
  if (view.offers.isFull || hasNoMenu) return props.children;
  if (action) {
    const press = () =>
      isChoosingClient ? beginChoice(context, { ...choice, client: id }) : board.act(action);
    return (
      <button
        type="button"
        className="board-lane-target"
        data-replica={action.replica}
        onClick={press}
      >
        {props.children}
      </button>
    );
  }
  const label = (
    <>
      {props.children}
      <ToolIcon kind="down" />
    </>
  );
  return (
    <Dropdown className="board-lane-menu" label={label}>
      <Entries lane={id} />
      {props.lane.kind === 'client' && <WriteValueForm client={id} />}
      {!view.puzzle && <LaneNameField lane={id} />}
    </Dropdown>
  );
}
