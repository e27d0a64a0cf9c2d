/**
 * Converts an intervention to the form that the kernel uses, in which hosts, fibres, clients and
 * services are indexes instead of names.
 */

import type { HostPair } from '../kernel/pairs.ts';
import type { ResolvedIntervention, ModeTransition } from '../kernel/spec.ts';
import { packOperationId } from '../model.ts';
import type { ProtocolInfo, Micros } from '../model.ts';
import { replicaIdsOnHosts } from '../protocol/record.ts';
import { parseSetInterventionPath } from '../scenario/set-path.ts';
import type { Intervention, Mode, Scenario } from '../scenario/types.ts';

interface Unknown {
  readonly unknownId: string;
}

class UnknownName extends Error {
  readonly id: string;

  constructor(id: string) {
    super(`nothing is called ${id}`);
    this.id = id;
  }
}

function position(items: readonly { readonly id: string }[], id: string): number {
  const found = items.findIndex((item) => item.id === id);
  if (found < 0) throw new UnknownName(id);
  return found;
}

/** Returns a service's protocol after a mode switch, and the function that converts its replicas. */
export type ModeSwitchResolver = (
  service: string,
  mode: Mode,
  at: Micros,
) => { readonly protocol: ProtocolInfo; readonly succeed: ModeTransition };

export function resolveIntervention(
  scenario: Scenario,
  intervention: Intervention,
  switching: ModeSwitchResolver,
): ResolvedIntervention | Unknown {
  try {
    return resolve(scenario, intervention, switching);
  } catch (problem) {
    if (problem instanceof UnknownName) return { unknownId: problem.id };
    throw problem;
  }
}

function serviceWith({ services }: Scenario, id: string, named: readonly string[] = []) {
  const all = services[id]?.hosts;
  if (!all) throw new UnknownName(id);
  const unknownHost = named.find((host) => !all.includes(host));
  if (unknownHost !== undefined) throw new UnknownName(unknownHost);
  return { service: Object.keys(services).indexOf(id), all };
}

function resolve(
  scenario: Scenario,
  intervention: Intervention,
  switching: ModeSwitchResolver,
): ResolvedIntervention {
  const { at } = intervention;
  const fibre = (id: string): number => position(scenario.fibres, id);
  const host = (id: string): number => position(scenario.hosts, id);
  switch (intervention.kind) {
    case 'cut': {
      const fibres = intervention.fibres.map(fibre);
      return { kind: 'cut', at, fibres, ...(intervention.where && { where: intervention.where }) };
    }
    case 'heal':
      return { kind: 'heal', at, fibres: intervention.fibres.map(fibre) };
    case 'crash': {
      const { losesMessages } = intervention;
      return {
        kind: 'crash',
        at,
        host: host(intervention.host),
        ...(losesMessages && { losesMessages }),
      };
    }
    case 'restart':
    case 'pause':
    case 'resume':
      return { kind: intervention.kind, at, host: host(intervention.host) };
    case 'invoke':
      return {
        kind: 'invoke',
        at,
        client: position(scenario.clients, intervention.client),
        request: intervention.request,
      };
    case 'block':
    case 'unblock':
    case 'hold':
    case 'release': {
      const pairs = intervention.pairs.map(([from, to]): HostPair => [host(from), host(to)]);
      return { kind: intervention.kind, at, pairs };
    }
    case 'skew':
    case 'timeout':
      return { ...intervention, host: host(intervention.host) };
    case 'give-up':
    case 'resend':
      return { ...intervention, client: position(scenario.clients, intervention.client) };
    case 'set':
      return resolveSet(scenario, intervention);
    case 'storm':
      return {
        kind: 'storm',
        at,
        fibres: intervention.fibres.map(fibre),
        duration: intervention.duration,
      };
    case 'move':
      return resolveMove(scenario, intervention);
    case 'message':
      return resolveMessage(scenario, intervention);
    case 'answer': {
      const client = position(scenario.clients, intervention.client);
      return { kind: 'answer', at, client, replyValue: intervention.replyValue ?? null };
    }
    case 'takeover':
    case 'transfer':
      return resolveNewLeader(scenario, intervention);
    case 'members': {
      const { service, all } = serviceWith(scenario, intervention.service, intervention.hosts);
      return { kind: 'members', at, service, members: replicaIdsOnHosts(all, intervention.hosts) };
    }
    case 'switch': {
      const { service } = serviceWith(scenario, intervention.service);
      const next = switching(intervention.service, intervention.mode, at);
      return { kind: 'switch', at, service, mode: intervention.mode, ...next };
    }
  }
}

function resolveNewLeader(
  scenario: Scenario,
  intervention: Extract<Intervention, { kind: 'takeover' | 'transfer' }>,
): ResolvedIntervention {
  const voters = [intervention.host, ...(intervention.hosts ?? [])];
  const { service, all } = serviceWith(scenario, intervention.service, voters);
  const members = intervention.hosts ? replicaIdsOnHosts(all, voters) : null;
  const delay = (intervention.kind === 'takeover' && intervention.delay) || 0;
  return {
    kind: intervention.kind,
    at: intervention.at,
    service,
    to: all.indexOf(intervention.host),
    members,
    delay,
  };
}

function resolveSet(
  scenario: Scenario,
  { at, path, value }: Extract<Intervention, { kind: 'set' }>,
): ResolvedIntervention {
  const target = parseSetInterventionPath(path);
  if (!target) throw new UnknownName(path);
  const { what, id } = target;
  if (what === 'rate') return { kind: 'set', at, what, index: 0, value };
  const index = position(what === 'disk' ? scenario.hosts : scenario.fibres, id);
  return { kind: 'set', at, what, index, value };
}

function resolveMessage(
  { hosts, clients }: Scenario,
  { at, action, message, duration = Infinity }: Extract<Intervention, { kind: 'message' }>,
): ResolvedIntervention {
  const { class: messageClass, between, relayed = false, serves, nth = 0 } = message;
  return {
    kind: 'message',
    at,
    action,
    messageClass,
    hosts: between ? [position(hosts, between[0]), position(hosts, between[1])] : null,
    relayed,
    serves: serves ? packOperationId(position(clients, serves.client), serves.operation) : 0,
    nth,
    duration,
  };
}

/** Resolves the names in a `move` intervention to indexes: the client, and its new replica and site. */
function resolveMove(
  scenario: Scenario,
  { at, client: id, host }: Extract<Intervention, { kind: 'move' }>,
): ResolvedIntervention {
  const client = position(scenario.clients, id);
  let first = 0;
  for (const [name, { hosts }] of Object.entries(scenario.services)) {
    if (name === scenario.clients[client]!.service) {
      const replica = hosts.indexOf(host);
      if (replica < 0) throw new UnknownName(host);
      const there = scenario.hosts[position(scenario.hosts, host)]!;
      const { host: homeHost, site: home, stationary } = scenario.clients[client]!;
      // Normally the client moves to the site of its new host. It uses its original site instead if
      // it is stationary, or if it is returning to its original host.
      const place = position(scenario.sites, stationary || host === homeHost ? home : there.site);
      return { kind: 'move', at, client, slot: first + replica, replica, place };
    }
    first += hosts.length;
  }
  throw new UnknownName(host);
}

export function resolveInterventionOrThrow(
  scenario: Scenario,
  intervention: Intervention,
  switching: ModeSwitchResolver,
): ResolvedIntervention {
  const resolved = resolveIntervention(scenario, intervention, switching);
  if ('unknownId' in resolved) throw new Error(`nothing is called ${resolved.unknownId}`);
  return resolved;
}
