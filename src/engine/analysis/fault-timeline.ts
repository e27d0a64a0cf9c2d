/**
 * Works out which faults are active at each time of a run. The result depends only on the run's
 * interventions (its faults and repairs), and not on how the protocol reacts to them.
 *
 * Each fault is first paired with its repair to form a `FaultSpan`. The starts and ends of all
 * spans then divide the run into consecutive `FaultPeriod`s, each with a fixed set of active
 * faults. The queries of `FaultTimeline` combine periods into windows, the time spans over which
 * request outcomes are counted.
 */
import type { PartitionSpan } from '../measure/outcomes/judge.ts';
import type { SideOfSite } from '../measure/outcomes/places.ts';
import { MIN_LABELLED_FAULT_MICROS, WHOLE_RUN_WINDOW } from '../measure/outcomes/types.ts';
import type { WindowFaultKind, OutcomeWindow } from '../measure/outcomes/types.ts';
import { connectedComponentBySite } from '../measure/world.ts';
import type { IndexedScenario } from '../measure/world.ts';
import type { Micros } from '../model.ts';
import { parseSetInterventionPath } from '../scenario/set-path.ts';
import { sidesWithIds } from '../scenario/sides.ts';
import type { Intervention, Scenario, Run } from '../scenario/types.ts';
import { playedInterventions } from '../scenario/layout/absent.ts';

/**
 * One fault on one target, from its start until its repair. `until` is Infinity if it is never
 * repaired.
 */
interface FaultSpan {
  readonly kind: WindowFaultKind;
  /**
   * The id of the affected fibre or host, or the ids of a pair of hosts. It is empty for a `storm`
   * fault, which has no single target.
   */
  readonly target: string;
  readonly since: Micros;
  until: Micros;
}

/** A span of simulated time. `until` is null if the span has not ended yet. */
export type TimeSpan = Pick<OutcomeWindow, 'since' | 'until'>;

/** The sides of a network partition, and a function that returns the side of a site. */
export interface Partition {
  readonly sides: ReturnType<typeof sidesWithIds>;
  readonly sideOf: SideOfSite;
}

/** A time span during which the set of active faults does not change. The set may be empty. */
interface FaultPeriod {
  readonly since: Micros;
  readonly until: Micros;
  readonly faultKinds: readonly WindowFaultKind[];
  readonly partition: Partition | undefined;
  /**
   * A string that identifies who can reach whom: it lists the partition's sides, the hosts that are
   * down and the blocked pairs of hosts. It is empty if every host can reach every other host.
   */
  readonly sidesKey: string;
  /** The faults that begin at the start of this period. */
  readonly begun: readonly FaultSpan[];
}

/** Maps each kind of repair to the kind of fault that it ends. */
const REPAIRS = {
  heal: 'cut',
  restart: 'crash',
  resume: 'pause',
  unblock: 'block',
  release: 'hold',
} as const;

type FaultChange = readonly [kind: WindowFaultKind, targets: readonly string[], isOn: boolean];

const isDowntime = ({ kind }: FaultSpan): boolean => kind === 'crash' || kind === 'pause';

const affectsReachability = (span: FaultSpan): boolean =>
  isDowntime(span) || span.kind === 'block' || span.kind === 'hold';

/**
 * Returns true if a fault window can start with this period: either a new fault begins in it, or
 * some hosts cannot reach each other.
 *
 * The second case is needed for `OutcomeScope.followsSides`, which starts a new window whenever the
 * sides of the partition change. A partial repair changes the sides although no new fault begins.
 */
const canBeginWindow = ({ begun, sidesKey }: FaultPeriod): boolean =>
  begun.length > 0 || sidesKey !== '';

function targetsOf(intervention: Intervention): readonly string[] {
  if ('fibres' in intervention) return intervention.fibres;
  if ('pairs' in intervention) return intervention.pairs.map((pair) => pair.join(' '));
  return 'host' in intervention ? [intervention.host] : [];
}

/** Returns the fault that an intervention starts or ends, or null if it does neither. */
function faultChangeOf(
  { hosts, fibres }: Scenario,
  intervention: Intervention,
): FaultChange | null {
  if (intervention.kind === 'skew') {
    const usual = hosts.find(({ id }) => id === intervention.host)?.clockOffset ?? 0;
    return ['skew', [intervention.host], intervention.offset !== usual];
  }
  if (intervention.kind === 'set') {
    const { what, id } = parseSetInterventionPath(intervention.path)!;
    const usual = what === 'loss' ? fibres.find((fibre) => fibre.id === id)?.loss : 0;
    return what === 'rate' ? null : [what, [id], intervention.value > (usual ?? 0)];
  }
  const [, fault] = Object.entries(REPAIRS).find((pair) => pair.includes(intervention.kind)) ?? [];
  return fault ? [fault, targetsOf(intervention), fault === intervention.kind] : null;
}

/**
 * Pairs each fault with its repair, and returns the resulting time spans in order of their start.
 */
export function faultSpansOf(
  scenario: Scenario,
  interventions: readonly Intervention[],
): FaultSpan[] {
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
    // A crash ends any pause of the same host, so close that pause. A crashed host cannot be
    // paused, so skip such an intervention.
    if (intervention.kind === 'crash')
      change(intervention.at, ['pause', [intervention.host], false]);
    if (intervention.kind === 'pause' && open.has(`crash ${intervention.host}`)) continue;
    const faultChange = faultChangeOf(scenario, intervention);
    if (faultChange) change(intervention.at, faultChange);
  }
  return spans;
}

function partitionOf(
  scenario: Scenario,
  world: IndexedScenario,
  cut: readonly number[],
): Partition | undefined {
  const sides = sidesWithIds(scenario, cut);
  if (sides.length < 2) return undefined;
  const component = connectedComponentBySite(world, new Set(cut));
  return { sides, sideOf: (place) => component[place]! };
}

/** Answers questions about a run's faults, such as which hosts were down at a given time. */
export class FaultTimeline {
  private readonly faultPeriods: readonly FaultPeriod[];
  /**
   * The time spans in which the network is partitioned. Consecutive periods with the same sides are
   * merged.
   */
  private readonly splits: (PartitionSpan & { readonly name: string })[] = [];
  private readonly downtimesByHost: readonly (readonly FaultSpan[])[];

  constructor(scenario: Scenario, world: IndexedScenario, run: Run) {
    const spans = faultSpansOf(scenario, playedInterventions(scenario, run));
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
        ...active.filter(affectsReachability).map(({ target }) => target),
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

  /**
   * Returns the time spans up to `now` in which at least one fault was active. Adjacent periods are
   * merged.
   */
  faultyStretches(now: Micros): TimeSpan[] {
    const stretches: TimeSpan[] = [];
    for (const { since, until, faultKinds } of this.faultPeriods) {
      if (since > now || faultKinds.length === 0) continue;
      const earlier = stretches.at(-1)?.until === since ? stretches.pop() : undefined;
      stretches.push({ since: earlier?.since ?? since, until: until <= now ? until : null });
    }
    return stretches;
  }

  /** Returns true if the host was crashed or paused at any time between `from` and `to`. */
  readonly wasDown = (host: number, from: Micros, to: Micros): boolean =>
    this.downtimesByHost[host]!.some(({ since, until }) => since <= to && from < until);

  /**
   * Returns the latest fault window. The window starts when a fault hits a healthy system, and ends
   * when all faults have been repaired. Returns null before the first fault.
   */
  latestFaultWindow(now: Micros): OutcomeWindow | null {
    return windowOf(this.latestFaultPeriods(now), now);
  }

  /**
   * Returns the latest part of the fault window in which the sides stayed the same, that is, the
   * same hosts could reach each other. A cut, a crash or a blocked pair of hosts can change the
   * sides, and so start a new part.
   *
   * A repair that reconnects all hosts does not start a new part, even if some fibre is still cut.
   * Until another fault begins, the result remains the part before that repair.
   */
  latestSidesWindow(now: Micros): OutcomeWindow | null {
    const periods = this.latestFaultPeriods(now);
    const last = withoutBriefPeriods(periods, now).findLast(canBeginWindow);
    if (!last) return windowOf(periods, now);
    const differs = ({ sidesKey }: FaultPeriod): boolean => sidesKey !== last.sidesKey;
    const at = periods.indexOf(last);
    const changed = periods.findLastIndex((period, index) => index < at && differs(period));
    const start = periods.findIndex((period, index) => index > changed && canBeginWindow(period));
    const end = periods.findIndex((period, index) => index > at && differs(period));
    const window = windowOf(periods.slice(start, end < 0 ? undefined : end), now)!;
    const hasSameFault = ({ since, until, faultKinds }: FaultPeriod): boolean =>
      until - since >= MIN_LABELLED_FAULT_MICROS &&
      faultKinds.some((kind) => window.faults.includes(kind));
    // Mark the window as `partial` if the same kind of fault was already active in a period before
    // the window.
    if (!periods.slice(0, start).some(hasSameFault)) return window;
    const [span, other] = periods[start]!.begun;
    return { ...window, partial: span?.kind === 'crash' && !other ? { crashed: span.target } : {} };
  }

  /** Returns the latest unbroken sequence of periods with active faults that began by `now`. */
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

  /**
   * Returns the latest partition, or null if there has been none. If its sides changed over time,
   * the last sides are returned. `since` and `until` cover the whole time in which the network was
   * split, and `until` is null if it is still split.
   */
  latestSplit(now: Micros): (Partition & { since: Micros; until: Micros | null }) | null {
    const past = withoutBriefPeriods(
      this.faultPeriods.filter(({ since }) => since <= now),
      now,
    );
    const last = past.findLastIndex(({ partition }) => partition);
    if (last < 0) return null;
    const first = 1 + past.findLastIndex(({ partition }, at) => at < last && !partition);
    const { partition, until } = past[last]!;
    return { ...partition!, since: past[first]!.since, until: until <= now ? until : null };
  }

  /**
   * Returns the last partition within a window, if there is any. A window that covers the whole run
   * has none.
   */
  latestPartition({ kind, since, until }: OutcomeWindow, now: Micros): Partition | undefined {
    if (kind === 'run') return undefined;
    const periods = this.faultPeriods.filter(
      (period) => period.until > since && period.since < (until ?? now + 1),
    );
    return withoutBriefPeriods(periods, now).findLast(({ partition }) => partition)?.partition;
  }

  /**
   * Returns the period that contains the time `at`, as a window. No fault begins or ends within a
   * period. The window's kind is `run` if no fault was active.
   */
  periodAt(at: Micros, now: Micros): OutcomeWindow {
    const period = this.faultPeriods.findLast(({ since }) => since <= at);
    if (period?.faultKinds.length) return windowOf([period], now)!;
    const until = period?.until ?? this.faultPeriods[0]?.since ?? Infinity;
    return { ...WHOLE_RUN_WINDOW, since: period?.since ?? 0, until: until <= now ? until : null };
  }

  /**
   * Returns the first time at or after `at` when a new fault window can start, or Infinity if there
   * is none.
   */
  readonly nextFaultAt = (at: Micros): Micros =>
    this.faultPeriods.find((period) => period.since >= at && canBeginWindow(period))?.since ??
    Infinity;

  readonly partitionAt = (at: Micros): PartitionSpan | undefined =>
    this.splits.findLast(({ since, until }) => since <= at && at < until);
}

function windowOf(periods: readonly FaultPeriod[], now: Micros): OutcomeWindow | null {
  if (periods.length === 0) return null;
  const { until } = periods.at(-1)!;
  const faults = [
    ...new Set(withoutBriefPeriods(periods, now).flatMap(({ faultKinds }) => faultKinds)),
  ];
  return { kind: 'fault', since: periods[0]!.since, until: until <= now ? until : null, faults };
}

/**
 * Drops the periods that have ended and were shorter than `MIN_LABELLED_FAULT_MICROS`, unless that would drop all of
 * them.
 */
function withoutBriefPeriods(periods: readonly FaultPeriod[], now: Micros): readonly FaultPeriod[] {
  const long = periods.filter(
    ({ since, until }) => until > now || until - since >= MIN_LABELLED_FAULT_MICROS,
  );
  return long.length > 0 ? long : periods;
}
