import type { KernelCore } from './core.ts';
import type { ClientPort, ReplicaView, Slot } from './ports.ts';
import type { ReplicaRunner } from './replicas.ts';
import type { ResolvedIntervention } from './spec.ts';
import { TRACE_EVENT_CODES } from './trace.ts';

/**
 * Switches a service's replicas to another consistency mode, and notifies the clients and the
 * observers.
 */
export function switchMode(
  core: KernelCore,
  replicaSet: ReplicaRunner,
  clients: ClientPort,
  intervention: Extract<ResolvedIntervention, { kind: 'switch' }>,
): void {
  core.traced(TRACE_EVENT_CODES.switch, intervention.service);
  core.trace.text(intervention.mode);
  const changesProtocol = ({ service, protocol }: ReplicaView): boolean =>
    service === intervention.service && protocol.name !== intervention.protocol.name;
  if (replicaSet.all.some(changesProtocol))
    for (const observer of core.subscribers.switching) observer.switching(intervention.service);
  const protocolChanged = replicaSet.switchMode(intervention);
  const isInService = (slot: Slot): boolean =>
    replicaSet.all[slot]!.service === intervention.service;
  if (protocolChanged) clients.switched(core.now, isInService);
  const protocol = protocolChanged ? intervention.protocol : null;
  for (const observer of core.subscribers.switched)
    observer.switched(core.now, intervention.service, protocol, intervention.mode);
}
