import type { Flight } from '../kernel/ports.ts';

/**
 * Returns the protocol's own name for a kind of message. For a protocol that the user wrote, this
 * is the message's `type` field.
 */
export function typeOfMessage({ kind, payload }: Flight): string {
  const { json, round = 0 } = payload as { readonly json?: string; readonly round?: number };
  // A Raft replica without a leader sends probes to count its reachable peers, whether or not
  // PreVote is on. A probe is encoded as a pre-vote with a non-zero `round`, so label such a
  // message as a probe.
  if (kind.startsWith('pre-vote') && round > 0) return kind.replace('pre-vote', 'probe');
  const type = json && (JSON.parse(json) as { readonly type?: unknown } | null)?.type;
  return typeof type === 'string' ? type : kind;
}
