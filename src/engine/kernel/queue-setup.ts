/**
 * Works out from the kernel's spec how long replicas take to process an input, and which hosts
 * therefore need an input queue.
 */
import type { Micros } from '../model.ts';
import { HostQueue } from './host-queue.ts';
import type { Replica } from './replica.ts';
import type { HostSpec, KernelSpec } from './spec.ts';

const DEFAULT_QUEUE_CAPACITY = 32;

/** Returns the time that each replica takes to process an input, indexed by its slot. */
export function serviceTimesBySlot(spec: KernelSpec): Micros[] {
  return spec.services.flatMap(({ replicas }) =>
    replicas.map(({ serviceMicros }) => serviceMicros ?? 0),
  );
}

/** Creates a host's input queue. Returns null if all its `replicas` process inputs instantly. */
export function createHostQueue(
  replicas: readonly Replica[],
  host: HostSpec,
  serviceTimes: readonly Micros[],
): HostQueue | null {
  const takesTime = replicas.some(({ slot }) => serviceTimes[slot]! > 0);
  return takesTime
    ? new HostQueue(host.queue ?? DEFAULT_QUEUE_CAPACITY, host.queueCounts === 'requests')
    : null;
}
