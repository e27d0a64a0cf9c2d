/**
 * The buttons that complete an action that the user has started, for example by picking the replica
 * for a request. Each button is positioned by a lane index of the diagram, such as 1 for the second
 * lane, or 1.5 for the gap after it.
 */
import type { CSSProperties } from 'react';
import { useEffect, useRef } from 'react';
import { actionsCompletingChoice, cutsBetweenReplicas } from './choice.ts';
import type { PendingChoice } from './choice.ts';
import { beginChoice, useBoard } from './context.ts';
import type { BoardContext } from './context.ts';
import { actionLabel } from './labels.ts';

interface Target {
  readonly lane: number;
  readonly label: string;
  readonly replica?: string | undefined;
  readonly onPress: () => void;
}

function targetsOf(context: BoardContext, choice: PendingChoice): Target[] {
  const { board, view, text, nameOf } = context;
  const lanes = view.diagram.lanes.map(({ id }) => id);
  if (choice.kind === 'cut')
    return cutsBetweenReplicas(view).map((action) => {
      const lane = action.side.length;
      const label = text.cutBetween({ one: nameOf(lanes[lane - 1]!), other: nameOf(lanes[lane]!) });
      return { lane: lane - 0.5, label, onPress: () => board.act(action) };
    });
  const actions = actionsCompletingChoice(view, choice);
  if (choice.kind === 'arrow')
    return actions.map((action, at) => ({
      lane: lanes.indexOf(choice.replica) + at - (actions.length - 1) / 2,
      label: actionLabel(context, action),
      onPress: () => board.act(action),
    }));
  if (!choice.client)
    return [...new Set(actions.map(({ client }) => client))].map((client) => ({
      lane: lanes.indexOf(client),
      label: nameOf(client),
      onPress: () => beginChoice(context, { ...choice, client }),
    }));
  return actions.map((action) => ({
    lane: lanes.indexOf(action.replica!),
    label: actionLabel(context, action),
    replica: action.replica,
    onPress: () => board.act(action),
  }));
}

/**
 * Renders the buttons that complete `choice`. If `placeOf` is given, each button is laid over its
 * lane of the diagram. The first button takes the focus, and the previously focused control gets
 * the focus back when the buttons disappear.
 */
export function ChoiceTargetButtons(props: {
  readonly choice: PendingChoice;
  readonly placeOf?: (lane: number) => CSSProperties;
}) {
  const { choice, placeOf } = props;
  const context = useBoard();
  const list = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const opener = document.activeElement;
    list.current?.querySelector('button')?.focus({ preventScroll: true });
    return () => {
      if (opener instanceof HTMLElement && document.activeElement === document.body)
        opener.focus({ preventScroll: true });
    };
  }, []);
  return (
    <div
      ref={list}
      className={placeOf ? 'board-lane-targets' : 'board-targets'}
      data-kind={choice.kind}
    >
      {targetsOf(context, choice).map(({ lane, label, replica, onPress }) => (
        <button
          key={lane}
          type="button"
          data-replica={replica}
          style={placeOf?.(lane)}
          onClick={onPress}
        >
          <span className="button">{label}</span>
        </button>
      ))}
    </div>
  );
}
