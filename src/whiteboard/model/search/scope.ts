/**
 * Works out the scope of a search from a whiteboard. The scope says which requests the search can
 * make, which faults it may inject, and which of the board's faults it cannot try.
 */
import type { ActionOf, BoardAction } from '../actions.ts';
import { MODE_TRAITS, clientIdsOf, replicaIdsOf } from '../settings.ts';
import type { BoardSettings } from '../settings.ts';
import type { AllowedFaults } from './parts.ts';

type Kind = BoardAction['kind'];

/**
 * Maps each kind of fault to whiteboard actions. `uses` lists the actions that are such a fault,
 * such as `drop` for a loss. `follows` lists the actions that can only come after the fault, such
 * as `resend`.
 */
const ALLOWED_ACTIONS: Record<keyof AllowedFaults, { uses: Kind[]; follows: Kind[] }> = {
  loss: { uses: ['drop', 'lose-answer'], follows: ['resend'] },
  crash: { uses: ['crash'], follows: ['promote'] },
  timeout: { uses: ['timeout', 'give-up'], follows: [] },
};

export const ALLOWABLE_FAULTS = ['loss', 'crash', 'timeout'] as const;

const countOf = (actions: readonly BoardAction[], kinds: readonly Kind[]): number =>
  actions.filter(({ kind }) => kinds.includes(kind)).length;

/**
 * Returns the kinds of fault that the search may use: those in `asked`, plus every kind that occurs
 * in `actions`.
 */
export function allowedFaultsFor(
  actions: readonly BoardAction[],
  asked: AllowedFaults = {},
): AllowedFaults {
  const allowed = ALLOWABLE_FAULTS.filter((name) => {
    const { uses, follows } = ALLOWED_ACTIONS[name];
    return asked[name] === true || countOf(actions, [...uses, ...follows]) > 0;
  });
  return Object.fromEntries(allowed.map((name) => [name, true]));
}

/**
 * Returns whether the actions contain a retry that the search would not try. The search resends a
 * request only once, only after a loss, and only to the same replica.
 */
function hasOtherRetry(actions: readonly BoardAction[]): boolean {
  return actions.some((action, at) => {
    if (action.kind !== 'resend') return false;
    const earlier = actions.slice(0, at);
    const request = earlier
      .filter((step) => step.kind === 'request')
      .findLast(({ client }) => client === action.client);
    const followsLoss = countOf(earlier, ALLOWED_ACTIONS.loss.uses) > 0;
    return !followsLoss || countOf(earlier, ['resend']) > 0 || request?.replica !== action.replica;
  });
}

/**
 * Returns whether the actions contain a promotion that the search would not try. The search
 * promotes only once, and only after a crash.
 */
const hasOtherPromotion = (actions: readonly BoardAction[]): boolean =>
  actions.some(({ kind }, at) => {
    const earlier = actions.slice(0, at);
    const isFailover = countOf(earlier, ['crash']) > 0 && countOf(earlier, ['promote']) === 0;
    return kind === 'promote' && !isFailover;
  });

/**
 * Returns whether the actions contain a clock change that the search would not try. The search sets
 * each clock only once, before the first request.
 */
const hasClockChange = (actions: readonly BoardAction[]): boolean =>
  actions.some(
    (action, at) =>
      action.kind === 'clock' &&
      actions
        .slice(0, at)
        .some(
          (step) => step.kind === 'request' || (step.kind === 'clock' && step.host === action.host),
        ),
  );

/**
 * A kind of fault that a board can contain but that the search never tries. The search injects at
 * most one `loss`, `crash` and `timeout`, so here those mean a second fault of that kind.
 */
export type UntriedFault = keyof AllowedFaults | 'resend' | 'promote' | 'clock';

/**
 * Returns the kinds of fault in `actions` that the search cannot try. A partition is never listed,
 * because the search gets the same effect by leaving messages undelivered.
 */
export const untriedFaults = (actions: readonly BoardAction[]): UntriedFault[] => [
  ...ALLOWABLE_FAULTS.filter((name) => countOf(actions, ALLOWED_ACTIONS[name].uses) > 1),
  ...(hasOtherRetry(actions) ? (['resend'] as const) : []),
  ...(hasOtherPromotion(actions) ? (['promote'] as const) : []),
  ...(hasClockChange(actions) ? (['clock'] as const) : []),
];

/**
 * Adapts requests to a board's current settings. Requests from clients that no longer exist are
 * dropped, and a request to a replica that no longer exists goes to the last replica.
 */
export function adaptRequestsToSettings(
  settings: BoardSettings,
  requests: readonly ActionOf<'request'>[],
): ActionOf<'request'>[] {
  const replicas = replicaIdsOf(settings);
  return requests
    .filter(({ client }) => clientIdsOf(settings).includes(client))
    .map(({ replica = replicas[0]!, ...request }) =>
      MODE_TRAITS[settings.mode].clientsCoordinate
        ? request
        : { ...request, replica: replicas.includes(replica) ? replica : replicas.at(-1)! },
    );
}
