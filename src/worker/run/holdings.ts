/** Computes extra details for each host on the map, such as the host's contribution to a counter. */
import { SECOND } from '../../engine/internal.ts';
import type {
  Key,
  OperationRecord,
  Scenario,
  Simulation,
  FlowsSeen,
} from '../../engine/internal.ts';
import type { ServiceSign, Holdings } from '../shared/summary-types.ts';
import { isFlow, shardsOf, valueKindOfKey } from '../shared/focus.ts';
import type { Focus } from '../shared/focus.ts';

/** Picks a service's key to display: `inView` if the service has it, else a key that a client uses, else its first key. */
function shownKeyOf(
  { services, clients }: Scenario,
  service: string,
  inView: Key,
): Key | undefined {
  const { initial } = services[service]!;
  if (Object.hasOwn(initial, inView)) return inView;
  const phone = clients.find(({ key }) => key !== undefined && Object.hasOwn(initial, key));
  return phone?.key ?? Object.keys(initial)[0];
}

function serviceSignsOf(simulation: Simulation, focus: Focus, flows: FlowsSeen | undefined) {
  const { scenario, replicas } = simulation;
  const ids = Object.keys(scenario.services);
  const signs = new Map<string, ServiceSign>();
  for (const { slot, host: index, service: at } of replicas) {
    const host = scenario.hosts[index]!.id;
    const serviceId = ids[at]!;
    const isWanted = focus.settings.hosts.includes(host)
      ? focus.isFlow && serviceId === focus.service
      : !signs.has(host);
    const key = isWanted ? shownKeyOf(scenario, serviceId, focus.key) : undefined;
    if (key === undefined) continue;
    const settings = scenario.services[serviceId]!;
    const valueKind = isFlow(settings, key) ? 'unfinished' : valueKindOfKey(settings, key);
    const value =
      valueKind === 'unfinished' ? flows?.unfinished[slot] : simulation.held(slot, key)?.data;
    signs.set(host, { serviceId, key, valueKind, value: value ?? null });
  }
  return signs.size > 0 && { serviceSigns: Object.fromEntries(signs) };
}

function contributionsOf({ services }: Scenario, key: Key, asked: readonly OperationRecord[]) {
  const sums = new Map<string, number>();
  for (const { op, outcome, service, replica } of asked) {
    if (outcome !== 'ok' || op.key !== key || op.f !== 'update' || op.change.kind === 'act')
      continue;
    const host = services[service]!.hosts[replica]!;
    const { kind, amount } = op.change;
    sums.set(host, (sums.get(host) ?? 0) + (kind === 'add' ? amount : -amount));
  }
  return Object.fromEntries(sums);
}

function lackingOf(simulation: Simulation, focus: Focus, asked: readonly OperationRecord[]) {
  const { scenario, replicas, now } = simulation;
  const { key, service, settings } = focus;
  const settled = asked.filter(({ finishedAt }) => now - finishedAt >= SECOND);
  const total = Object.values(contributionsOf(scenario, key, settled)).reduce((a, b) => a + b, 0);
  const all = Object.values(contributionsOf(scenario, key, asked)).reduce((a, b) => a + b, 0);
  const index = Object.keys(scenario.services).indexOf(service);
  return Object.fromEntries(
    replicas.flatMap(({ slot, host, service: at }) => {
      const value = at === index ? simulation.held(slot, key)?.data : null;
      if (typeof value !== 'number') return [];
      const applied = value - (settings.initial[key] ?? 0);
      const isShort = Math.sign(total) * (total - applied) > 0 && applied !== all;
      return isShort ? [[scenario.hosts[host]!.id, Math.abs(all - applied)]] : [];
    }),
  );
}

function belowZeroOf({ scenario, replicas }: Simulation, focus: Focus) {
  const index = Object.keys(scenario.services).indexOf(focus.service);
  return Object.fromEntries(
    replicas.flatMap(({ service, host, state, protocol }) => {
      if (service !== index || !state) return [];
      const below = protocol.versions(state).filter(({ value }) => (value.data ?? 0) < 0);
      return [[scenario.hosts[host]!.id, below.map(({ key }) => key)]];
    }),
  );
}

/**
 * Computes what the map shows about each host, such as the writes that it lacks. `focus` identifies the displayed key,
 * and `asked` lists the operations on it.
 */
export function holdingsOf(
  simulation: Simulation,
  focus: Focus,
  asked: readonly OperationRecord[],
  flows: FlowsSeen | undefined,
): Holdings {
  return {
    ...serviceSignsOf(simulation, focus, flows),
    ...(focus.isSumOfWrites && {
      contributions: contributionsOf(simulation.scenario, focus.key, asked),
      // Report no missing writes for a sharded value: a shard is not expected to have other shards' writes.
      missingAmountByHost:
        shardsOf(simulation.scenario).length > 0 ? {} : lackingOf(simulation, focus, asked),
      belowZero: belowZeroOf(simulation, focus),
    }),
  };
}
