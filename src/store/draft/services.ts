/**
 * Changes of a draft's services, none of which changes the draft it is given. Whoever uses a service
 * goes on using it: through another machine or another wallet where the one they had is gone.
 */
import { actsOf, checkChange } from '../../engine/index.ts';
import type {
  Act,
  ClientSettings,
  Intervention,
  Scenario,
  ServiceSettings,
  Workload,
} from '../../engine/index.ts';
import { follower } from './edits.ts';
import { keepersOf, limitsNaming, withPayees } from './addresses.ts';
import { groupAmong, strategiesNaming, strategiesOfKey } from './strategies.ts';

export { needsLog } from '../../engine/index.ts';

export type ActForm = ReturnType<typeof actsOf>[number];
type OwnAct = Extract<Extract<Act, { kind: 'change' }>['change'], { kind: 'act' }>;

/** With everybody who uses this service doing so through a machine and a wallet that it has. */
export function fitted(draft: Scenario, id: string): Scenario {
  const service = draft.services[id];
  if (!service) return draft;
  const users = new Set<string>();
  const clients = draft.clients.map((client): ClientSettings => {
    if (client.service !== id) return client;
    users.add(client.id);
    return fittedClient(client, service);
  });
  const timeline = draft.timeline.flatMap((act): Intervention[] => {
    if (act.kind === 'members' && act.service === id) return fittedMembers(act, service);
    return 'client' in act && users.has(act.client) ? fittedAct(act, service) : [act];
  });
  const { shown, ...rest } = draft;
  // Of a key that is gone nothing can be looked at.
  const looks = shown && (shown.service !== id || Object.hasOwn(service.initial, shown.key));
  const left = { ...rest, ...(looks && { shown }) };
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

/** With the wallets that are left, else with another one; null where there is none. */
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

/** What can be asked of a key, but for acts that only its kind of data knows. */
export const asksOf = (
  service: ServiceSettings,
  key: string,
): ('check' | 'pay' | 'add' | 'set')[] => [
  'check',
  ...(['pay', 'add', 'set'] as const).filter(
    (kind) => !checkChange(service, key, { kind, amount: 1 }, ''),
  ),
];

/** What only its kind of data knows: of a list, adding and taking off. */
export const ownActsOf = (service: ServiceSettings, key: string): readonly ActForm[] =>
  actsOf(service, key);

/** An act of that form, as it is before anybody fills it in. */
export const blankAct = ({ name, fields }: ActForm, { initial }: ServiceSettings): OwnAct => {
  const blank = { text: 'A', count: 1, place: 0, key: Object.keys(initial).at(-1)! };
  return {
    kind: 'act',
    name,
    fields: Object.fromEntries(fields.map((field) => [field.name, blank[field.is]])),
  };
};

/** The same asked of another key; what that does not take becomes a look at it. */
export function askedOf(service: ServiceSettings, act: Act, key: string): Act {
  const isTaken = act.kind === 'check' || !checkChange(service, key, act.change, '');
  return isTaken ? { ...act, key } : { kind: 'check', key };
}

function fittedAct(
  act: Extract<Intervention, { client: string }>,
  service: ServiceSettings,
): Intervention[] {
  if (act.kind === 'move') return service.hosts.includes(act.host) ? [act] : [];
  if (act.kind === 'answer') return [act];
  const { key: asked } = act.act;
  const key = Object.hasOwn(service.initial, asked) ? asked : Object.keys(service.initial)[0];
  return key === undefined ? [] : [{ ...act, act: askedOf(service, act.act, key) }];
}

function fittedMembers(
  act: Extract<Intervention, { kind: 'members' }>,
  service: ServiceSettings,
): Intervention[] {
  const hosts = act.hosts.filter((host) => service.hosts.includes(host));
  return hosts.length === 0 ? [] : [{ ...act, hosts }];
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

/** With copies on these machines. */
export function withHosts(draft: Scenario, id: string, hosts: readonly string[]): Scenario {
  const settings = draft.services[id];
  if (!settings) return draft;
  const { raft, ...rest } = settings;
  const start = Object.entries(raft?.start ?? {}).filter(([host]) => hosts.includes(host));
  const members = raft?.members?.filter((host) => hosts.includes(host));
  const past = raft && {
    ...raft,
    ...(raft.start && { start: Object.fromEntries(start) }),
    // With none of them left it begins as others do: all decide.
    ...(members && { members: members.length > 0 ? members : [...hosts] }),
  };
  const service = { ...rest, hosts: [...hosts], ...(past && { raft: past }) };
  return fitted({ ...draft, services: { ...draft.services, [id]: service } }, id);
}

/** A wallet under another name, for all who use it, too. */
export function withWalletName(draft: Scenario, id: string, from: string, to: string): Scenario {
  const keepers = keepersOf(draft, id, from);
  const paid = keepers.length > 1 ? withPayees(draft, (key) => (key === from ? to : key)) : draft;
  return keepers.reduce((next, one) => withKeyName(next, one, from, to), paid);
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
  const timeline = draft.timeline.map((act): Intervention =>
    act.kind === 'invoke' && users.has(act.client)
      ? { ...act, act: { ...act.act, key: now(act.act.key) } }
      : act,
  );
  const service = withKinds(settings, initial, { from, to });
  const { shown } = draft;
  return {
    ...strategiesOfKey(draft, id, from, to),
    services: { ...draft.services, [id]: service },
    clients,
    timeline,
    ...(shown?.service === id && { shown: { ...shown, key: now(shown.key) } }),
  };
}

/** With these keys. One that was renamed stays of its kind, and no kind is told of keys that are gone. */
function withKinds(
  { keys, ...rest }: ServiceSettings,
  initial: ServiceSettings['initial'],
  renamed?: { readonly from: string; readonly to: string },
): ServiceSettings {
  if (!keys) return { ...rest, initial };
  const groupOf = (name: string) => groupAmong(Object.keys(keys), name);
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
  const left = strategiesOfKey(draft, id, gone, null);
  return fitted({ ...left, services: { ...draft.services, [id]: service } }, id);
}

/** In the same place: the first service is the one the screen is about. */
function renamedKey<T>(record: Readonly<Record<string, T>>, from: string, to: string) {
  return Object.fromEntries(
    Object.entries(record).map(([key, value]) => [key === from ? to : key, value]),
  );
}

/** The addresses of a bank's customers go with its name. */
export function withServiceName(before: Scenario, from: string, to: string): Scenario {
  const now = (key: string): string =>
    key.startsWith(`${from}:`) ? to + key.slice(from.length) : key;
  const draft = Object.keys(before.services[from]?.initial ?? {})
    .filter((key) => keepersOf(before, from, key).length > 1)
    .reduce((next, key) => withWalletName(next, from, key, now(key)), withPayees(before, now));
  const { crowd, shown } = draft;
  return {
    ...strategiesNaming(draft, 'services', (id) => (id === from ? to : id)),
    services: renamedKey(limitsNaming(draft.services, from, to), from, to),
    clients: draft.clients.map((client) =>
      client.service === from ? { ...client, service: to } : client,
    ),
    timeline: draft.timeline.map((act) =>
      'service' in act && act.service === from ? { ...act, service: to } : act,
    ),
    ...(crowd?.service === from && { crowd: { ...crowd, service: to } }),
    ...(shown?.service === from && { shown: { ...shown, service: to } }),
  };
}

/** A phone that uses another service. */
export function withServiceOf(draft: Scenario, client: string, service: string): Scenario {
  const moved = draft.clients.map((each) => (each.id === client ? { ...each, service } : each));
  const serviceOf = new Map(moved.map((each) => [each.id, each.service]));
  // Nobody follows what happens at another service.
  const clients = moved.map((each) =>
    follower(each, (id) => (serviceOf.get(id) === each.service ? id : null)),
  );
  return fitted({ ...draft, clients }, service);
}

/** Without that service; whoever used it uses the first that is left. */
export function withoutService(draft: Scenario, gone: string): Scenario {
  const { [gone]: _, ...services } = draft.services;
  const [next] = Object.keys(services);
  if (next === undefined) return draft;
  const clients = draft.clients.map((client) =>
    client.service === gone ? { ...client, service: next } : client,
  );
  const { shown, ...rest } = strategiesNaming(draft, 'services', (id) => (id === gone ? null : id));
  const { crowd } = draft;
  const { service: _service, ...anybody } = crowd ?? {};
  const left = crowd?.service === gone && { crowd: anybody as typeof crowd };
  const timeline = draft.timeline.filter((act) => !('service' in act) || act.service !== gone);
  const looks = shown && shown.service !== gone && { shown };
  return fitted({ ...rest, services, clients, timeline, ...left, ...looks }, next);
}
