/**
 * What a sound scenario says that cannot be meant, most often by a slip of unit: no light is that fast,
 * no answer can come in time. It runs all the same. Each is certain, whatever is drawn.
 */
import { LIMITS, modelCard, spanOf } from '../engine/index.ts';
import type { ClassLatencies, Latency, Micros, Scenario, Site } from '../engine/index.ts';
import type { Json } from './json.ts';

export interface Doubt {
  readonly kind:
    /** From `a` to `b`, `km` apart, in `given` micros; light in glass takes `least`. */
    | 'too-fast'
    /** `a` would lie `km` from `b`; with its latitude and longitude exchanged the cable is sound. */
    | 'exchanged'
    /** The whole run lasts `given` micros. */
    | 'too-short'
    /** A client waits `given` micros, and there and back takes `least`. */
    | 'no-time'
    /** Whoever stands for election waits `given` micros, and to ask a majority takes `least`. */
    | 'no-leader'
    /** An act of the timeline comes `given` micros after the start, and not with it. */
    | 'too-soon'
    /** What was cut is repaired `given` micros after the start, before anybody asks. */
    | 'in-vain'
    /** `fibre` is repaired, and cut only `given` micros after the start. */
    | 'heals-early'
    /** The field `name` stands there again, with another value. */
    | 'twice';
  /** Dotted path of the field. */
  readonly path: string;
  /** `perhaps` are the micros that may have been meant. */
  readonly parameters: Readonly<Record<string, string | number>>;
}

/** Of a file's text alone. */
export const doubtsOfText = ({ twice }: Json): readonly Doubt[] =>
  twice.map((path) => ({ kind: 'twice', path, parameters: { name: path.split('.').at(-1)! } }));

/** Of a scenario as written, before its crowd is let in. */
export function doubtsOf(scenario: Scenario): readonly Doubt[] {
  const ways = leastWays(scenario);
  return [
    ...tooFar(scenario),
    ...noTime(scenario, ways),
    ...noLeader(scenario, ways),
    ...tooShort(scenario),
    ...tooSoon(scenario),
    ...inVain(scenario),
    ...healsEarly(scenario),
  ];
}

/** The same number as milliseconds, if that can be. */
const perhaps = (given: Micros, least: Micros): Doubt['parameters'] =>
  given * 1000 >= least ? { perhaps: given * 1000 } : {};

/** Cables that outrun light; where one place, its position read the other way round, mends most, that. */
function tooFar(scenario: Scenario): Doubt[] {
  const doubts = tooFast(scenario);
  if (doubts.length === 0) return [];
  const turned = scenario.sites.map((site, index) => {
    const sites = scenario.sites.with(index, exchanged(site));
    return { site, index, left: tooFast({ ...scenario, sites }) };
  });
  const [best] = turned.toSorted(
    (a, b) => a.left.length - b.left.length || Math.abs(b.site.lat) - Math.abs(a.site.lat),
  );
  if (!best || best.left.length >= doubts.length) return doubts;
  const { a, b, km } = doubts.find(({ parameters: { a, b } }) => [a, b].includes(best.site.id))!
    .parameters as Readonly<Record<'a' | 'b' | 'km', string | number>>;
  const parameters = { a: best.site.id, b: a === best.site.id ? b : a, km };
  return [{ kind: 'exchanged', path: `sites.${best.index}.lat`, parameters }, ...best.left];
}

/** The first field of each cable, or of each pair that has its own latency, that outruns light. */
function tooFast(scenario: Scenario): Doubt[] {
  const { sites, fibres, paths = [], remoteExtra = 0 } = scenario;
  const siteOf = new Map(sites.map((site) => [site.id, site]));
  const doubt = (a: string, b: string, path: string, latencies: Latencies): Doubt[] => {
    const [from, to] = [siteOf.get(a)!, siteOf.get(b)!];
    const km = kilometres(from, to);
    const extra = from.region === to.region ? 0 : remoteExtra;
    const least = Math.round(km * MICROS_PER_KM);
    const field = latencies
      .flatMap(([name, latency]) => (latency ? leastFields(latency, `${path}.${name}`) : []))
      .find(([, given]) => given + extra < least);
    if (!field) return [];
    const [at, given] = field;
    const parameters = { a, b, km: Math.round(km), given, least, ...perhaps(given, least) };
    return [{ kind: 'too-fast', path: at, parameters }];
  };
  // A pair that has its own latency does not take that of its cable.
  const own = new Set(paths.flatMap(({ from, to }) => [`${from}+${to}`, `${to}+${from}`]));
  return [
    ...fibres.flatMap(({ a, b, latency, reverse, classes }, i) =>
      own.has(`${a}+${b}`)
        ? []
        : doubt(a, b, `fibres.${i}`, [
            ['latency', latency],
            ['reverse', reverse],
            ...classesIn(classes),
          ]),
    ),
    ...paths.flatMap(({ from, to, latency, classes }, i) =>
      doubt(from, to, `paths.${i}`, [['latency', latency], ...classesIn(classes)]),
    ),
  ];
}

type Latencies = readonly (readonly [name: string, latency: Latency | undefined])[];

const classesIn = (classes: ClassLatencies = {}): Latencies =>
  Object.entries(classes).map(([name, latency]) => [`classes.${name}`, latency]);

/** The fields that say how short a delay can be; of one without such a bound, how long it is on average. */
function leastFields(latency: Latency, path: string): readonly (readonly [string, Micros])[] {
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

/** Clients, and customers of the crowd, who give up before anybody can have answered. */
function noTime({ clients, crowd, hosts }: Scenario, ways: Ways): Doubt[] {
  const siteOf = new Map(hosts.map(({ id, site }) => [id, site]));
  const doubt = (path: string, given: Micros, access: Latency, way: Micros): Doubt[] => {
    const least = 2 * (spanOf(access).least + way);
    if (given >= least) return [];
    return [{ kind: 'no-time', path, parameters: { given, least, ...perhaps(given, least) } }];
  };
  return [
    ...clients.flatMap(({ site, host, deadline, access }, i) =>
      doubt(`clients.${i}.deadline`, deadline, access, ways(site, siteOf.get(host)!)),
    ),
    ...(crowd ? doubt('crowd.deadline', crowd.deadline, crowd.access, 0) : []),
  ];
}

/** Services whose every candidate gives up before a majority can have answered. */
function noLeader(scenario: Scenario, ways: Ways): Doubt[] {
  const siteOf = new Map(scenario.hosts.map(({ id, site }) => [id, site]));
  return modelCard(scenario).services.flatMap((service): Doubt[] => {
    const { electionTimeoutMax: given } = service.config as { electionTimeoutMax?: Micros };
    if (given === undefined) return [];
    const { hosts, raft } = scenario.services[service.id]!;
    const places = (raft?.members ?? hosts).map((host) => siteOf.get(host)!);
    // Oneself is there at once, and the nearest half of the others make it a majority.
    const rounds = places.map((candidate) => {
      const others = places.map((place) => 2 * ways(candidate, place)).sort((a, b) => a - b);
      return others[Math.floor(places.length / 2)]!;
    });
    const least = Math.min(...rounds);
    if (given >= least) return [];
    const path = `services.${service.id}.${service.protocol}.electionTimeoutMax`;
    return [{ kind: 'no-leader', path, parameters: { given, least, ...perhaps(given, least) } }];
  });
}

/** Nothing comes of so few micros. */
const SOON = 1000;

/** The same number in seconds, else in milliseconds, if the run is as long. */
function inRun(given: Micros, duration: Micros): Doubt['parameters'] {
  const meant = [1_000_000, 1000].map((unit) => given * unit).find((at) => at <= duration);
  return { given, ...(meant !== undefined && { perhaps: meant }) };
}

const tooShort = ({ duration }: Scenario): Doubt[] =>
  duration < SOON
    ? [{ kind: 'too-short', path: 'duration', parameters: inRun(duration, LIMITS.duration) }]
    : [];

/** At 1 it is meant: from the very start. */
function tooSoon({ timeline, duration }: Scenario): Doubt[] {
  const index = timeline.findIndex(({ at }) => at > 1 && at < SOON);
  if (index < 0) return [];
  const parameters = inRun(timeline[index]!.at, duration);
  return [{ kind: 'too-soon', path: `timeline.${index}.at`, parameters }];
}

/** Told only where the same number of milliseconds would fit the run. */
function inVain({ timeline, clients, crowd, duration }: Scenario): Doubt[] {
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

function healsEarly({ timeline }: Scenario): Doubt[] {
  const firstCut = new Map<string, Micros>();
  for (const { at, fibres } of timeline.filter((act) => act.kind === 'cut')) {
    for (const fibre of fibres) firstCut.set(fibre, Math.min(at, firstCut.get(fibre) ?? at));
  }
  return timeline.flatMap((act, index): Doubt[] => {
    if (act.kind !== 'heal') return [];
    const early = act.fibres
      .map((fibre) => ({ fibre, given: firstCut.get(fibre) ?? 0 }))
      .find(({ given }) => given > act.at);
    if (!early) return [];
    return [{ kind: 'heals-early', path: `timeline.${index}.at`, parameters: early }];
  });
}

/** Micros from site to site at the very least, by whatever way. */
type Ways = (from: string, to: string) => Micros;

function leastWays({ sites, fibres, paths = [] }: Scenario): Ways {
  const indexOf = new Map(sites.map(({ id }, index) => [id, index]));
  const least = sites.map((_, a) => sites.map((_, b) => (a === b ? 0 : Infinity)));
  const offer = (from: string, to: string, latencies: Latencies): void => {
    const [a, b] = [indexOf.get(from)!, indexOf.get(to)!];
    const given = latencies.flatMap(([, latency]) => (latency ? spanOf(latency).least : []));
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
/** Light takes this long for a kilometre of glass, whose index is 1.468. */
const MICROS_PER_KM = 4.897;

/** Read the other way round, if that is a place. */
const exchanged = (site: Site): Site =>
  Math.abs(site.lon) <= 90 ? { ...site, lon: site.lat, lat: site.lon } : site;

/** As the crow flies. */
function kilometres(a: Site, b: Site): number {
  const radians = (degrees: number): number => (degrees * Math.PI) / 180;
  const [north, east] = [radians(b.lat - a.lat), radians(b.lon - a.lon)];
  const level = Math.cos(radians(a.lat)) * Math.cos(radians(b.lat));
  const half = Math.sin(north / 2) ** 2 + level * Math.sin(east / 2) ** 2;
  return 2 * EARTH_KM * Math.asin(Math.sqrt(Math.min(1, half)));
}
