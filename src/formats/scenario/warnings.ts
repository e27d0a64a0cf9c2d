/**
 * Warnings about valid but implausible values, usually unit errors, such as a network connection
 * that is faster than light.
 */
import { LIMITS, scenarioModelCard, delayRangeOf } from '../../engine/internal.ts';
import type { ClassLatencies, LatencySpec, Micros, Scenario, Site } from '../../engine/internal.ts';
import type { ParsedJson } from './json.ts';

export interface ScenarioWarning {
  readonly kind:
    /**
     * The connection between sites `a` and `b` is faster than light: its latency is `given` µs, but
     * `km` of fibre takes `least` µs.
     */
    | 'too-fast'
    /**
     * The fibre between sites `a` and `b` is implausibly long (`km`). It would be plausible if the
     * latitude and longitude of `a` were swapped.
     */
    | 'exchanged'
    /** The run's whole duration (`given` µs) is implausibly short. */
    | 'too-short'
    /** A client's deadline (`given` µs) is shorter than the fastest round trip (`least` µs). */
    | 'no-time'
    /**
     * The election timeout is too short: it is `given` µs, but a round trip to a majority takes at least `least` µs.
     */
    | 'no-leader'
    /** A timeline entry is implausibly early, at `given` µs. Exactly 1 µs is exempt: it means "from the start". */
    | 'too-soon'
    /** A partition heals before the first request, so no client notices it. `given` is the heal time in µs. */
    | 'in-vain'
    /** `fibre` is healed before its first cut, which is at `given` µs. */
    | 'heals-early'
    /** The field `name` appears twice with different values. */
    | 'twice'
    /**
     * The field or text `name` has no effect, because `setting` is missing (`needs-setting`) or
     * overrides it (`overridden`).
     */
    | 'needs-setting'
    | 'overridden'
    /**
     * The consistency level or field `name` works per region, but some of the service's sites have
     * no region.
     */
    | 'no-regions'
    /** No service runs on the host `name`. */
    | 'unused-host'
    /** A workload starts at `given` µs, after the scenario's end. */
    | 'starts-late'
    /**
     * The text `name` describes a key that holds money. It is ignored, because the wording for
     * money is fixed.
     */
    | 'money-text'
    /** The system defines a text under the key `name`, but nothing uses that text. */
    | 'unused-text'
    /** A system's text contains a placeholder, `name`, for which no value is supplied. */
    | 'unknown-name';
  readonly path: string;
  /** Values for the warning's message. For a likely unit error, `perhaps` suggests the intended time, in µs. */
  readonly parameters: Readonly<Record<string, string | number>>;
}

export const duplicateFieldWarnings = ({
  duplicatePaths,
}: ParsedJson): readonly ScenarioWarning[] =>
  duplicatePaths.map((path) => ({
    kind: 'twice',
    path,
    parameters: { name: path.split('.').at(-1)! },
  }));

/**
 * Returns true if the value at `path` was written as a number without a unit. If the path leads
 * through an object that was written in shorthand, such as a latency given as just "2 ms", the
 * shorthand value is tested.
 */
export function isBareNumber(written: unknown, path: string): boolean {
  const [step, ...rest] = path.split('.');
  if (typeof written !== 'object' || written === null) return typeof written === 'number';
  return isBareNumber((written as Record<string, unknown>)[step!], rest.join('.'));
}

/**
 * Removes the suggestion of another unit from a warning. Use it when the user wrote the time with
 * an explicit unit.
 */
export function withoutUnitHint(warning: ScenarioWarning): ScenarioWarning {
  const { perhaps: _, ...parameters } = warning.parameters;
  return { ...warning, parameters };
}

/** Warns of implausible values. Expects the scenario as written, before background clients are generated. */
export function scenarioWarnings(scenario: Scenario): readonly ScenarioWarning[] {
  const minLatency = minLatencies(scenario);
  return [
    ...tooFar(scenario),
    ...deadlineTooShort(scenario, minLatency),
    ...electionTimeoutTooShort(scenario, minLatency),
    ...tooShort(scenario),
    ...tooSoon(scenario),
    ...healsBeforeRequests(scenario),
    ...healsEarly(scenario),
  ];
}

/**
 * Times without a unit are in microseconds, but the user may have meant milliseconds. Suggests
 * `given * 1000` as the intended time, if that is at least `least`.
 */
const perhaps = (given: Micros, least: Micros): ScenarioWarning['parameters'] =>
  given * 1000 >= least ? { perhaps: given * 1000 } : {};

/**
 * Warns about fibres whose latency is faster than light. If the likely cause is a site whose
 * latitude and longitude are swapped, warns about that site instead.
 */
function tooFar(scenario: Scenario): ScenarioWarning[] {
  const warnings = tooFast(scenario);
  if (warnings.length === 0) return [];
  const turned = scenario.sites.map((site, index) => {
    const sites = scenario.sites.with(index, withSwappedCoordinates(site));
    return { site, index, left: tooFast({ ...scenario, sites }) };
  });
  const [best] = turned.toSorted(
    (a, b) => a.left.length - b.left.length || Math.abs(b.site.lat) - Math.abs(a.site.lat),
  );
  if (!best || best.left.length >= warnings.length) return warnings;
  const { a, b, km } = warnings.find(({ parameters: { a, b } }) => [a, b].includes(best.site.id))!
    .parameters as Readonly<Record<'a' | 'b' | 'km', string | number>>;
  const parameters = { a: best.site.id, b: a === best.site.id ? b : a, km };
  return [{ kind: 'exchanged', path: `sites.${best.index}.lat`, parameters }, ...best.left];
}

function tooFast(scenario: Scenario): ScenarioWarning[] {
  const { sites, fibres, paths = [], crossRegionDelay = 0 } = scenario;
  const siteOf = new Map(sites.map((site) => [site.id, site]));
  const warn = (a: string, b: string, path: string, latencies: Latencies): ScenarioWarning[] => {
    const from = siteOf.get(a)!;
    const to = siteOf.get(b)!;
    const km = greatCircleKm(from, to);
    const extra = from.region === to.region ? 0 : crossRegionDelay;
    const least = Math.round(km * MICROS_PER_KM);
    const field = latencies
      .flatMap(([name, latency]) => (latency ? leastFields(latency, `${path}.${name}`) : []))
      .find(([, given]) => given + extra < least);
    if (!field) return [];
    const [at, given] = field;
    const parameters = { a, b, km: Math.round(km), given, least, ...perhaps(given, least) };
    return [{ kind: 'too-fast', path: at, parameters }];
  };
  // Skip fibres whose latency is overridden by an entry in the scenario's `paths`.
  const own = new Set(paths.flatMap(({ from, to }) => [`${from}+${to}`, `${to}+${from}`]));
  return [
    ...fibres.flatMap(({ a, b, latency, reverse, classes }, i) =>
      own.has(`${a}+${b}`)
        ? []
        : warn(a, b, `fibres.${i}`, [
            ['latency', latency],
            ['reverse', reverse],
            ...classesIn(classes),
          ]),
    ),
    ...paths.flatMap(({ from, to, latency, classes }, i) =>
      warn(from, to, `paths.${i}`, [['latency', latency], ...classesIn(classes)]),
    ),
  ];
}

type Latencies = readonly (readonly [name: string, latency: LatencySpec | undefined])[];

const classesIn = (classes: ClassLatencies = {}): Latencies =>
  Object.entries(classes).map(([name, latency]) => [`classes.${name}`, latency]);

/** Returns [path, value] for each field that sets a latency's minimum, or its mean if it has no minimum. */
function leastFields(latency: LatencySpec, path: string): readonly (readonly [string, Micros])[] {
  switch (latency.kind) {
    case 'constant':
      return [[`${path}.micros`, latency.micros]];
    case 'uniform':
      return [[`${path}.min`, latency.min]];
    case 'exponential':
      return latency.min === undefined
        ? [[`${path}.mean`, latency.mean]]
        : [[`${path}.min`, latency.min]];
    case 'pareto':
      return [[`${path}.scale`, latency.scale]];
    case 'mixture':
      return latency.parts.flatMap(({ of }, i) => leastFields(of, `${path}.parts.${i}.of`));
  }
}

function deadlineTooShort(
  { clients, crowd, hosts }: Scenario,
  minLatency: MinLatency,
): ScenarioWarning[] {
  const siteOf = new Map(hosts.map(({ id, site }) => [id, site]));
  const warn = (
    path: string,
    given: Micros,
    access: LatencySpec,
    oneWay: Micros,
  ): ScenarioWarning[] => {
    const least = 2 * (delayRangeOf(access).least + oneWay);
    if (given >= least) return [];
    return [{ kind: 'no-time', path, parameters: { given, least, ...perhaps(given, least) } }];
  };
  return [
    ...clients.flatMap(({ site, host, deadline, access }, i) =>
      warn(`clients.${i}.deadline`, deadline, access, minLatency(site, siteOf.get(host)!)),
    ),
    ...(crowd ? warn('crowd.deadline', crowd.deadline, crowd.access, 0) : []),
  ];
}

function electionTimeoutTooShort(scenario: Scenario, minLatency: MinLatency): ScenarioWarning[] {
  const siteOf = new Map(scenario.hosts.map(({ id, site }) => [id, site]));
  return scenarioModelCard(scenario).services.flatMap((service): ScenarioWarning[] => {
    const { electionTimeoutMax: given } = service.config as { electionTimeoutMax?: Micros };
    if (given === undefined) return [];
    const { hosts, raft } = scenario.services[service.id]!;
    const places = (raft?.members ?? hosts).map((host) => siteOf.get(host)!);
    // For each replica, compute the shortest time in which it could collect a majority of votes as
    // a candidate.
    const rounds = places.map((candidate) => {
      const others = places.map((place) => 2 * minLatency(candidate, place)).sort((a, b) => a - b);
      return others[Math.floor(places.length / 2)]!;
    });
    const least = Math.min(...rounds);
    if (given >= least) return [];
    const path = `services.${service.id}.${service.protocol}.electionTimeoutMax`;
    return [{ kind: 'no-leader', path, parameters: { given, least, ...perhaps(given, least) } }];
  });
}

/** Times below this many microseconds are probably unit errors. */
const SOON = 1000;

/**
 * Guesses the intended unit of an implausibly small time. It tries seconds and then milliseconds,
 * and takes the first that fits within `duration`.
 */
function guessIntendedTime(given: Micros, duration: Micros): ScenarioWarning['parameters'] {
  const meant = [1_000_000, 1000].map((unit) => given * unit).find((at) => at <= duration);
  return { given, ...(meant !== undefined && { perhaps: meant }) };
}

const tooShort = ({ duration }: Scenario): ScenarioWarning[] =>
  duration < SOON
    ? [
        {
          kind: 'too-short',
          path: 'duration',
          parameters: guessIntendedTime(duration, LIMITS.duration),
        },
      ]
    : [];

/**
 * Warns of a timeline entry in the first millisecond, a likely unit mistake. An entry at exactly 1 µs is allowed: it
 * means "from the start".
 */
function tooSoon({ timeline, duration }: Scenario): ScenarioWarning[] {
  const index = timeline.findIndex(({ at }) => at > 1 && at < SOON);
  if (index < 0) return [];
  const parameters = guessIntendedTime(timeline[index]!.at, duration);
  return [{ kind: 'too-soon', path: `timeline.${index}.at`, parameters }];
}

/**
 * Warns if a partition heals before the first request. The heal time was probably written in milliseconds instead of
 * microseconds.
 */
function healsBeforeRequests({ timeline, clients, crowd, duration }: Scenario): ScenarioWarning[] {
  const asked = [
    ...timeline.flatMap(({ kind, at }) => (kind === 'invoke' ? [at] : [])),
    ...clients.flatMap(({ workload }) => (workload ? [workload.start] : [])),
    ...(crowd && crowd.size > 0 ? [crowd.start] : []),
  ];
  const first = Math.min(...asked);
  const index = timeline.findIndex(({ kind, at }) => kind === 'heal' && at >= SOON && at <= first);
  const { at: given = 0 } = timeline[index] ?? {};
  const wasCut = timeline.some(({ kind, at }) => kind === 'cut' && at < given);
  if (!wasCut || first === Infinity || given * 1000 > duration) return [];
  const parameters = { given, perhaps: given * 1000 };
  return [{ kind: 'in-vain', path: `timeline.${index}.at`, parameters }];
}

function healsEarly({ timeline }: Scenario): ScenarioWarning[] {
  const firstCut = new Map<string, Micros>();
  for (const { at, fibres } of timeline.filter((intervention) => intervention.kind === 'cut')) {
    for (const fibre of fibres) firstCut.set(fibre, Math.min(at, firstCut.get(fibre) ?? at));
  }
  return timeline.flatMap((intervention, index): ScenarioWarning[] => {
    if (intervention.kind !== 'heal') return [];
    const early = intervention.fibres
      .map((fibre) => ({ fibre, given: firstCut.get(fibre) ?? 0 }))
      .find(({ given }) => given > intervention.at);
    if (!early) return [];
    return [{ kind: 'heals-early', path: `timeline.${index}.at`, parameters: early }];
  });
}

/** Minimum latency between two sites over any route, in microseconds. */
type MinLatency = (from: string, to: string) => Micros;

function minLatencies({ sites, fibres, paths = [] }: Scenario): MinLatency {
  const indexOf = new Map(sites.map(({ id }, index) => [id, index]));
  const least = sites.map((_, a) => sites.map((_, b) => (a === b ? 0 : Infinity)));
  const offer = (from: string, to: string, latencies: Latencies): void => {
    const a = indexOf.get(from)!;
    const b = indexOf.get(to)!;
    const given = latencies.flatMap(([, latency]) => (latency ? delayRangeOf(latency).least : []));
    least[a]![b] = Math.min(least[a]![b]!, ...given);
  };
  for (const { a, b, latency, reverse, classes } of fibres) {
    const latencies: Latencies = [['', latency], ['', reverse], ...classesIn(classes)];
    offer(a, b, latencies);
    offer(b, a, latencies);
  }
  for (const { from, to, latency, classes } of paths) {
    offer(from, to, [['', latency], ...classesIn(classes)]);
  }
  for (const via of least.keys()) {
    for (const row of least) {
      for (const to of row.keys()) row[to] = Math.min(row[to]!, row[via]! + least[via]![to]!);
    }
  }
  return (from, to) => least[indexOf.get(from)!]![indexOf.get(to)!]!;
}

const EARTH_KM = 6371;
/**
 * The propagation delay of light in optical fibre with a refractive index of 1.468, in microseconds
 * per kilometre.
 */
const MICROS_PER_KM = 4.897;

const withSwappedCoordinates = (site: Site): Site =>
  Math.abs(site.lon) <= 90 ? { ...site, lon: site.lat, lat: site.lon } : site;

/** Returns the great-circle distance in kilometres, by the haversine formula. */
export function greatCircleKm(a: Pick<Site, 'lon' | 'lat'>, b: Pick<Site, 'lon' | 'lat'>): number {
  const radians = (degrees: number): number => (degrees * Math.PI) / 180;
  const north = radians(b.lat - a.lat);
  const east = radians(b.lon - a.lon);
  const level = Math.cos(radians(a.lat)) * Math.cos(radians(b.lat));
  const half = Math.sin(north / 2) ** 2 + level * Math.sin(east / 2) ** 2;
  return 2 * EARTH_KM * Math.asin(Math.sqrt(Math.min(1, half)));
}
