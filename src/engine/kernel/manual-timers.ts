/** Interventions that do what a timer would: a replica's timer fires, and a client gives up or sends its request again. */
import type { InterceptionPort } from './interception.ts';
import type { ResolvedTimerIntervention } from './spec.ts';
import { TRACED } from './trace.ts';

/** The running timers that the intervention names: at most one for each replica of its host. */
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

export const wouldFire = (port: InterceptionPort, act: ResolvedTimerIntervention): boolean =>
  act.kind === 'timeout'
    ? timersOf(port, act).length > 0
    : Boolean(port.clients.openOperation?.(act.client));

export function fire(port: InterceptionPort, act: ResolvedTimerIntervention): void {
  const { core, clients, replicaSet, out } = port;
  if (act.kind === 'timeout') {
    for (const due of timersOf(port, act)) replicaSet.fireDeferredTimer(due);
    return;
  }
  core.traced(TRACED.alarm, act.client);
  core.trace.text(act.kind);
  clients.stopWaiting?.(core.now, act.client, act.kind === 'resend', out);
}
