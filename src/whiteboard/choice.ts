/** What the user has begun and must complete with a further press: a request's client and replica, or a cut's place. */
import { isAlike } from '../formats/lesson/exercise-rules.ts';
import type { ClientRequest } from '../engine/internal.ts';
import type { ActionOf, BoardAction } from './model.ts';
import type { BoardView } from './model/viewer.ts';

export type Choice =
  | { readonly kind: 'request'; readonly request: ClientRequest; readonly client?: string }
  | { readonly kind: 'resend'; readonly client: string }
  /** An arrow that was drawn from a client to a replica. The request is left to choose. */
  | { readonly kind: 'arrow'; readonly client: string; readonly replica: string }
  | { readonly kind: 'cut' };

export type ClientAction = ActionOf<'request' | 'resend'>;

/** The actions on offer that complete the choice. */
export function actionsFor(view: BoardView, choice: Choice): ClientAction[] {
  if (choice.kind === 'arrow')
    return mainRequests(view)
      .flatMap((request) => actionsFor(view, { kind: 'request', client: choice.client, request }))
      .filter(({ replica = choice.replica }) => replica === choice.replica);
  const fields = Object.entries(choice);
  const isChosen = (action: BoardAction): boolean =>
    action.kind === choice.kind &&
    fields.every(([name, value]) => isAlike(Reflect.get(action, name), value));
  return view.offers.actions.filter((action): action is ClientAction => isChosen(action));
}

/** The cuts between two neighbouring replicas. Each side is the lanes before the cut. */
export const cutsBetweenReplicas = ({ offers, diagram }: BoardView): ActionOf<'cut'>[] =>
  offers.actions
    .filter((action) => action.kind === 'cut')
    .filter(({ side }) => side[0] === diagram.lanes[0]!.id);

/** The requests that have buttons of their own. Read turns to another key while that alone is in use. */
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
