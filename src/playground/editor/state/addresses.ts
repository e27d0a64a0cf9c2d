/**
 * Editor helpers for payment addresses. An address has the form `bank:customer` and identifies a payee. It is used as a
 * key both in the bank's service and in the payment switch.
 */
import type { Intervention, KeySettings, Scenario, FlowTable } from '../../../engine/internal.ts';

/**
 * Returns the ids of the services that share `key` with the service `id`, including `id` itself.
 * Two services can have unrelated keys with the same name, so a key counts as shared only in these
 * cases:
 * - It is a payment address (`bank:customer`).
 * - The services pass it to each other in calls.
 */
export function servicesSharingKey(
  { services }: Scenario,
  id: string,
  key: string,
): readonly string[] {
  const holders = Object.keys(services).filter((serviceId) =>
    Object.hasOwn(services[serviceId]!.initial, key),
  );
  const isPassedOn = holders
    .flatMap((serviceId) => Object.entries(services[serviceId]!.keys ?? {}))
    .flatMap(([prefix, { flow }]) =>
      flow && key.startsWith(prefix) ? Object.values(flow.calls) : [],
    )
    .some((call) => call.key === undefined && holders.includes(call.service ?? ''));
  return isPassedOn || holders.some((bank) => key.startsWith(`${bank}:`)) ? holders : [id];
}

/**
 * Returns the draft with every payee, in workloads and in the timeline, replaced by `now(payee)`.
 */
export function mapPayees(draft: Scenario, now: (payee: string) => string): Scenario {
  const clients = draft.clients.map((client) => {
    const { workload } = client;
    if (!workload?.payees) return client;
    return { ...client, workload: { ...workload, payees: workload.payees.map(now) } };
  });
  const timeline = draft.timeline.map((step): Intervention => {
    if (step.kind !== 'invoke' || step.request.kind !== 'change') return step;
    const { change } = step.request;
    if (change.kind !== 'act' || change.name !== 'pay-to') return step;
    const fields = { ...change.fields, to: now(String(change.fields['to'])) };
    return { ...step, request: { ...step.request, change: { ...change, fields } } };
  });
  return { ...draft, clients, timeline };
}

/** Renames the key `from` to `to` in every service's `raft.limits`. */
export function renameInRaftLimits(
  services: Scenario['services'],
  from: string,
  to: string,
): Scenario['services'] {
  const entries = Object.entries(services).map(([id, service]) => {
    const { [from]: limit, ...others } = service.raft?.limits ?? {};
    if (limit === undefined) return [id, service] as const;
    return [
      id,
      { ...service, raft: { ...service.raft, limits: { ...others, [to]: limit } } },
    ] as const;
  });
  return Object.fromEntries(entries);
}

type Call = FlowTable['calls'][string];

/**
 * Replaces each call in the draft's custom flows with `now(call)`. A flow is a request handled in
 * stages that call other services.
 */
export function mapServiceCalls(draft: Scenario, now: (call: Call) => Call): Scenario {
  const mapValues = <T>(all: Readonly<Record<string, T>>, change: (value: T) => T) =>
    Object.fromEntries(Object.entries(all).map(([id, value]) => [id, change(value)]));
  const inGroup = (group: KeySettings): KeySettings =>
    group.flow
      ? { ...group, flow: { ...group.flow, calls: mapValues(group.flow.calls, now) } }
      : group;
  const services = mapValues(draft.services, (settings) =>
    settings.keys ? { ...settings, keys: mapValues(settings.keys, inGroup) } : settings,
  );
  return { ...draft, services };
}
