/** The timers that the user can fire on a whiteboard. */
import type { Replica } from '../../engine/kernel/replica.ts';
import type { Micros } from '../../engine/model.ts';
import { runsUserCode } from '../../engine/scenario/presets.ts';
import type { Simulation } from '../../engine/simulation/simulation.ts';
import { BOARD_SERVICE_ID } from './scenario.ts';
import { replicaOnHost, requestRefOf } from './situation.ts';
import type { RequestRef } from './situation.ts';

/**
 * A name for a timer that stays valid when the board's settings change. The simulator's own name
 * (`kernelName`) can become invalid, because it can contain an operation id or a time.
 */
export interface TimerName {
  readonly timer: string;
  /** The request that the timer belongs to, if any. */
  readonly serves?: RequestRef;
  /** For a `suspect` timer, the replica whose failure it detects. */
  readonly peer?: string;
}

export interface RunningTimer {
  readonly name: TimerName;
  readonly kernelName: string;
  readonly deadline: Micros;
}

export function timerNameOf(simulation: Simulation, kernelName: string): TimerName {
  // For a user-written protocol, the simulator appends the time at which a timer was set to the
  // timer's name. Strip that suffix.
  if (runsUserCode(simulation.scenario.services[BOARD_SERVICE_ID]!.mode))
    return { timer: kernelName.replace(/\/\d+$/, '') };
  const [, peer] = /^suspect:(\d+)$/.exec(kernelName) ?? [];
  if (peer) return { timer: 'suspect', peer: simulation.scenario.hosts[Number(peer)]?.id ?? '' };
  const [, timer, id] = /^(.*)\/(\d+)$/.exec(kernelName) ?? [];
  return timer && simulation.operation(Number(id))
    ? { timer, serves: requestRefOf(simulation, Number(id)) }
    : { timer: kernelName };
}

/**
 * Returns the timers that the user can fire on a host. Timers that would do nothing, or that are
 * due after the end of the run, are left out.
 */
export function runningTimers(simulation: Simulation, host: string): readonly RunningTimer[] {
  const replica = replicaOnHost(simulation, host) as Replica | undefined;
  if (!replica?.state) return [];
  const { protocol, state, slot } = replica;
  const isIdle = (name: string): boolean =>
    (name === 'hints' && protocol.hintsFor(state).length === 0) ||
    (name === 'anti-entropy' && protocol.versions(state).length === 0);
  return [...replica.timers.keys()].flatMap((kernelName) => {
    const deadline = simulation.timer(slot, kernelName)?.deadline ?? Infinity;
    if (deadline >= simulation.scenario.duration || isIdle(kernelName)) return [];
    const name = timerNameOf(simulation, kernelName);
    // Skip a failure-detection timer that watches a client's own host. That host stores nothing, so
    // suspecting it has no effect.
    const watchesClient = simulation.scenario.clients.some(({ id }) => id === name.peer);
    return watchesClient ? [] : { name, kernelName, deadline };
  });
}
