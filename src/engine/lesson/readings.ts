/** Readings of a run: each a recount of its history, or of what its copies hold. README.md defines them. */
import type { OperationRecord } from '../history/history.ts';
import { breaches } from '../measure/invariants.ts';
import type { InvariantName } from '../measure/invariants.ts';
import type { Measures } from '../measure/measures.ts';
import { olderThanTold } from '../measure/read-back.ts';
import { INITIAL } from '../model.ts';
import type { Micros, Value } from '../model.ts';
import { missingIn } from '../scenario/missing.ts';
import { moneyIn } from '../scenario/money.ts';
import { sidesOf } from '../scenario/sides.ts';
import type { Simulation } from '../scenario/simulation.ts';
import type { Intervention, Looked, Scenario } from '../scenario/types.ts';
import { paidBy, takenFrom } from './books.ts';
import { readingOf } from './names.ts';
import type { ReadingKind } from './names.ts';
import type { Sitting } from './scenes.ts';
import type { ReadingValue, Readings } from './types.ts';
import { faultless, stakesIn } from './worlds.ts';
import type { Stakes } from './worlds.ts';

/** A run where it stands, and the service that is read. */
export interface Observed extends Looked {
  readonly simulation: Simulation;
  readonly acts: readonly Intervention[];
  readonly history: readonly OperationRecord[];
  readonly measures: Measures;
}

function lookedIn({ shown, services, clients }: Scenario): Looked {
  const service = Object.keys(services)[0]!;
  const owner = clients.find((one) => one.service === service && one.key !== undefined);
  return shown ?? { service, key: owner?.key ?? Object.keys(services[service]!.initial)[0] ?? '' };
}

/** Valid until the simulation goes on. */
export function observe(simulation: Simulation, { run, shown }: Sitting): Observed {
  const { service, key } = shown ?? lookedIn(simulation.scenario);
  const history = simulation.history.filter((one) => one.service === service);
  const measures = simulation.measures({ service, has: () => true });
  return { simulation, service, key, acts: run.interventions, history, measures };
}

const millis = (micros: Micros | null): number | null =>
  micros === null ? null : Math.round(micros / 1000);
const sum = (numbers: readonly number[]): number => numbers.reduce((all, one) => all + one, 0);
const isOk = ({ outcome }: OperationRecord): boolean => outcome === 'ok';
const isAnswered = (one: OperationRecord): boolean => isOk(one) || one.outcome === 'declined';

const indexOf = (items: readonly { readonly id: string }[], id: string): number =>
  items.findIndex((item) => item.id === id);

function askedBy({ simulation }: Observed, id: string): readonly OperationRecord[] {
  const client = indexOf(simulation.scenario.clients, id);
  return simulation.history.filter((one) => one.client === client);
}

const lastChange = (seen: Observed, id: string): OperationRecord | undefined =>
  askedBy(seen, id).findLast(({ op }) => op.f !== 'read');

function askedAt({ simulation, history }: Observed, id: string): readonly OperationRecord[] {
  const site = indexOf(simulation.scenario.sites, id);
  return history.filter(({ place }) => place === site);
}

/** The service's replicas that run, each with the id of its host. */
export function copiesOf({ simulation, service }: Observed) {
  const { services } = simulation.scenario;
  const index = Object.keys(services).indexOf(service);
  return simulation.replicas
    .filter((replica) => replica.service === index && replica.up)
    .map((replica) => ({ replica, host: services[service]!.hosts[replica.id]! }));
}

/** What its sign shows. A board that would not answer shows nothing. */
export function onSign(seen: Observed, host: string): Value | null {
  const { simulation, service, key } = seen;
  const slot = copiesOf(seen).find((copy) => copy.host === host)?.replica.slot;
  if (slot === undefined) return null;
  const isBoard = simulation.scenario.services[service]!.keys?.[key]?.kind === 'board';
  const isDark = isBoard && !simulation.looks(service, key)[slot];
  return isDark ? null : (simulation.held(slot, key) ?? null);
}

function missed(seen: Observed, host: string): number | null {
  const shown = onSign(seen, host);
  if (!shown) return null;
  const changes = seen.history.filter(({ op }) => op.key === seen.key && op.f !== 'read');
  return changes.length - 1 - changes.findIndex(({ id }) => id === shown.id);
}

function taken(seen: Observed, id: string): number | null {
  const { simulation, service, key, history } = seen;
  const first = simulation.begins(service, key);
  const newest = copiesOf(seen)
    .flatMap(({ replica: { protocol, state } }) => protocol.versions(state!))
    .filter((version) => version.key === key)
    .toSorted((a, b) => b.stamp[0] - a.stamp[0] || b.stamp[1] - a.stamp[1])[0];
  return takenFrom(
    indexOf(simulation.scenario.clients, id),
    history.filter(({ op }) => op.key === key && op.f === 'update'),
    first.data ?? 0,
    newest?.value ?? { ...first, id: INITIAL },
  );
}

function answered(seen: Observed, site: string): number | null {
  const { scenario, now } = seen.simulation;
  const cuts = [...scenario.timeline, ...seen.acts].filter(
    ({ kind, at }) => kind === 'cut' && at <= now,
  );
  const since = Math.max(0, ...cuts.map(({ at }) => at));
  const closed = askedAt(seen, site).filter((one) => one.outcome && one.invokedAt >= since);
  if (closed.length === 0) return null;
  return Math.floor((100 * closed.filter(isAnswered).length) / closed.length);
}

export function sidesNow({ simulation: { scenario, cuts } }: Observed) {
  const cut = scenario.fibres.filter((_, index) => cuts[index]! >= 0).map(({ id }) => id);
  return sidesOf(scenario, cut);
}

function largestSide(seen: Observed): number {
  const running = copiesOf(seen).map(({ host }) => host);
  const sizes = sidesNow(seen).map(({ hosts }) => hosts.filter((id) => running.includes(id)));
  return Math.max(...sizes.map(({ length }) => length));
}

/** Of this run, or else of the one that was left. */
export const stakesOf = (seen: Observed, left: Observed | null): Stakes | null =>
  stakesIn(seen.simulation) ?? (left && stakesIn(left.simulation));

const soldIn = (history: readonly OperationRecord[]): number =>
  sum(history.filter(isOk).map(paidBy));

/** The answers that take part in a violation: of payments from one version, each does. */
const violationsIn = ({ violations }: Measures): number =>
  new Set(violations.flatMap((one) => (one.kind === 'fork' ? one.versions : [one.blame]))).size;

type Read = (seen: Observed, subject: string, left: Observed | null) => ReadingValue;

const READ: Readonly<Record<ReadingKind, Read>> = {
  says: (seen, id) => lastChange(seen, id)?.outcome ?? null,
  sees: (seen, id) => askedBy(seen, id).findLast(({ op }) => op.f === 'read')?.seen?.data ?? null,
  told: (seen, id) => soldIn(askedBy(seen, id)),
  taken,
  waitedMs: (seen, id) => {
    const last = lastChange(seen, id);
    return last?.outcome ? millis(last.finishedAt - last.invokedAt) : null;
  },
  shows: (seen, host) => onSign(seen, host)?.data ?? null,
  missed,
  answered,
  sold: (seen, site) => soldIn(askedAt(seen, site)),
  largestSide,
  deciding: (seen) => {
    const looks = seen.simulation.looks(seen.service, seen.key);
    return copiesOf(seen).filter(({ replica }) => looks[replica.slot]).length;
  },
  contradictions: ({ measures }) => violationsIn(measures),
  stale: ({ measures }) => measures.staleReads,
  oldestMs: ({ measures }) => millis(measures.stale.worstT),
  lost: ({ measures }) => measures.lostWrites.length + (measures.lost ?? 0),
  lostToClock: ({ measures }) => measures.lostWrites.filter(({ cause }) => cause === 'skew').length,
  agree: ({ measures }) => measures.agree,
  paid: ({ history }) => history.filter((one) => isOk(one) && paidBy(one) > 0).length,
  waiting: ({ history }) => history.filter((one) => one.byHand && one.outcome === null).length,
  placesSelling: ({ history }) =>
    new Set(history.filter((one) => isOk(one) && paidBy(one) > 0).map(({ place }) => place)).size,
  oversold: ({ simulation, service, key, history }) => {
    const sold = soldIn(history.filter(({ op }) => op.key === key));
    return Math.max(0, sold - (simulation.begins(service, key).data ?? 0));
  },
  'write.p50Ms': ({ measures }) => millis(measures.latency.write.p50),
  'read.p50Ms': ({ measures }) => millis(measures.latency.read.p50),
  dearerMs: ({ measures }, _, left) => {
    const now = millis(measures.latency.write.p50);
    const then = millis(left?.measures.latency.write.p50 ?? null);
    return now === null || then === null ? null : now - then;
  },
  faultless: (seen, _, left) => {
    const stakes = stakesOf(seen, left);
    return stakes && faultless(stakes, sidesNow(seen).length === 1);
  },
  broken: (seen, name) =>
    breaches(
      name as InvariantName,
      seen.measures,
      sidesNow(seen).length === 1,
      () => missingIn(seen.simulation),
      () => olderThanTold(seen.history),
      () => moneyIn(seen.simulation)?.made ?? 0,
    ),
};

/** `left`: the run that `before.` is about. A name that is no reading reads as null. */
export function readAll(names: readonly string[], seen: Observed, left: Observed | null): Readings {
  const read = (name: string): ReadingValue => {
    const reading = readingOf(name);
    const from = reading?.before ? left : seen;
    if (!reading || !from) return null;
    return READ[reading.kind](from, reading.subject, reading.before ? null : left);
  };
  return Object.fromEntries(names.map((name) => [name, read(name)]));
}
