/**
 * Encodes a run's interventions (its requests and faults) as a flat list of integers, for version 1
 * share links.
 *
 * Each intervention is written as a code, the time since the previous intervention, and then its
 * arguments. Hosts, fibres, clients, keys and services are written as indexes into the resolved
 * scenario. New codes may be added, but an existing code must never change, because links that
 * users have already shared must keep working.
 *
 * The codes and their arguments are:
 * - 0 cut, 2 heal: count, fibres...
 * - 1 cut: count, fibres..., where...
 * - 3 crash, 4 restart, 12 pause, 13 resume: host
 * - 5 check: client, key
 * - 6 pay, 7 add, 21 replace: client, key, amount
 * - 8 block, 9 unblock, 10 hold, 11 release: count, from, to...
 * - 14 skew: host, offset
 * - 15 set: what (loss, extra, disk, rate), fibre or host (omitted for rate), value (loss in
 *   millionths)
 * - 16 storm: count, fibres..., duration
 * - 17 move: client, host
 * - 18 members: service, count, hosts...
 * - 19 switch: service, mode
 * - 20 message: action, class, from, to, relayed, client, operation, nth, duration
 * - 22 act: client, key, index among the data type's actions, fields in order...
 * - 23 answer: client, count (0 or 1), reply value...
 * - 24 takeover, 25 transfer: service, host, delay, count, hosts...
 * - 26 crash that loses its messages: host
 * - 27 timeout: host, timer
 * - 28 give-up, 29 resend: client
 *
 * In code 20, the hosts and the client are 1-based, and 0 means none. In codes 22 and 27, a string
 * is written as its length followed by its UTF-16 code units.
 */
import {
  actionSpecsOfKey,
  parseSetInterventionPath,
  formatSetInterventionPath,
  LOSS_PROBABILITY_SCALE,
} from '../../engine/internal.ts';
import type {
  ClientRequest,
  ActionSpec,
  Intervention,
  MessageSelector,
  Scenario,
} from '../../engine/internal.ts';
import { PackedNumberReader } from './number-reader.ts';
import {
  LINK_MODES,
  MESSAGE_ACTIONS,
  MESSAGE_CLASSES,
  LINK_SETTABLE_PROPERTIES,
} from './tables.ts';

/**
 * Encodes interventions as numbers for a share link. `scenario` must be resolved, so that their ids can be looked up.
 */
export function packInterventions(
  interventions: readonly Intervention[],
  scenario: Scenario,
): number[] {
  const numbers: number[] = [];
  let clock = 0;
  for (const intervention of interventions) {
    const [code, ...rest] = pack(intervention, scenario);
    numbers.push(code!, intervention.at - clock, ...rest);
    clock = intervention.at;
  }
  return numbers;
}

function pack(intervention: Intervention, scenario: Scenario): number[] {
  const fibreAt = (id: string): number => scenario.fibres.findIndex((fibre) => fibre.id === id);
  const hostAt = (id: string): number => scenario.hosts.findIndex((host) => host.id === id);
  const clientAt = (id: string): number => scenario.clients.findIndex((client) => client.id === id);
  const serviceAt = (id: string): number => Object.keys(scenario.services).indexOf(id);
  switch (intervention.kind) {
    case 'cut': {
      const { fibres, where } = intervention;
      return [where ? 1 : 0, fibres.length, ...fibres.map(fibreAt), ...(where ?? [])];
    }
    case 'heal':
      return [2, intervention.fibres.length, ...intervention.fibres.map(fibreAt)];
    case 'crash':
      return [intervention.losesMessages ? 26 : 3, hostAt(intervention.host)];
    case 'restart':
    case 'pause':
    case 'resume':
      return [HOST_CODES[intervention.kind], hostAt(intervention.host)];
    case 'block':
    case 'unblock':
    case 'hold':
    case 'release': {
      const { kind, pairs } = intervention;
      return [8 + PAIR_KINDS.indexOf(kind), pairs.length, ...pairs.flat().map(hostAt)];
    }
    case 'skew':
      return [14, hostAt(intervention.host), intervention.offset];
    case 'set':
      return packSet(intervention, fibreAt, hostAt);
    case 'storm': {
      const { fibres, duration } = intervention;
      return [16, fibres.length, ...fibres.map(fibreAt), duration];
    }
    case 'move':
      return [17, clientAt(intervention.client), hostAt(intervention.host)];
    case 'members': {
      const { service, hosts } = intervention;
      return [18, serviceAt(service), hosts.length, ...hosts.map(hostAt)];
    }
    case 'takeover':
    case 'transfer': {
      const { kind, service, host, hosts = [] } = intervention;
      const delay = (intervention.kind === 'takeover' && intervention.delay) || 0;
      const where = [serviceAt(service), hostAt(host)];
      return [kind === 'takeover' ? 24 : 25, ...where, delay, hosts.length, ...hosts.map(hostAt)];
    }
    case 'switch':
      return [19, serviceAt(intervention.service), LINK_MODES.indexOf(intervention.mode)];
    case 'message':
      return packMessage(intervention, scenario, hostAt);
    case 'answer': {
      const { client, replyValue } = intervention;
      return [23, clientAt(client), ...(replyValue === undefined ? [0] : [1, replyValue])];
    }
    case 'timeout':
      return [27, hostAt(intervention.host), ...packField(intervention.timer)];
    case 'give-up':
    case 'resend':
      return [intervention.kind === 'give-up' ? 28 : 29, clientAt(intervention.client)];
    case 'invoke':
      return packInvoke(intervention, scenario);
  }
}

const HOST_CODES = { restart: 4, pause: 12, resume: 13 } as const;
const PAIR_KINDS = ['block', 'unblock', 'hold', 'release'] as const;

function packSet(
  { path, value }: Extract<Intervention, { kind: 'set' }>,
  fibreAt: (id: string) => number,
  hostAt: (id: string) => number,
): number[] {
  const target = parseSetInterventionPath(path);
  if (!target) throw new Error(`${path} cannot be set`);
  const { what, id } = target;
  if (what === 'rate') return [15, LINK_SETTABLE_PROPERTIES.indexOf(what), value];
  const index = what === 'disk' ? hostAt(id) : fibreAt(id);
  const whole = what === 'loss' ? Math.round(value * LOSS_PROBABILITY_SCALE) : value;
  return [15, LINK_SETTABLE_PROPERTIES.indexOf(what), index, whole];
}

function packMessage(
  { action, message, duration = 0 }: Extract<Intervention, { kind: 'message' }>,
  { clients }: Scenario,
  hostAt: (id: string) => number,
): number[] {
  const { class: messageClass, between, relayed, serves, nth = 0 } = message;
  return [
    20,
    MESSAGE_ACTIONS.indexOf(action),
    MESSAGE_CLASSES.indexOf(messageClass),
    ...(between ? between.map((id) => hostAt(id) + 1) : [0, 0]),
    relayed ? 1 : 0,
    serves ? clients.findIndex(({ id }) => id === serves.client) + 1 : 0,
    serves?.operation ?? 0,
    nth,
    duration,
  ];
}

const CHANGE_CODES = { pay: 6, add: 7, set: 21 } as const;

function packInvoke(
  { client: id, request }: Extract<Intervention, { kind: 'invoke' }>,
  scenario: Scenario,
): number[] {
  const client = scenario.clients.findIndex((candidate) => candidate.id === id);
  const key = keysOf(scenario, client).indexOf(request.key);
  if (request.kind === 'check') return [5, client, key];
  const { change } = request;
  if (change.kind === 'act') {
    const acts = actsAt(scenario, client, request.key);
    const position = acts.findIndex(({ name }) => name === change.name);
    const fields = acts[position]!.fields.flatMap(({ name }) => packField(change.fields[name]!));
    return [22, client, key, position, ...fields];
  }
  return [CHANGE_CODES[change.kind], client, key, change.amount];
}

const packField = (value: string | number): number[] =>
  typeof value === 'number'
    ? [value]
    : [value.length, ...Array.from({ length: value.length }, (_, at) => value.charCodeAt(at))];

function actsAt(scenario: Scenario, client: number, key: string): readonly ActionSpec[] {
  const service = scenario.services[scenario.clients[client]?.service ?? ''];
  return service ? actionSpecsOfKey(service, key) : [];
}

function keysOf(scenario: Scenario, client: number): string[] {
  const service = scenario.services[scenario.clients[client]?.service ?? ''];
  return Object.keys(service?.initial ?? {});
}

/** Decodes a share link's interventions. Returns null if the list is truncated or has an invalid code or index. */
export function unpackInterventions(
  numbers: readonly number[],
  scenario: Scenario,
): Intervention[] | null {
  const reader = new PackedNumberReader(numbers);
  const interventions: Intervention[] = [];
  let clock = 0;
  while (!reader.done) {
    const code = reader.next();
    clock += reader.next();
    const intervention = unpack(code, clock, reader, scenario);
    if (intervention === null || reader.isCorrupt) return null;
    interventions.push(intervention);
  }
  return interventions;
}

function unpack(
  code: number,
  at: number,
  reader: PackedNumberReader,
  scenario: Scenario,
): Intervention | null {
  const { fibres, hosts, clients } = scenario;
  switch (code) {
    case 0:
    case 2:
      return { kind: code === 0 ? 'cut' : 'heal', at, fibres: reader.idsOf(fibres) };
    case 1: {
      const cut = reader.idsOf(fibres);
      return { kind: 'cut', at, fibres: cut, where: reader.nextNumbers(cut.length) };
    }
    case 3:
    case 4:
      return { kind: code === 3 ? 'crash' : 'restart', at, host: reader.idOf(hosts) };
    case 5:
    case 6:
    case 7:
    case 21:
    case 22:
      return unpackInvoke(code, at, reader, scenario);
    case 8:
    case 9:
    case 10:
    case 11: {
      const count = reader.next();
      const ids = reader.idsAt(count * 2, hosts);
      const pairs = Array.from({ length: ids.length / 2 }, (_, i): [string, string] => [
        ids[2 * i]!,
        ids[2 * i + 1]!,
      ]);
      return { kind: PAIR_KINDS[code - 8]!, at, pairs };
    }
    case 12:
      return { kind: 'pause', at, host: reader.idOf(hosts) };
    case 13:
      return { kind: 'resume', at, host: reader.idOf(hosts) };
    case 14:
      return { kind: 'skew', at, host: reader.idOf(hosts), offset: reader.next() };
    case 15: {
      const what = LINK_SETTABLE_PROPERTIES[reader.next()];
      if (what === undefined) return null;
      const id = what === 'rate' ? '' : reader.idOf(what === 'disk' ? hosts : fibres);
      const value = what === 'loss' ? reader.next() / LOSS_PROBABILITY_SCALE : reader.next();
      return { kind: 'set', at, path: formatSetInterventionPath({ what, id }), value };
    }
    case 16:
      return { kind: 'storm', at, fibres: reader.idsOf(fibres), duration: reader.next() };
    case 17:
      return { kind: 'move', at, client: reader.idOf(clients), host: reader.idOf(hosts) };
    case 18: {
      const service = Object.keys(scenario.services)[reader.next()];
      return service === undefined
        ? null
        : { kind: 'members', at, service, hosts: reader.idsOf(hosts) };
    }
    case 19: {
      const service = Object.keys(scenario.services)[reader.next()];
      const mode = LINK_MODES[reader.next()];
      return service && mode ? { kind: 'switch', at, service, mode } : null;
    }
    case 20:
      return unpackMessage(at, reader, scenario);

    case 23: {
      const client = reader.idOf(clients);
      const [replyValue, ...more] = reader.nextNumbers(reader.next());
      if (more.length > 0) return null;
      return { kind: 'answer', at, client, ...(replyValue !== undefined && { replyValue }) };
    }
    case 24:
    case 25:
      return unpackLeader(code, at, reader, scenario);
    case 26:
      return { kind: 'crash', at, host: reader.idOf(hosts), losesMessages: true };
    case 27:
      return { kind: 'timeout', at, host: reader.idOf(hosts), timer: reader.text() };
    case 28:
    case 29:
      return { kind: code === 28 ? 'give-up' : 'resend', at, client: reader.idOf(clients) };
    default:
      return null;
  }
}

function unpackLeader(
  code: 24 | 25,
  at: number,
  reader: PackedNumberReader,
  scenario: Scenario,
): Intervention | null {
  const service = Object.keys(scenario.services)[reader.next()];
  const host = reader.idOf(scenario.hosts);
  const delay = reader.next();
  const hosts = reader.idsOf(scenario.hosts);
  if (service === undefined) return null;
  const fields = { at, service, host, ...(hosts.length > 0 && { hosts }) };
  if (code === 25) return delay === 0 ? { kind: 'transfer', ...fields } : null;
  return { kind: 'takeover', ...fields, ...(delay !== 0 && { delay }) };
}

function unpackMessage(
  at: number,
  reader: PackedNumberReader,
  scenario: Scenario,
): Intervention | null {
  const action = MESSAGE_ACTIONS[reader.next()];
  const messageClass = MESSAGE_CLASSES[reader.next()];
  const ends = reader.nextNumbers(2);
  const relayed = reader.next() === 1;
  const client = reader.next();
  const operation = reader.next();
  const nth = reader.next();
  const duration = reader.next();
  const between = ends.flatMap((place) => scenario.hosts[place - 1]?.id ?? []);
  const whose = scenario.clients[client - 1]?.id;
  const isBetween = ends.some((place) => place !== 0);
  if (!action || !messageClass || (isBetween && between.length < 2)) return null;
  if (client !== 0 && whose === undefined) return null;
  const message: MessageSelector = {
    class: messageClass,
    ...(isBetween && { between: [between[0]!, between[1]!] }),
    ...(relayed && { relayed }),
    ...(whose !== undefined && { serves: { client: whose, operation } }),
    ...(nth > 0 && { nth }),
  };
  return { kind: 'message', at, action, message, ...(duration > 0 && { duration }) };
}

function unpackInvoke(
  code: number,
  at: number,
  reader: PackedNumberReader,
  scenario: Scenario,
): Intervention | null {
  const position = reader.next();
  const client = scenario.clients[position]?.id;
  const key = keysOf(scenario, position)[reader.next()];
  if (client === undefined || key === undefined) return null;
  const invoke = (request: ClientRequest): Intervention => ({
    kind: 'invoke',
    at,
    client,
    request,
  });
  if (code === 5) return invoke({ kind: 'check', key });
  if (code !== 22) {
    const kind = code === 6 ? 'pay' : code === 7 ? 'add' : 'set';
    return invoke({ kind: 'change', key, change: { kind, amount: reader.next() } });
  }
  const form = actsAt(scenario, position, key)[reader.next()];
  if (form === undefined) return null;
  const fields = form.fields.map(({ name, is }) => [
    name,
    is === 'text' || is === 'key' ? reader.text() : reader.next(),
  ]);
  const change = { kind: 'act' as const, name: form.name, fields: Object.fromEntries(fields) };
  return invoke({ kind: 'change', key, change });
}
