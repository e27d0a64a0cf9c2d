/** Pure functions that edit a draft scenario's services and reassign clients that lose a host or wallet. */
import { actionSpecsOfKey, checkChange } from '../../../engine/internal.ts';
import type {
  ClientRequest,
  ClientSettings,
  Intervention,
  Scenario,
  ServiceSettings,
  Workload,
} from '../../../engine/internal.ts';
import { renameFollowedClient } from '../draft/edits.ts';
import { servicesSharingKey, renameInRaftLimits, mapServiceCalls, mapPayees } from './addresses.ts';
import { renameHostsInService } from '../draft/service-hosts.ts';
import { fitStrategiesToHosts } from '../draft/strategy-hosts.ts';
import {
  longestMatchingPrefix,
  renameInStrategies,
  renameKeyInStrategies,
} from '../draft/strategies.ts';

export type DatatypeActionSpec = ReturnType<typeof actionSpecsOfKey>[number];
type DatatypeAction = Extract<
  Extract<ClientRequest, { kind: 'change' }>['change'],
  { kind: 'act' }
>;

/**
 * Fixes everything that refers to service `id` after its hosts or keys have changed. Clients and
 * requests move to a remaining host or key, and interventions that have lost their target are
 * dropped.
 */
export function repairServiceReferences(draft: Scenario, id: string): Scenario {
  const service = draft.services[id];
  if (!service) return draft;
  const users = new Set<string>();
  const clients = draft.clients.map((client): ClientSettings => {
    if (client.service !== id) return client;
    users.add(client.id);
    return fittedClient(client, service);
  });
  const timeline = draft.timeline.flatMap((intervention): Intervention[] => {
    if (intervention.kind === 'members' && intervention.service === id)
      return fittedMembers(intervention, service);
    if ('host' in intervention && 'service' in intervention && intervention.service === id)
      return fittedLeader(intervention, service);
    return 'client' in intervention && users.has(intervention.client)
      ? fittedAct(intervention, service)
      : [intervention];
  });
  const { shown, ...rest } = draft;
  const keepsFocus = shown && (shown.service !== id || Object.hasOwn(service.initial, shown.key));
  const left = { ...rest, ...(keepsFocus && { shown }) };
  return { ...left, clients, timeline, ...fittedCrowd(draft, id, service) };
}

function fittedClient(client: ClientSettings, { hosts, initial }: ServiceSettings): ClientSettings {
  const { key, workload, ...rest } = client;
  const wallet = key === undefined || Object.hasOwn(initial, key) ? key : Object.keys(initial)[0];
  const load = workload && fittedWorkload(workload, initial);
  return {
    ...rest,
    host: hosts.includes(client.host) ? client.host : (hosts[0] ?? client.host),
    ...(wallet !== undefined && { key: wallet }),
    ...(load && { workload: load }),
  };
}

/**
 * Drops deleted wallets from a workload. If that leaves none, uses the service's first wallet; returns null if the
 * service has no wallet.
 */
function fittedWorkload(
  { keys, weights, ...rest }: Workload,
  initial: ServiceSettings['initial'],
): Workload | null {
  const left = keys.flatMap((key, at) => (Object.hasOwn(initial, key) ? [at] : []));
  const [other] = Object.keys(initial);
  if (left.length === 0) return other === undefined ? null : { ...rest, keys: [other] };
  return {
    ...rest,
    keys: left.map((at) => keys[at]!),
    ...(weights && { weights: left.map((at) => weights[at]!) }),
  };
}

/**
 * Returns the generic requests that a key accepts: `check` (a read), and any of the writes `pay`,
 * `add` and `set`. Actions specific to the key's data type are not included.
 */
export const supportedRequests = (
  service: ServiceSettings,
  key: string,
): ('check' | 'pay' | 'add' | 'set')[] => [
  'check',
  ...(['pay', 'add', 'set'] as const).filter(
    (kind) => !checkChange(service, key, { kind, amount: 1 }, ''),
  ),
];

/** Returns the actions that are specific to the data type of `key`. */
export const datatypeActions = (
  service: ServiceSettings,
  key: string,
): readonly DatatypeActionSpec[] => actionSpecsOfKey(service, key);

/** Returns a data type's action with a placeholder value in each field. */
export const blankAction = (
  { name, fields }: DatatypeActionSpec,
  { initial }: ServiceSettings,
): DatatypeAction => {
  const blank = { text: 'A', count: 1, place: 0, key: Object.keys(initial).at(-1)! };
  return {
    kind: 'act',
    name,
    fields: Object.fromEntries(fields.map((field) => [field.name, blank[field.is]])),
  };
};

/** Points a request at another key. A write that the key does not support becomes a read. */
export function retargetRequest(
  service: ServiceSettings,
  request: ClientRequest,
  key: string,
): ClientRequest {
  const isTaken = request.kind === 'check' || !checkChange(service, key, request.change, '');
  return isTaken ? { ...request, key } : { kind: 'check', key };
}

function fittedAct(
  intervention: Extract<Intervention, { client: string }>,
  service: ServiceSettings,
): Intervention[] {
  if (intervention.kind === 'move')
    return service.hosts.includes(intervention.host) ? [intervention] : [];
  if (intervention.kind !== 'invoke') return [intervention];
  const { key: asked } = intervention.request;
  const key = Object.hasOwn(service.initial, asked) ? asked : Object.keys(service.initial)[0];
  return key === undefined
    ? []
    : [{ ...intervention, request: retargetRequest(service, intervention.request, key) }];
}

function fittedMembers(
  act: Extract<Intervention, { kind: 'members' }>,
  service: ServiceSettings,
): Intervention[] {
  const hosts = act.hosts.filter((host) => service.hosts.includes(host));
  return hosts.length === 0 ? [] : [{ ...act, hosts }];
}

function fittedLeader(
  { hosts: voters = [], ...intervention }: Extract<Intervention, { kind: 'takeover' | 'transfer' }>,
  service: ServiceSettings,
): Intervention[] {
  const hosts = voters.filter((host) => service.hosts.includes(host));
  return service.hosts.includes(intervention.host)
    ? [{ ...intervention, ...(hosts.length > 0 && { hosts }) }]
    : [];
}

function fittedCrowd(
  { crowd, services }: Scenario,
  id: string,
  { hosts }: ServiceSettings,
): Pick<Scenario, 'crowd'> {
  const uses = crowd && (crowd.service ?? Object.keys(services)[0]) === id;
  if (!uses || !crowd.at) return {};
  const { at, ...rest } = crowd;
  const left = at.filter(({ host }) => hosts.includes(host));
  return { crowd: left.length > 0 ? { ...rest, at: left } : rest };
}

export function withServiceHosts(draft: Scenario, id: string, hosts: readonly string[]): Scenario {
  const settings = draft.services[id];
  if (!settings) return draft;
  const left = renameHostsInService(settings, (host) => (hosts.includes(host) ? host : null));
  const voters = left.raft?.members?.length === 0 && {
    raft: { ...left.raft, members: [...hosts] },
  };
  const services = { ...draft.services, [id]: { ...left, hosts: [...hosts], ...voters } };
  return fitStrategiesToHosts(draft, repairServiceReferences({ ...draft, services }, id));
}

/**
 * Renames a wallet (a key of the service `id`), and updates all references to it, including those
 * in services that share the key.
 */
export function withWalletName(draft: Scenario, id: string, from: string, to: string): Scenario {
  const replicaHosts = servicesSharingKey(draft, id, from);
  const paid =
    replicaHosts.length > 1 ? mapPayees(draft, (key) => (key === from ? to : key)) : draft;
  const called = mapServiceCalls(paid, (call) =>
    call.key === from && replicaHosts.includes(call.service ?? from.split(':')[0]!)
      ? { ...call, key: to }
      : call,
  );
  return replicaHosts.reduce((next, serviceId) => withKeyName(next, serviceId, from, to), called);
}

function withKeyName(draft: Scenario, id: string, from: string, to: string): Scenario {
  const settings = draft.services[id];
  if (!settings) return draft;
  const now = (key: string): string => (key === from ? to : key);
  const initial = renamedKey(settings.initial, from, to);
  const clients = draft.clients.map((client): ClientSettings => {
    if (client.service !== id) return client;
    const { key, workload } = client;
    return {
      ...client,
      ...(key !== undefined && { key: now(key) }),
      ...(workload && { workload: { ...workload, keys: workload.keys.map(now) } }),
    };
  });
  const users = new Set(clients.flatMap((client) => (client.service === id ? [client.id] : [])));
  const timeline = draft.timeline.map((intervention): Intervention =>
    intervention.kind === 'invoke' && users.has(intervention.client)
      ? {
          ...intervention,
          request: { ...intervention.request, key: now(intervention.request.key) },
        }
      : intervention,
  );
  const service = withKinds(settings, initial, { from, to });
  const { shown } = draft;
  return {
    ...renameKeyInStrategies(draft, id, from, to),
    services: { ...draft.services, [id]: service },
    clients,
    timeline,
    ...(shown?.service === id && { shown: { ...shown, key: now(shown.key) } }),
  };
}

/**
 * Returns the service with `initial` as its keys and initial values, and updates the data type
 * settings in `keys` to match. A renamed key keeps its data type, and settings that no key uses are
 * dropped.
 */
function withKinds(
  { keys, ...rest }: ServiceSettings,
  initial: ServiceSettings['initial'],
  renamed?: { readonly from: string; readonly to: string },
): ServiceSettings {
  if (!keys) return { ...rest, initial };
  const groupOf = (name: string) => longestMatchingPrefix(Object.keys(keys), name);
  const group = renamed && groupOf(renamed.from);
  const joins = renamed && groupOf(renamed.to);
  const stays =
    group === undefined ||
    (joins !== undefined && JSON.stringify(keys[joins]) === JSON.stringify(keys[group]));
  const all = stays ? keys : { ...keys, [renamed!.to]: keys[group]! };
  const left = Object.entries(all).filter(([beginning]) =>
    Object.keys(initial).some((name) => name.startsWith(beginning)),
  );
  return { ...rest, initial, ...(left.length > 0 && { keys: Object.fromEntries(left) }) };
}

export function withoutWallet(draft: Scenario, id: string, gone: string): Scenario {
  const settings = draft.services[id];
  if (!settings) return draft;
  const { [gone]: _, ...initial } = settings.initial;
  const service = withKinds(settings, initial);
  const left = renameKeyInStrategies(draft, id, gone, null);
  return repairServiceReferences({ ...left, services: { ...draft.services, [id]: service } }, id);
}

/**
 * Returns a copy of `record` in which one key is renamed and keeps its position. The position
 * matters because the UI shows a scenario's first service.
 */
function renamedKey<T>(record: Readonly<Record<string, T>>, from: string, to: string) {
  return Object.fromEntries(
    Object.entries(record).map(([key, value]) => [key === from ? to : key, value]),
  );
}

/** Renames a service, and also the keys that have its name as a prefix (`<service>:<customer>`). */
export function withServiceName(before: Scenario, from: string, to: string): Scenario {
  const now = (key: string): string =>
    key.startsWith(`${from}:`) ? to + key.slice(from.length) : key;
  const addressed = Object.keys(before.services[from]?.initial ?? {})
    .filter((key) => servicesSharingKey(before, from, key).length > 1)
    .reduce((next, key) => withWalletName(next, from, key, now(key)), mapPayees(before, now));
  const draft = mapServiceCalls(addressed, (call) =>
    call.service === from ? { ...call, service: to } : call,
  );
  const { crowd, shown } = draft;
  return {
    ...renameInStrategies(draft, 'services', (id) => (id === from ? to : id)),
    services: renamedKey(renameInRaftLimits(draft.services, from, to), from, to),
    clients: draft.clients.map((client) =>
      client.service === from ? { ...client, service: to } : client,
    ),
    timeline: draft.timeline.map((intervention) =>
      'service' in intervention && intervention.service === from
        ? { ...intervention, service: to }
        : intervention,
    ),
    ...(crowd?.service === from && { crowd: { ...crowd, service: to } }),
    ...(shown?.service === from && { shown: { ...shown, service: to } }),
  };
}

/** Returns the draft with `client` moved to `service`. */
export function withClientService(draft: Scenario, client: string, service: string): Scenario {
  const moved = draft.clients.map((other) => (other.id === client ? { ...other, service } : other));
  const serviceOf = new Map(moved.map((other) => [other.id, other.service]));
  // A client with `follows` reads back the writes of another client. Both must use the same
  // service, so drop `follows` if they no longer do.
  const clients = moved.map((other) =>
    renameFollowedClient(other, (id) => (serviceOf.get(id) === other.service ? id : null)),
  );
  return repairServiceReferences({ ...draft, clients }, service);
}

/** Removes a service and moves its clients to the first remaining one. */
export function withoutService(draft: Scenario, gone: string): Scenario {
  const { [gone]: _, ...services } = draft.services;
  const [next] = Object.keys(services);
  if (next === undefined) return draft;
  const clients = draft.clients.map((client) =>
    client.service === gone ? { ...client, service: next } : client,
  );
  const { shown, ...rest } = renameInStrategies(draft, 'services', (id) =>
    id === gone ? null : id,
  );
  const { crowd } = draft;
  const { service: _service, ...anybody } = crowd ?? {};
  const left = crowd?.service === gone && { crowd: anybody as typeof crowd };
  const timeline = draft.timeline.filter(
    (intervention) => !('service' in intervention) || intervention.service !== gone,
  );
  const keepsFocus = shown && shown.service !== gone && { shown };
  return repairServiceReferences(
    { ...rest, services, clients, timeline, ...left, ...keepsFocus },
    next,
  );
}
