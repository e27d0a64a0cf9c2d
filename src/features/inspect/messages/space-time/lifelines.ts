/**
 * Orders the lifelines of the space-time diagram. Replicas that can reach each other are adjacent, so that a partition
 * can be drawn as one band between two lifelines. Clients go on the outer edges.
 */
import type { Intervention, Micros, Scenario } from '../../../../engine/internal.ts';
import { groupsOf, mainService } from '../../../../worker/shared/groups.ts';
import { focusOf } from '../../../../app/run/focus.ts';
import { slotsOf } from '../../../../wording/slots.ts';

interface Lifeline {
  /** Whose lifeline this is: a replica's index, or -(c + 1) for the client with index c. */
  readonly endpoint: number;
  readonly kind: 'person' | 'copy';
}

/** A time interval. `to` is null if the interval is still open at the diagram's end. */
interface LifelineSpan {
  readonly from: Micros;
  readonly to: Micros | null;
}

interface PartitionSpan extends LifelineSpan {
  readonly rowAbove: number;
}

interface LifelineOutage extends LifelineSpan {
  readonly endpoint: number;
  readonly kind: 'down' | 'paused';
}

export interface LifelineLayout {
  readonly lifelines: readonly Lifeline[];
  readonly partitions: readonly PartitionSpan[];
  readonly outages: readonly LifelineOutage[];
}

/** An interval during which the partition does not change. `sideOf` maps each host to its side. */
interface Sides extends LifelineSpan {
  readonly sideOf: ReadonlyMap<string, number>;
}

function sidesBy(
  scenario: Scenario,
  interventions: readonly Intervention[],
  until: Micros,
): Sides[] {
  const cut = new Set<string>();
  const found: Sides[] = [];
  const mode = mainService(scenario).mode;
  let before = '';
  for (const intervention of interventions) {
    if (intervention.at > until || (intervention.kind !== 'cut' && intervention.kind !== 'heal'))
      continue;
    for (const fibre of intervention.fibres) {
      if (intervention.kind === 'cut') cut.add(fibre);
      else cut.delete(fibre);
    }
    const groups = groupsOf(scenario, [...cut], mode);
    const now = groups.map(({ hosts }) => hosts.join()).join('/');
    if (now === before) continue;
    before = now;
    const last = found.at(-1);
    if (last) found[found.length - 1] = { ...last, to: intervention.at };
    const sideOf = new Map(groups.flatMap(({ hosts }, side) => hosts.map((host) => [host, side])));
    found.push({ from: intervention.at, to: null, sideOf });
  }
  return found;
}

export function lifelinesOf(
  scenario: Scenario,
  interventions: readonly Intervention[],
  people: readonly number[],
  { from, to: until }: { readonly from: Micros; readonly to: Micros },
): LifelineLayout {
  const ordered = interventions.toSorted((a, b) => a.at - b.at);
  const sides = sidesBy(scenario, ordered, until).filter(({ to }) => to === null || to >= from);
  const { service, settings } = focusOf(scenario);
  const { hosts } = settings;
  const slots = slotsOf(scenario, service);
  // Order the replicas' rows so that those on the same side of a partition are adjacent. If the run has several
  // partitions, the earliest one decides and later ones break ties.
  const replicas = hosts
    .map((host, own) => ({
      host,
      slot: slots[own]!,
      sides: sides.map(({ sideOf }) => sideOf.get(host) ?? 0),
    }))
    .toSorted((a, b) => {
      const first = a.sides.findIndex((side, i) => side !== b.sides[i]);
      return first < 0 ? a.slot - b.slot : a.sides[first]! - b.sides[first]!;
    });
  const asks = (client: number): number =>
    replicas.findIndex(({ host }) => host === scenario.clients[client]?.host);
  const half = replicas.length / 2;
  const persons = people.toSorted((a, b) => asks(a) - asks(b) || a - b);
  const line = (client: number): Lifeline => ({ endpoint: -1 - client, kind: 'person' });
  const above = persons.filter((client) => asks(client) < half).map(line);
  const below = persons.filter((client) => asks(client) >= half).map(line);
  const lifelines = [
    ...above,
    ...replicas.map(({ slot }): Lifeline => ({ endpoint: slot, kind: 'copy' })),
    ...below,
  ];
  const partitions = replicas.slice(1).flatMap(({ host }, i) => {
    const before = replicas[i]!.host;
    return joined(sides.filter((each) => each.sideOf.get(host) !== each.sideOf.get(before))).map(
      (span) => ({ ...span, rowAbove: above.length + i }),
    );
  });
  return { lifelines, partitions, outages: absencesOf(hosts, slots, ordered, from, until) };
}

/** Merges adjacent intervals, so that an unrelated link cut does not split one partition period in two. */
function joined(spans: readonly LifelineSpan[]): LifelineSpan[] {
  const found: LifelineSpan[] = [];
  for (const { from, to } of spans) {
    const last = found.at(-1);
    if (last?.to === from) found[found.length - 1] = { from: last.from, to };
    else found.push({ from, to });
  }
  return found;
}

type Presence = 'up' | LifelineOutage['kind'];

/** A replica's state after each kind of intervention. A crashed replica cannot be paused. */
const AFTER: Readonly<Record<string, (before: Presence) => Presence>> = {
  crash: () => 'down',
  restart: (before) => (before === 'down' ? 'up' : before),
  pause: (before) => (before === 'up' ? 'paused' : before),
  resume: (before) => (before === 'paused' ? 'up' : before),
};

function absencesOf(
  hosts: readonly string[],
  slots: readonly number[],
  interventions: readonly Intervention[],
  from: Micros,
  until: Micros,
): LifelineOutage[] {
  const found: LifelineOutage[] = [];
  hosts.forEach((host, own) => {
    const endpoint = slots[own]!;
    let presence: Presence = 'up';
    let since: Micros = 0;
    const close = (to: Micros | null): void => {
      if (presence !== 'up') found.push({ endpoint, kind: presence, from: since, to });
    };
    for (const intervention of interventions) {
      if (intervention.at > until || !('host' in intervention) || intervention.host !== host)
        continue;
      const after: Presence = AFTER[intervention.kind]?.(presence) ?? presence;
      if (after === presence) continue;
      close(intervention.at);
      [presence, since] = [after, intervention.at];
    }
    close(null);
  });
  return found.filter(({ to }) => to === null || to >= from);
}
