/**
 * Applies the interventions with which the user triggers by hand what a timer would otherwise do:
 * firing a replica's timer, or making a client give up or resend its request.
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
