/**
 * What a `set` intervention changes: the `loss` probability or `extra` latency (µs) of a fibre (a
 * network connection), a host's `disk` delay (µs), or the `rate` (requests/s) at which the waiting
 * room admits clients.
 */
export type SettableProperty = 'loss' | 'extra' | 'disk' | 'rate';
export interface SetInterventionTarget {
  readonly what: SettableProperty;
  /**
   * The id of the fibre to change, or of the host if `what` is `disk`. It is empty if `what` is
   * `rate`.
   */
  readonly id: string;
}

/**
 * The scale factor for encoding a loss probability in a share link, which can store only integers.
 */
export const LOSS_PROBABILITY_SCALE = 1_000_000;

const RATE = 'waitingRoom.rate';

export function parseSetInterventionPath(path: string): SetInterventionTarget | null {
  if (path === RATE) return { what: 'rate', id: '' };
  const [, fibre, what, host] =
    /^(?:fibres\.([^.]+)\.(loss|extra)|hosts\.([^.]+)\.disk)$/.exec(path) ?? [];
  if (fibre !== undefined) return { what: what === 'loss' ? 'loss' : 'extra', id: fibre };
  return host === undefined ? null : { what: 'disk', id: host };
}

export function formatSetInterventionPath({ what, id }: SetInterventionTarget): string {
  if (what === 'rate') return RATE;
  return what === 'disk' ? `hosts.${id}.disk` : `fibres.${id}.${what}`;
}
