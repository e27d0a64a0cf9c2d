/** The slow slice: what panels, phones and chips know, derived from one simulation. */
import type {
  ClientId,
  ClientSettings,
  Micros,
  OperationRecord,
  Run,
  Scenario,
  Simulation,
  Value,
} from '../../engine/index.ts';
import { asOf, skippedIn } from '../../engine/index.ts';
import { groupsIn, mainService } from './groups.ts';
import { holdingsOf } from './holdings.ts';
import { isAbout, keyOf, lookedAt, measuredPart } from './looked.ts';
import type { LookedAt } from './looked.ts';
import { shownPeriods } from './metrics.ts';
import type { Phone, Slice } from './slice-types.ts';
import { soldOf } from './sold.ts';
import { outOfDate } from './out-of-date.ts';
import { refusingIn } from './refusing.ts';

/** What an answer told its owner about the key: the version and rupees it named, or null. */
function told(record: OperationRecord): Value | null {
  if (record.outcome === 'declined') return record.seen ?? null;
  if (record.outcome !== 'ok') return null;
  if (record.op.f === 'read') return record.seen ?? null;
  const { data, is } = record.reply ?? {};
  return data === undefined ? null : { id: record.id, data, ...(is !== undefined && { is }) };
}

function phoneOf(
  simulation: Simulation,
  client: ClientSettings,
  index: ClientId,
  looked: LookedAt,
): Phone {
  const { key } = looked;
  const own = simulation.operations.ofClient(index);
  // Everybody knew the balance the run began with.
  const initial = simulation.scenario.services[client.service]?.initial[key] ?? null;
  let known: Value = { id: 0, ...simulation.begins(client.service, key) };
  let toldAt: Micros = 0;
  let latest: Micros | undefined;
  for (const record of own.toSorted((a, b) => a.finishedIndex - b.finishedIndex)) {
    const value = record.op.key === key ? told(record) : null;
    if (!value) continue;
    known = value;
    toldAt = record.finishedAt;
    latest = asOf(record);
  }
  // Of the same phone's other questions nothing is told here.
  const last = own.findLast(({ op }) => op.key === key) ?? null;
  const waits = own.some((record) => record.outcome === null && record !== last);
  return {
    client: client.id,
    name: client.id,
    key,
    balance: known.data,
    shown: simulation.show(client.service, key, known),
    toldAt: initial === null && toldAt === 0 ? null : toldAt,
    ...(latest !== undefined && { asOf: latest }),
    last,
    ...(waits && { waits }),
    outOfDateBy: outOfDate(simulation, looked, known, toldAt),
    session: simulation.session(index),
  };
}

function signsOf(simulation: Simulation, { key }: LookedAt): Slice['signs'] {
  const services = Object.keys(simulation.scenario.services);
  // Two services may call by one name what each keeps in its own way.
  const signs = simulation.replicas.map(({ slot, service }) => {
    const value = simulation.held(slot, key);
    return value ? simulation.show(services[service]!, key, value) : null;
  });
  return signs.some((shown) => shown !== null) ? signs : null;
}

const SECOND = 1_000_000;

/** Whole seconds of age: nothing new is told with every heartbeat. */
function looksOf(
  simulation: Simulation,
  { service, key, isBoard, settings }: LookedAt,
): Pick<Slice, 'looks'> {
  if (!isBoard && settings.dynamo?.age !== true) return {};
  const looks = simulation
    .looks(service, key)
    .map((look) => (look?.age === undefined ? look : { age: look.age - (look.age % SECOND) }));
  return isBoard || looks.some((look) => look?.age !== undefined) ? { looks } : {};
}

function leaderOf(simulation: Simulation, { service }: LookedAt): string | null {
  const own = Object.keys(simulation.scenario.services).indexOf(service);
  let best: { host: number; term: number } | null = null;
  for (const replica of simulation.replicas) {
    const facts = simulation.facts(replica.slot);
    if (replica.service !== own || !replica.up || facts?.role !== 'leader') continue;
    if (!best || facts.term > best.term) best = { host: replica.host, term: facts.term };
  }
  return best ? (simulation.scenario.hosts[best.host]?.id ?? null) : null;
}

/** Since when some cable has been cut without a break, null when every cable is whole. */
function cutSinceOf(run: Run, simulation: Simulation): Micros | null {
  if (simulation.cuts.every((where) => where < 0)) return null;
  const cut = new Set<string>();
  let since: Micros | null = null;
  const acts = [...simulation.scenario.timeline, ...run.interventions];
  for (const act of acts.toSorted((a, b) => a.at - b.at)) {
    if (act.at > simulation.now) break;
    if (act.kind === 'cut') {
      if (cut.size === 0) since = act.at;
      for (const fibre of act.fibres) cut.add(fibre);
    } else if (act.kind === 'heal') for (const fibre of act.fibres) cut.delete(fibre);
  }
  return since;
}

/**
 * The replica that asks round for an open hand-made operation and has not gathered enough; read
 * from the newest `gathering` line of the chronicle.
 */
function gatheringOf(simulation: Simulation): Slice['gathering'] {
  const open = simulation.hands.filter((record) => record.outcome === null);
  if (open.length === 0) return null;
  let newest: { last: Micros; slot: number; have: number; of: number; need: number } | null = null;
  for (const { last, slot, happening } of simulation.chronicle) {
    if (happening.kind !== 'gathering' || last < (newest?.last ?? 0)) continue;
    newest = { last, slot, have: happening.have, of: happening.of, need: happening.need };
  }
  if (!newest || open.every(({ invokedAt }) => newest.last < invokedAt)) return null;
  const { slot, have, of, need } = newest;
  const host = simulation.scenario.hosts[simulation.replicas[slot]?.host ?? -1];
  return host && have < need ? { host: host.id, have, of, need } : null;
}

function skippedOf(simulation: Simulation): Pick<Slice, 'skipped'> {
  // A request of this very instant may still be sent.
  const skipped = skippedIn(simulation).filter(({ at }) => at < simulation.now);
  const [first] = skipped;
  return first ? { skipped: { count: skipped.length, client: first.client, at: first.at } } : {};
}

/** Grow with every message: a slice for each would say next to nothing new. */
const RESTLESS = [
  'time',
  'prefixHash',
  'traceHash',
  'traffic',
  'samples',
  'marks',
  'compared',
  'outOfDateBy',
];

/** Two slices with equal keys say the same. */
export function sliceKey(slice: Slice): string {
  const { operations, violations, lostWrites, seconds: _, ...rest } = slice;
  const late = slice.phones.map(({ outOfDateBy }) => outOfDateBy !== null);
  // How many operations have ended, the meters say.
  const lengths = [operations.length, violations.length, lostWrites.length];
  return JSON.stringify([lengths, late, rest], (name, value: unknown) =>
    RESTLESS.includes(name) ? undefined : value,
  );
}

/**
 * The slice at the simulation's own time. `run` says which interventions were made, `scenario` what is looked
 * at: of several services, or things that one keeps, the page hears of that one.
 */
export function takeSlice(
  simulation: Simulation,
  run: Run,
  scenario: Scenario = simulation.scenario,
): Slice {
  const looked = lookedAt(scenario);
  const { service } = looked;
  const part = measuredPart(scenario);
  const mode = simulation.mode(service);
  const {
    verdict,
    violations,
    lostWrites,
    agree,
    convergedAt,
    stuckSince,
    formal,
    freshness,
    epoch,
    periods,
    seconds,
    underRule: _,
    ...measures
  } = simulation.measures(part);
  const cuts: Record<string, number> = {};
  for (const [index, where] of simulation.cuts.entries()) {
    const fibre = scenario.fibres[index];
    if (fibre && where >= 0) cuts[fibre.id] = where;
  }
  const groups = groupsIn(simulation, Object.keys(cuts), scenario);
  const operations = part ? simulation.history.filter(isAbout(looked)) : simulation.history;
  const flows = looked.isFlow || looked.isBehindFlows ? simulation.flows?.seen(service) : undefined;
  return {
    time: simulation.now,
    prefixHash: simulation.prefixHash(),
    traceHash: simulation.traceHash(),
    operations,
    verdict,
    violations,
    lostWrites,
    agree,
    convergedAt,
    stuckSince,
    formal,
    freshness,
    epoch,
    periods: shownPeriods(scenario, periods),
    seconds,
    sold: soldOf(scenario, () => simulation.history),
    cuts,
    cutSince: cutSinceOf(run, simulation),
    signs: signsOf(simulation, looked),
    ...looksOf(simulation, looked),
    keepers: simulation.keepers(service, looked.key),
    groups,
    ...refusingIn(simulation, scenario, groups),
    ...skippedOf(simulation),
    switched: mode === mainService(scenario).mode ? null : mode,
    phones: scenario.clients.flatMap((client, index) => {
      const key = keyOf(scenario, looked, client);
      return key === null ? [] : [phoneOf(simulation, client, index, { ...looked, key })];
    }),
    ...(flows && { flows }),
    ...holdingsOf(simulation, looked, operations, flows),
    leader: leaderOf(simulation, looked),
    meters: { ...measures, queues: simulation.queues },
    gathering: gatheringOf(simulation),
    faults: simulation.faults,
  };
}
