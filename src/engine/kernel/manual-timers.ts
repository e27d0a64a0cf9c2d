/**
 * Applies the interventions that let the user act in place of a timer. The user can fire a
 * replica's timer, make a client give up on its request, or make a client resend its request.
 */
import type { InterceptionPort } from './interception.ts';
import type { ResolvedTimerIntervention } from './spec.ts';
import { TRACE_EVENT_CODES } from './trace.ts';

/**
 * Returns the running timers that a `timeout` intervention refers to. There is at most one for each
 * replica on the intervention's host.
 */
function timersOf(
  { replicas, replicaSet }: InterceptionPort,
  { host, timer: name }: Extract<ResolvedTimerIntervention, { kind: 'timeout' }>,
) {
  return replicas.flatMap((replica) => {
    const running =
      replica.host === host && !replica.paused && replicaSet.timers.running(replica, name);
    return running ? [{ timer: replica.timers.get(name)!, deadline: running.deadline }] : [];
  });
}

/**
 * Returns true if the intervention would have an effect, because the timer is running or the client
 * has a request open.
 */
export const canApplyTimerIntervention = (
  port: InterceptionPort,
  act: ResolvedTimerIntervention,
): boolean =>
  act.kind === 'timeout'
    ? timersOf(port, act).length > 0
    : Boolean(port.clients.openOperation?.(act.client));

/** Fires a replica's timer now, or makes a client give up on or resend its open request. */
export function applyTimerIntervention(
  port: InterceptionPort,
  act: ResolvedTimerIntervention,
): void {
  const { core, clients, replicaSet, out } = port;
  if (act.kind === 'timeout') {
    for (const due of timersOf(port, act)) replicaSet.fireDeferredTimer(due);
    return;
  }
  core.traced(TRACE_EVENT_CODES.alarm, act.client);
  core.trace.text(act.kind);
  clients.stopWaiting?.(core.now, act.client, act.kind === 'resend', out);
}
