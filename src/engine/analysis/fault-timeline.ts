/** Which faults are in force when. It follows from the interventions alone, so it is the same under every mode. */
import type { SplitSpan } from '../measure/outcomes/judge.ts';
import type { SideOf } from '../measure/outcomes/places.ts';
import { INSTANT, WHOLE_RUN } from '../measure/outcomes/types.ts';
import type { WindowFault, OutcomeWindow } from '../measure/outcomes/types.ts';
import { siteComponents } from '../measure/world.ts';
import type { World } from '../measure/world.ts';
import type { Micros } from '../model.ts';
import { parseSetPath } from '../scenario/set-path.ts';
import { sidesWithIds } from '../scenario/sides.ts';
import type { Intervention, Scenario, Run } from '../scenario/types.ts';
import { playedInterventions } from '../scenario/layout/absent.ts';

interface FaultSpan {
  readonly kind: WindowFault;
  /** The link, host or pair of hosts. */
  readonly target: string;
  readonly since: Micros;
  until: Micros;
}

export type Stretch = Pick<OutcomeWindow, 'since' | 'until'>;

export interface Partition {
  readonly sides: ReturnType<typeof sidesWithIds>;
  readonly sideOf: SideOf;
}

/** A stretch of the run in which the same faults are in force. */
interface FaultPeriod {
  readonly since: Micros;
  readonly until: Micros;
  readonly faultKinds: readonly WindowFault[];
  readonly partition: Partition | undefined;
  /** Identifies the sides, the hosts that are down and the blocked pairs. Empty if every host hears every other. */
  readonly sidesKey: string;
  /** The faults that begin with it. */
  readonly begun: readonly FaultSpan[];
}

const REPAIRS = {
  heal: 'cut',
  restart: 'crash',
  resume: 'pause',
  unblock: 'block',
  release: 'hold',
} as const;

type FaultChange = readonly [kind: WindowFault, targets: readonly string[], isOn: boolean];

const isDowntime = ({ kind }: FaultSpan): boolean => kind === 'crash' || kind === 'pause';

const changesReach = (span: FaultSpan): boolean =>
  isDowntime(span) || span.kind === 'block' || span.kind === 'hold';

/**
 * A fault window begins with a new fault. If windows are split whenever the sides change (`followsSides`), one also
 * begins with a partial repair that leaves some replicas cut off.
 */
const canBeginWindow = ({ begun, sidesKey }: FaultPeriod): boolean =>
  begun.length > 0 || sidesKey !== '';

function targetsOf(one: Intervention): readonly string[] {
  if ('fibres' in one) return one.fibres;
  if ('pairs' in one) return one.pairs.map((pair) => pair.join(' '));
  return 'host' in one ? [one.host] : [];
}

function changeOf({ hosts, fibres }: Scenario, one: Intervention): FaultChange | null {
  if (one.kind === 'skew') {
    const usual = hosts.find(({ id }) => id === one.host)?.clockOffset ?? 0;
    return ['skew', [one.host], one.offset !== usual];
  }
  if (one.kind === 'set') {
    const { what, id } = parseSetPath(one.path)!;
    const usual = what === 'loss' ? fibres.find((fibre) => fibre.id === id)?.loss : 0;
    return what === 'rate' ? null : [what, [id], one.value > (usual ?? 0)];
  }
  const [, fault] = Object.entries(REPAIRS).find((pair) => pair.includes(one.kind)) ?? [];
  return fault ? [fault, targetsOf(one), fault === one.kind] : null;
}

export function spansOf(scenario: Scenario, interventions: readonly Intervention[]): FaultSpan[] {
  const spans: FaultSpan[] = [];
  const open = new Map<string, FaultSpan>();
  const change = (at: Micros, [kind, targets, isOn]: FaultChange): void => {
    for (const target of targets) {
      const name = `${kind} ${target}`;
      const span = open.get(name);
      if (span && !isOn) {
        span.until = at;
        open.delete(name);
      } else if (!span && isOn) {
        spans.push({ kind, target, since: at, until: Infinity });
        open.set(name, spans.at(-1)!);
      }
    }
  };
  for (const intervention of interventions.toSorted((a, b) => a.at - b.at)) {
    if (intervention.kind === 'storm')
      spans.push({
        kind: 'storm',
        target: '',
        since: intervention.at,
        until: intervention.at + intervention.duration,
      });
    // A crash ends a pause, and a crashed host cannot be paused.
    if (intervention.kind === 'crash')
      change(intervention.at, ['pause', [intervention.host], false]);
    if (intervention.kind === 'pause' && open.has(`crash ${intervention.host}`)) continue;
    const made = changeOf(scenario, intervention);
    if (made) change(intervention.at, made);
  }
  return spans;
}

function partitionOf(
  scenario: Scenario,
  world: World,
  cut: readonly number[],
): Partition | undefined {
  const sides = sidesWithIds(scenario, cut);
  if (sides.length < 2) return undefined;
  const component = siteComponents(world, new Set(cut));
  return { sides, sideOf: (place) => component[place]! };
}

export class FaultTimeline {
  private readonly faultPeriods: readonly FaultPeriod[];
  private readonly splits: (SplitSpan & { readonly name: string })[] = [];
  private readonly downtimesByHost: readonly (readonly FaultSpan[])[];

  constructor(scenario: Scenario, world: World, run: Run) {
    const spans = spansOf(scenario, playedInterventions(scenario, run));
    const edges = [...new Set(spans.flatMap(({ since, until }) => [since, until]))].sort(
      (a, b) => a - b,
    );
    this.faultPeriods = edges.map((since, at) => {
      const active = spans.filter((span) => span.since <= since && since < span.until);
      const cut = active.flatMap(({ kind, target }) =>
        kind === 'cut' ? scenario.fibres.findIndex(({ id }) => id === target) : [],
      );
      const partition = cut.length > 0 ? partitionOf(scenario, world, cut) : undefined;
      const faultKinds = active.map(({ kind }) =>
        kind === 'cut' && partition ? 'partition' : kind,
      );
      const sidesKey = [
        ...(partition?.sides ?? []).map(({ id, name }) => `${id}:${name}`),
        ...active.filter(changesReach).map(({ target }) => target),
      ]
        .sort()
        .join();
      const begun = active.filter((span) => span.since === since);
      const until = edges[at + 1] ?? Infinity;
      return { since, until, faultKinds, partition, sidesKey, begun };
    });
    for (const { since, until, partition } of this.faultPeriods) {
      if (!partition) continue;
      const name = JSON.stringify(partition.sides);
      const last = this.splits.at(-1);
      const earlier = last?.until === since && last.name === name ? this.splits.pop() : undefined;
      this.splits.push({ since: earlier?.since ?? since, until, name, sideOf: partition.sideOf });
    }
    this.downtimesByHost = scenario.hosts.map(({ id }) =>
      spans.filter((span) => span.target === id && isDowntime(span)),
    );
  }

  get faultChangeTimes(): Micros[] {
    return this.faultPeriods.map(({ since }) => since);
  }

  /** Every stretch up to `now` in which some fault was in force. */
  faultyStretches(now: Micros): Stretch[] {
    const stretches: Stretch[] = [];
    for (const { since, until, faultKinds } of this.faultPeriods) {
      if (since > now || faultKinds.length === 0) continue;
      const earlier = stretches.at(-1)?.until === since ? stretches.pop() : undefined;
      stretches.push({ since: earlier?.since ?? since, until: until <= now ? until : null });
    }
    return stretches;
  }

  readonly wasDown = (host: number, from: Micros, to: Micros): boolean =>
    this.downtimesByHost[host]!.some(({ since, until }) => since <= to && from < until);

  /** From the latest fault that hit a healthy system until all faults were repaired. Null before the first fault. */
  latestFaultWindow(now: Micros): OutcomeWindow | null {
    return windowOf(this.latestFaultPeriods(now), now);
  }

  /**
   * The part of the latest fault since the sides last changed, as they also do with a crash or a block. Once the sides
   * have joined, their window stays until another fault begins, even if some cable is still cut.
   */
  latestSidesWindow(now: Micros): OutcomeWindow | null {
    const own = this.latestFaultPeriods(now);
    const last = lasting(own, now).findLast(canBeginWindow);
    if (!last) return windowOf(own, now);
    const differs = ({ sidesKey }: FaultPeriod): boolean => sidesKey !== last.sidesKey;
    const at = own.indexOf(last);
    const changed = own.findLastIndex((one, index) => index < at && differs(one));
    const start = own.findIndex((one, index) => index > changed && canBeginWindow(one));
    const end = own.findIndex((one, index) => index > at && differs(one));
    const window = windowOf(own.slice(start, end < 0 ? undefined : end), now)!;
    const leavesOut = ({ since, until, faultKinds }: FaultPeriod): boolean =>
      until - since >= INSTANT && faultKinds.some((kind) => window.faults.includes(kind));
    if (!own.slice(0, start).some(leavesOut)) return window;
    const [span, other] = own[start]!.begun;
    return { ...window, partial: span?.kind === 'crash' && !other ? { crashed: span.target } : {} };
  }

  private latestFaultPeriods(now: Micros): readonly FaultPeriod[] {
    const end =
      1 +
      this.faultPeriods.findLastIndex(
        ({ since, faultKinds }) => since <= now && faultKinds.length > 0,
      );
    const start =
      1 +
      this.faultPeriods.findLastIndex(({ faultKinds }, at) => at < end && faultKinds.length === 0);
    return this.faultPeriods.slice(start, end);
  }

  /** The latest partition's last sides, and since when the network was split. `until` is null while it still is. */
  latestSplit(now: Micros): (Partition & { since: Micros; until: Micros | null }) | null {
    const past = lasting(
      this.faultPeriods.filter(({ since }) => since <= now),
      now,
    );
    const last = past.findLastIndex(({ partition }) => partition);
    if (last < 0) return null;
    const first = 1 + past.findLastIndex(({ partition }, at) => at < last && !partition);
    const { partition, until } = past[last]!;
    return { ...partition!, since: past[first]!.since, until: until <= now ? until : null };
  }

  latestPartition({ kind, since, until }: OutcomeWindow, now: Micros): Partition | undefined {
    if (kind === 'run') return undefined;
    const own = this.faultPeriods.filter(
      (period) => period.until > since && period.since < (until ?? now + 1),
    );
    return lasting(own, now).findLast(({ partition }) => partition)?.partition;
  }

  /** The stretch around `at` in which no fault began or ended. Its kind is `run` if none was in force. */
  periodAt(at: Micros, now: Micros): OutcomeWindow {
    const period = this.faultPeriods.findLast(({ since }) => since <= at);
    if (period?.faultKinds.length) return windowOf([period], now)!;
    const until = period?.until ?? this.faultPeriods[0]?.since ?? Infinity;
    return { ...WHOLE_RUN, since: period?.since ?? 0, until: until <= now ? until : null };
  }

  readonly nextFaultAt = (at: Micros): Micros =>
    this.faultPeriods.find((period) => period.since >= at && canBeginWindow(period))?.since ??
    Infinity;

  readonly partitionAt = (at: Micros): SplitSpan | undefined =>
    this.splits.findLast(({ since, until }) => since <= at && at < until);
}

function windowOf(periods: readonly FaultPeriod[], now: Micros): OutcomeWindow | null {
  if (periods.length === 0) return null;
  const { until } = periods.at(-1)!;
  const faults = [...new Set(lasting(periods, now).flatMap(({ faultKinds }) => faultKinds))];
  return { kind: 'fault', since: periods[0]!.since, until: until <= now ? until : null, faults };
}

function lasting(stretches: readonly FaultPeriod[], now: Micros): readonly FaultPeriod[] {
  const long = stretches.filter(({ since, until }) => until > now || until - since >= INSTANT);
  return long.length > 0 ? long : stretches;
}
