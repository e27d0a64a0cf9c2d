/**
 * Models an action that the user has started on the whiteboard and must complete with another
 * click. For example, the user may still have to choose a request's client and replica, or where to
 * partition the network.
 */
import { isEqualIgnoringKeyOrder } from '../formats/lesson/exercise-rules.ts';
import type { ClientRequest } from '../engine/internal.ts';
import type { ActionOf, BoardAction } from './model.ts';
import type { BoardView } from './model/viewer.ts';

export type PendingChoice =
  | { readonly kind: 'request'; readonly request: ClientRequest; readonly client?: string }
  | { readonly kind: 'resend'; readonly client: string }
  /** The user has drawn an arrow from a client to a replica, and must still choose the request. */
  | { readonly kind: 'arrow'; readonly client: string; readonly replica: string }
  | { readonly kind: 'cut' };

export type ClientAction = ActionOf<'request' | 'resend'>;

/** Returns the available actions that would complete the user's partial choice. */
export function actionsCompletingChoice(view: BoardView, choice: PendingChoice): ClientAction[] {
  if (choice.kind === 'arrow')
    return mainRequests(view)
      .flatMap((request) =>
        actionsCompletingChoice(view, { kind: 'request', client: choice.client, request }),
      )
      .filter(({ replica = choice.replica }) => replica === choice.replica);
  const fields = Object.entries(choice);
  const isChosen = (action: BoardAction): boolean =>
    action.kind === choice.kind &&
    fields.every(([name, value]) => isEqualIgnoringKeyOrder(Reflect.get(action, name), value));
  return view.offers.actions.filter((action): action is ClientAction => isChosen(action));
}

/**
 * Returns the available cuts (partitions) that fall between two neighbouring replicas. The diagram
 * draws each client and replica as a lane, and a cut's `side` lists the lanes before the cut.
 */
export const cutsBetweenReplicas = ({ offers, diagram }: BoardView): ActionOf<'cut'>[] =>
  offers.actions
    .filter((action) => action.kind === 'cut')
    .filter(({ side }) => side[0] === diagram.lanes[0]!.id);

/**
 * Returns the requests that get their own buttons: a write of `x`, and a read. The read is also of
 * `x`, unless the board's requests have used only other keys. It then reads the first of those.
 *
 * In a puzzle, returns one request of each kind that the puzzle offers.
 */
export function mainRequests({ offers, verdicts, puzzle }: BoardView): ClientRequest[] {
  const keys = verdicts.requests.map(({ op }) => op.key);
  const readKey = keys.includes('x') ? 'x' : (keys[0] ?? 'x');
  const requests = offers.actions.flatMap((action) =>
    action.kind === 'request' ? action.request : [],
  );
  if (puzzle) return [...new Map(requests.map((request) => [request.kind, request])).values()];
  return [
    requests.find(({ kind, key }) => kind === 'change' && key === 'x'),
    requests.find(({ kind, key }) => kind === 'check' && key === readKey),
  ].filter((request) => request !== undefined);
}
