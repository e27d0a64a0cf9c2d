import type { Mechanism } from './types.ts';

const OF_REQUESTS = ['read', 'write', 'waiting', 'ok', 'declined', 'lost', 'refused', 'timedOut'];
const LABELS: Readonly<Record<Mechanism['view'], readonly string[]>> = {
  queue: [
    'notAsked',
    'waitingRoom',
    'waiting',
    'retrying',
    'refused',
    'breaker',
    'timedOut',
    'notSent',
    'pending',
    'late',
    'ok',
    'stale',
    'declined',
    'sold',
    'oversold',
    'rate',
    'full',
  ],
  log: [...OF_REQUESTS, 'leader', 'follower', 'replica', 'down', 'discarded', 'unanswered'],
  lanes: OF_REQUESTS,
  values: [...OF_REQUESTS, 'belowZero'],
  load: ['requests', 'replication', 'checks', 'cut', 'repair', 'policy'],
  waits: [],
  spread: [...OF_REQUESTS, 'reads'],
  order: OF_REQUESTS,
  sequence: [],
  terms: [],
};

/** Returns the prefix of the translation keys for a view's texts. */
export const mechanismTextPrefix = ({ id }: Mechanism): string =>
  id === undefined ? 'mechanism.' : `mechanism.${id}.`;

/**
 * Returns the translation keys of all the texts that this view can show. `places` lists the ids
 * that a row or a partition side can have.
 */
export const mechanismTextKeys = (mechanism: Mechanism, places: readonly string[]): string[] =>
  [
    'title',
    'legend',
    'summary',
    ...LABELS[mechanism.view],
    ...(mechanism.view !== 'queue' ? places.map((id) => `row.${id}`) : []),
    ...('lanes' in mechanism ? (mechanism.lanes ?? []).map(({ id }) => `lane.${id}`) : []),
  ].map((name) => mechanismTextPrefix(mechanism) + name);
