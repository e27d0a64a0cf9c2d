/**
 * Generates configuration for etcd or Cassandra, and for the application's client. The
 * configuration reproduces the settings with which the recommended consistency level was simulated.
 */
import { sum } from 'd3-array';
import { dynamoTimersOf, raftTimersOf, servingSitesOf } from '../../model.ts';
import type { DecisionInput, DecisionLevel, GridPlan } from '../../model.ts';
import type { DecideMessages } from '../../test-layout/text/decide/en.ts';
import { bullets, el } from '../report.ts';
import type { ReportElement } from '../report.ts';
import { JAVA_DRIVER_CONFIG_ROOT, remoteNodesSetting } from '../survival.ts';
import { joinSentences, siteNames } from './text.ts';
import type { MeasuredGrid } from './text.ts';

/** The largest cluster size that etcd's FAQ recommends. */
export const ETCD_MEMBERS_MAX = 7;

const deadlineMsOf = ({ deadline }: DecisionInput): number => Math.ceil(deadline / 1000);

/**
 * Returns the sites that have replicas, with a name for each member. The names are valid host
 * names, and need no escaping in a shell.
 */
function hostingSitesOf({ sites }: DecisionInput) {
  const plain = sites.map(({ id }) => (id.toLowerCase().match(/[a-z\d]+/g) ?? []).join('-'));
  const areUsable = !plain.includes('') && new Set(plain).size === plain.length;
  return sites
    .map(({ id, replicas }, i) => {
      const name = areUsable ? plain[i]! : `dc${i + 1}`;
      const members = Array.from({ length: replicas }, (_, n) => `${name}-${n + 1}`);
      return { id, members };
    })
    .filter(({ members }) => members.length > 0);
}

export function etcdConfigLines(decision: DecisionInput): string[] {
  const { heartbeatMs, electionMs } = raftTimersOf(decision);
  const sites = hostingSitesOf(decision);
  const members = sites.flatMap((site) => site.members);
  return [
    `--heartbeat-interval=${heartbeatMs} --election-timeout=${electionMs} --pre-vote=true`,
    `--initial-cluster=${members.map((name) => `${name}=http://${name}:2380`).join(',')}`,
    `# ${sites.map((site) => `${site.id}: ${site.members.join(', ')}`).join('; ')}`,
  ];
}

/** The client's keepalive interval, which is the shortest that gRPC allows. */
const KEEPALIVE_SECONDS = 10;

/**
 * Returns Go code for an etcd client. Without keepalive, the client would never abandon an
 * unresponsive member. Without `WithRequireLeader`, it would keep waiting on a member that has no
 * leader.
 */
function etcdClientLines(decision: DecisionInput): string[] {
  const members = hostingSitesOf(decision).flatMap((site) => site.members);
  return [
    'client, err := clientv3.New(clientv3.Config{',
    `  Endpoints: []string{${members.map((name) => `"${name}:2379"`).join(', ')}},`,
    `  DialKeepAliveTime: ${KEEPALIVE_SECONDS} * time.Second,`,
    `  DialKeepAliveTimeout: ${raftTimersOf(decision).electionMs} * time.Millisecond,`,
    '})',
    `ctx, cancel := context.WithTimeout(clientv3.WithRequireLeader(context.Background()), ${deadlineMsOf(decision)}*time.Millisecond)`,
  ];
}

/**
 * Returns true if the data must be stored in an ordinary column. Mergeable data is normally a
 * counter, but Cassandra's counters do not support the conditional writes of the SERIAL levels.
 */
export const needsNonCounterColumn = ({ data }: DecisionInput, level: DecisionLevel): boolean =>
  data === 'merges' && level.endsWith('SERIAL');

export const usesCounters = ({ data }: DecisionInput, level: DecisionLevel): boolean =>
  data === 'merges' && !level.endsWith('SERIAL');

/**
 * Returns the timeouts in cassandra.yaml that affect `level`. All write timeouts get the same
 * value, because the simulator uses one timeout for every kind of write.
 */
function timeoutsOf(decision: DecisionInput, level: DecisionLevel) {
  const { writeMs, readMs } = dynamoTimersOf(decision);
  return [
    { name: 'read_request_timeout', ms: readMs, defaultMs: 5000 },
    { name: 'write_request_timeout', ms: writeMs, defaultMs: 2000 },
    ...(level.endsWith('SERIAL')
      ? [{ name: 'cas_contention_timeout', ms: writeMs, defaultMs: 1000 }]
      : []),
    ...(usesCounters(decision, level)
      ? [{ name: 'counter_write_request_timeout', ms: writeMs, defaultMs: 5000 }]
      : []),
  ];
}

/**
 * Returns the consistency level to configure for writes. A conditional write has two levels: a
 * serial level for Paxos, and the quorum level returned here for its commit.
 */
const writeLevelOf = (level: DecisionLevel): string => level.replace('SERIAL', 'QUORUM');
const readLevelOf = (level: DecisionLevel): string => level.replace('EACH', 'LOCAL');

/**
 * Returns the heartbeat time for Cassandra's Java driver: twice the longest round trip, so that a
 * distant node has time to answer. It is rounded up, because the driver counts the interval in
 * whole seconds. The value serves as both the heartbeat's interval and its timeout, because the
 * timeout must not exceed the interval.
 */
const heartbeatSecondsOf = ({ roundTripsMs }: DecisionInput): number =>
  Math.max(1, Math.ceil(Math.max(...roundTripsMs.flat()) / 500));

function cassandraCaveats(
  { settings }: DecideMessages,
  decision: DecisionInput,
  level: DecisionLevel,
) {
  const changed = timeoutsOf(decision, level).filter(({ ms, defaultMs }) => ms !== defaultMs);
  return [
    settings.localDatacenter,
    level.endsWith('SERIAL') && joinSentences(settings.conditional, settings.ordinaryColumn),
    readLevelOf(level) !== writeLevelOf(level) && settings.readProfile,
    usesCounters(decision, level) && settings.counters,
    // Detecting a failure takes twice the heartbeat interval. The connection must first be idle for
    // one interval, and then the heartbeat has to time out.
    settings.heartbeat({ seconds: 2 * heartbeatSecondsOf(decision) }),
    settings.changedDefaults({
      names: [...changed.map(settings.timeout), settings.commitLog].join(', '),
    }),
    settings.dynamoTimers(dynamoTimersOf(decision)),
    settings.cassandra,
  ];
}

function etcdCaveats(text: DecideMessages, plan: GridPlan) {
  const { settings } = text;
  const timers = raftTimersOf(plan.decision);
  return [
    settings.etcd,
    settings.etcdLeader({ leader: siteNames(text, plan, [plan.leaderSite]) }),
    settings.etcdClient,
    settings.etcdOutage,
    joinSentences(
      settings.raftTimers(timers),
      timers.advisedMs > timers.electionMs && settings.shortElection(timers),
    ),
    sum(plan.decision.sites, (site) => site.replicas) > ETCD_MEMBERS_MAX && settings.manyMembers,
  ];
}

/** The default interval at which the Java driver checks its timeouts. */
const DRIVER_TICK_MS = 100;

function driverLines(decision: DecisionInput, level: DecisionLevel): string[] {
  const { sites } = decision;
  const write = writeLevelOf(level);
  const read = readLevelOf(level);
  const timeoutMs = deadlineMsOf(decision);
  const keys = [
    `basic.load-balancing-policy.local-datacenter = ${JSON.stringify(sites[servingSitesOf(decision)[0]!]!.id)}`,
    `basic.request.consistency = ${write}`,
    `basic.request.serial-consistency = ${level === 'LOCAL_SERIAL' ? level : 'SERIAL'}`,
    `basic.request.timeout = ${timeoutMs} milliseconds`,
    timeoutMs <= DRIVER_TICK_MS ? 'advanced.netty.timer.tick-duration = 10 milliseconds' : [],
    remoteNodesSetting(
      level.startsWith('LOCAL_') ? 0 : Math.max(...sites.map((site) => site.replicas)),
    ),
    ...['interval', 'timeout'].map(
      (name) => `advanced.heartbeat.${name} = ${heartbeatSecondsOf(decision)} seconds`,
    ),
    read === write ? [] : `profiles.reads.basic.request.consistency = ${read}`,
  ];
  return [`${JAVA_DRIVER_CONFIG_ROOT} {`, ...keys.flat().map((key) => `  ${key}`), '}'];
}

function keyspaceLine(decision: DecisionInput): string {
  const factors = hostingSitesOf(decision).map(
    ({ id, members }) => `'${id.replaceAll("'", "''")}': ${members.length}`,
  );
  return `CREATE KEYSPACE app WITH replication = {'class': 'NetworkTopologyStrategy', ${factors.join(', ')}};`;
}

/**
 * Returns the configuration snippets. Each can be pasted unchanged into the file or tool that its
 * `place` names.
 */
function partsOf(decision: DecisionInput, level: DecisionLevel) {
  if (level === 'RAFT')
    return [
      { place: 'etcd', lines: etcdConfigLines(decision) },
      { place: 'Go', lines: etcdClientLines(decision) },
    ];
  const yaml = [
    ...timeoutsOf(decision, level).map(({ name, ms }) => `${name}: ${ms}ms`),
    'commitlog_sync: batch # remove commitlog_sync_period',
  ];
  return [
    { place: 'CQL', lines: [keyspaceLine(decision)] },
    { place: 'application.conf', lines: driverLines(decision, level) },
    { place: 'cassandra.yaml', lines: yaml },
  ];
}

/**
 * Returns the layouts for which to print settings. The current layout is included if some level
 * meets the requirements on it. The proposed new layout is included if the simulation confirms that
 * it helps.
 */
const layoutsOf = ({ plan, recommendation: { chosen }, change }: MeasuredGrid) => [
  ...(chosen ? [{ plan, level: chosen.level, isChanged: false }] : []),
  ...(change?.isCure ? [{ plan: change.plan, level: change.standing.level, isChanged: true }] : []),
];

export const recommendedSettings = (outcome: MeasuredGrid) =>
  layoutsOf(outcome).map(({ plan: { decision }, level, isChanged }) => {
    const parts = partsOf(decision, level);
    return {
      product: level === 'RAFT' ? ('etcd' as const) : ('Cassandra' as const),
      level,
      isChanged,
      lines: parts.flatMap(({ lines }) => lines),
      parts,
    };
  });

/**
 * Returns the caveats about what the printed settings do not cover. If the current and the changed
 * layout use the same level, only the changed layout's caveats are returned.
 */
export function settingsCaveats(text: DecideMessages, outcome: MeasuredGrid): string[] {
  const byLevel = new Map(layoutsOf(outcome).map(({ level, plan }) => [level, plan]));
  const all = [...byLevel].flatMap(([level, plan]) =>
    level === 'RAFT' ? etcdCaveats(text, plan) : cassandraCaveats(text, plan.decision, level),
  );
  return [...new Set(all.filter((caveat) => caveat !== false))];
}

/** Builds the part of the report that shows the recommended etcd or Cassandra configuration. */
export function settingsElements(text: DecideMessages, outcome: MeasuredGrid): ReportElement[] {
  const caveats = settingsCaveats(text, outcome);
  return [
    ...recommendedSettings(outcome).flatMap(({ product, isChanged, parts }) => [
      el('p', el('b', text.settings[isChanged ? 'changed' : 'today']({ product }))),
      ...parts.flatMap(({ place, lines }) => [
        el('p.note', `${place}:`),
        el('div.settings', ...lines.map((line) => el('div', el('code', line)))),
      ]),
      ...(isChanged ? [el('p', text.settings.running[product])] : []),
    ]),
    caveats.length > 0 ? bullets(caveats) : el('p.note', text.settings.none),
  ];
}
