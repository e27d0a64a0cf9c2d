/** Helpers for the interventions that change a setting or toggle a fault between two hosts. */
import type { KernelCore } from './core.ts';
import type { HostPair, HostPairFaults } from './pairs.ts';
import type { ResolvedIntervention } from './spec.ts';
import { TRACE_EVENT_CODES } from './trace.ts';

/** An intervention that sets a number, such as a loss rate or a disk's extra latency. */
export type SetIntervention = Extract<ResolvedIntervention, { kind: 'set' }>;

/**
 * The settings that a `set` intervention can change. Only append to this list, because the trace
 * hash identifies each setting by its index here.
 */
const SETTINGS: readonly SetIntervention['what'][] = ['loss', 'extra', 'disk', 'rate'];
const MILLION = 1_000_000;

/** Adds a `set` intervention to the run's trace hash. */
export function traceSetIntervention(
  core: KernelCore,
  { what, index, value }: SetIntervention,
): void {
  core.traced(TRACE_EVENT_CODES.set, index);
  core.trace.integer(SETTINGS.indexOf(what));
  // The trace hashes only integers, so scale up the value, which may be a fraction.
  core.trace.whole(Math.round(value * MILLION));
}

/** Starts or ends a fault between two hosts, and notifies the observers if anything changed. */
export function setPairFault(
  core: KernelCore,
  faults: HostPairFaults,
  kind: 'block' | 'unblock' | 'hold' | 'release',
  pair: HostPair,
): void {
  core.traced(TRACE_EVENT_CODES[kind], pair[0]);
  core.trace.integer(pair[1]);
  const fault = kind === 'block' || kind === 'unblock' ? 'block' : 'hold';
  const on = kind === 'block' || kind === 'hold';
  if (!faults.set(fault, pair, on)) return;
  for (const observer of core.subscribers.pairChanged) {
    observer.pairChanged(core.now, fault, pair, on);
  }
}
