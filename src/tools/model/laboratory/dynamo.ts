/** Experiments on small systems from the Dynamo paper and the Cassandra manual. Results are exact, not statistical. */
import { SECOND } from '../../../engine/model.ts';
import type {
  Intervention,
  LatencySpec,
  ConsistencyLevelName,
  Scenario,
} from '../../../engine/scenario/types.ts';
import type { Experiment, PublishedResult } from './experiment.ts';

const MS = 1000;
const CITY: LatencySpec = { kind: 'uniform', min: 5 * MS, max: 10 * MS };
const WALLET = { wallet: 500 };

const act = (client: string, at: number): Intervention => ({
  kind: 'invoke',
  at,
  client,
  request: { kind: 'change', key: 'wallet', change: { kind: 'add', amount: 1 } },
});

const CITIES = ['mumbai', 'delhi'];
const MACHINES = CITIES.flatMap((city) => [1, 2, 3].map((rack) => `${city}-${rack}`));

type PlainLevel = Exclude<ConsistencyLevelName, 'SERIAL' | 'LOCAL_SERIAL'>;

/**
 * The expected result at each consistency level: 1 if a request in Mumbai succeeds while Delhi is cut off, else 0. The
 * system has three replicas in each of the two cities.
 */
const ANSWERS: Readonly<Record<PlainLevel, 0 | 1>> = {
  ONE: 1,
  TWO: 1,
  THREE: 1,
  QUORUM: 0,
  ALL: 0,
  LOCAL_ONE: 1,
  LOCAL_QUORUM: 1,
  EACH_QUORUM: 0,
};
const EACH_LEVEL = Object.keys(ANSWERS) as PlainLevel[];
const idOf = (level: PlainLevel): string => level.toLowerCase().replace('_', '-');

const twoCities: Scenario = {
  version: 1,
  name: 'levels-3-3',
  duration: 4 * SECOND,
  detectionDelay: 0,
  sites: MACHINES.map((id, index) => ({
    id,
    lon: 72 + index,
    lat: 19,
    region: id.split('-')[0]!,
  })),
  fibres: MACHINES.slice(1).map((b, index) => ({
    id: `f${index + 1}`,
    a: MACHINES[index]!,
    b,
    latency: CITY,
  })),
  hosts: MACHINES.map((id) => ({ id, site: id })),
  services: Object.fromEntries(
    EACH_LEVEL.map((level) => [
      idOf(level),
      {
        mode: 'tunable',
        hosts: MACHINES,
        initial: WALLET,
        read: level,
        write: level,
        dynamo: { perRegion: 3 },
      },
    ]),
  ),
  clients: EACH_LEVEL.map((level) => ({
    id: `asks-${idOf(level)}`,
    site: 'mumbai-1',
    service: idOf(level),
    host: 'mumbai-1',
    access: { kind: 'constant', micros: MS },
    deadline: SECOND,
  })),
  cuts: [],
  timeline: [
    { kind: 'cut', at: SECOND, fibres: ['f3'] },
    ...EACH_LEVEL.map((level) => act(`asks-${idOf(level)}`, 2 * SECOND)),
  ],
};

const answers = (level: PlainLevel): PublishedResult => ({
  row: idOf(level),
  subject: { kind: 'answers', level },
  value: ANSWERS[level],
  tolerance: 0,
  unit: 'share',
  series: `cities/answers-asks-${idOf(level)}`,
  statistic: { kind: 'mean' },
});

const LEVELS: Experiment = {
  id: 'levels',
  source: { paper: 'Apache Cassandra', where: 'Tunable Consistency' },
  published: EACH_LEVEL.map(answers),
  runs: 20,
  scenarios: { cities: twoCities },
};

const SERVERS = ['sx', 'sy', 'sz'];
/**
 * The versions in figure 3 of the Dynamo paper, each with its server, write time (`at`, in ms) and
 * vector clock (`past`). d3 and d4 are concurrent.
 */
const VERSIONS = [
  { id: 'd1', server: 'sx', at: 1000, past: [1, 0, 0] },
  { id: 'd2', server: 'sx', at: 1100, past: [2, 0, 0] },
  { id: 'd3', server: 'sy', at: 1200, past: [2, 1, 0] },
  { id: 'd4', server: 'sz', at: 1200, past: [2, 0, 1] },
  { id: 'd5', server: 'sx', at: 1300, past: [3, 1, 1] },
] as const;

const threeServers: Scenario = {
  version: 1,
  name: 'vector-clock',
  duration: 2 * SECOND,
  detectionDelay: 0,
  sites: SERVERS.map((id, index) => ({ id, lon: 72 + index, lat: 19 })),
  fibres: [
    { id: 'xy', a: 'sx', b: 'sy', latency: CITY },
    { id: 'xz', a: 'sx', b: 'sz', latency: CITY },
  ],
  hosts: SERVERS.map((id) => ({ id, site: id })),
  services: {
    main: { mode: 'tunable', hosts: SERVERS, initial: WALLET, read: 'ONE', write: 'ONE' },
  },
  clients: VERSIONS.map(({ id, server }) => ({
    id,
    site: server,
    service: 'main',
    host: server,
    access: { kind: 'constant', micros: MS },
    deadline: SECOND,
  })),
  cuts: [],
  timeline: VERSIONS.map(({ id, at }) => act(id, at * MS)),
};

const VECTOR_CLOCK: Experiment = {
  id: 'vector-clock',
  source: {
    paper: 'DeCandia et al., Dynamo: Amazon’s Highly Available Key-value Store, 2007',
    where: 'Figure 3',
  },
  published: VERSIONS.flatMap(({ id, past }) =>
    SERVERS.map((server, index) => ({
      row: `${id}-${server}`,
      subject: { kind: 'past', version: id, server },
      value: past[index]!,
      tolerance: 0,
      unit: 'versions',
      series: `servers/past-${id}-${server}`,
      statistic: { kind: 'mean' },
    })),
  ),
  runs: 20,
  scenarios: { servers: threeServers },
};

export const DYNAMO_EXPERIMENTS: readonly Experiment[] = [LEVELS, VECTOR_CLOCK];
