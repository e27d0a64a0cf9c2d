/**
 * Lists the traces of clients' writes in a replica: the requests that it may still apply, and the
 * versions that it may still show or pass on. A payment that has no trace in any replica or message
 * can never take effect.
 */
import type { ReplicaView } from '../../kernel/ports.ts';
import type { HeldVersion, OperationId } from '../../model.ts';

export interface WriteTraces {
  readonly requests: readonly OperationId[];
  readonly versions: readonly Pick<HeldVersion, 'key' | 'value'>[];
}

/**
 * Returns the traces that a running replica would keep in a crash. The result may include some that
 * have not reached its disk yet.
 */
export function storedTracesOf({ protocol, state }: ReplicaView): WriteTraces {
  const log = protocol.log?.(state!);
  const firstUncommitted = protocol.facts(state!).commitIndex + 1;
  const entries = log?.entries.slice(
    Math.max(0, firstUncommitted - log.first),
    log.length - log.first,
  );
  return {
    requests: entries?.flatMap(({ request }) => request?.id ?? []) ?? [],
    versions: [
      ...protocol.versions(state!),
      ...protocol.hintsFor(state!).map(({ version }) => version),
      ...(protocol.workInProgress?.(state!).versions ?? []),
    ],
  };
}

/** Returns all traces in a running replica. */
export function tracesOf(replica: ReplicaView): WriteTraces {
  const { requests, versions } = storedTracesOf(replica);
  const pending = replica.protocol.workInProgress?.(replica.state!).requests ?? [];
  return { requests: [...requests, ...pending], versions };
}
