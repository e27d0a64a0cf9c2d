import type { DecisionLevel, ActualFailureKind } from '../../../model.ts';
import { count, plural } from '../../../../ui/text/format.ts';
import { en as survival } from '../survival/en.ts';

type P<Name extends string> = Readonly<Record<Name, string>>;

export const en = {
  survival,
  /**
   * The translated names of the default data centres. It is empty if the language needs no
   * translations.
   */
  cities: {} as Readonly<Record<string, string>>,
  answers: {
    title: 'Your system',
    change: 'Change your system',
    site: 'Data centre',
    replicas: 'Replicas',
    rate: 'Requests a second',
    add: 'Add',
    addSite: 'Another data centre',
    bringBack: (p: { name: string }) => `Bring back ${p.name}`,
    remove: (p: P<'name'>) => `Remove ${p.name}`,
    roundTrips: 'Round trips, ms',
    warnings: 'Warnings',
    within: (p: P<'name'>) => `Round trip within ${p.name}`,
    between: (p: P<'a' | 'b'>) => `Round trip ${p.a}–${p.b}`,
    paste: 'Paste a table of round trips, or edit below',
    pasteHint: 'From a spreadsheet, web page or JSON',
    tick: (p: { placeCount: number }) =>
      `The table has ${p.placeCount} places. Tick your data centres.`,
    search: 'Search by city or code',
    matches: (p: { matchCount: number; tickedCount: number }) =>
      `${p.matchCount} found · ${p.tickedCount} ticked in all`,
    data: 'What the data is',
    kinds: { money: 'Money', stock: 'Stock', merges: 'Data that merges' },
    deadline: 'Deadline for an answer, ms',
    more: 'More levels and assumptions',
    levels: 'Levels to compare',
    allPairs: 'Also run each pair of data centres apart',
    keys: 'Keys that the requests share (fewer means more conflicts)',
    hours: 'Hours a year',
    hoursFor: (p: P<'hours'> & { siteCount: number; hostingCount: number }) =>
      `These hours are for the layout before the change: ${p.siteCount} sites, ${p.hostingCount} with replicas. Each site and each pair keeps its share, so this layout has – ${p.hours}.`,
    inIndia: 'Data centres in India',
    keepInIndia: 'Keep replicas in India',
  },
  never: {
    money: 'Must never happen: money spent twice, or a confirmed payment lost.',
    stock: 'Must never happen: an item sold twice, or a confirmed sale lost.',
    merges: 'Must never happen: a confirmed update lost while its site survives.',
  },
  isCounter: 'The data is a CRDT counter.',
  troubles: {
    siteIsolated: 'A city cut off',
    pairPartitioned: 'Two cities apart',
    slow: 'A slow replica',
    storm: 'A storm',
    siteLost: 'A site lost for good',
  } satisfies Record<ActualFailureKind, string>,
  failures: {
    none: () => 'No failure',
    siteIsolated: (p: P<'a'>) => `${p.a} cut off`,
    pairPartitioned: (p: P<'a' | 'b'>) => `${p.a}, ${p.b} apart`,
    slow: () => 'Slow replica',
    storm: () => 'Storm',
    siteLost: (p: P<'a'>) => `${p.a} lost`,
  },
  /** Display names of consistency levels. Unlisted levels keep Cassandra's upper-case names. */
  levels: { RAFT: 'Raft' } as Partial<Record<DecisionLevel, string>>,
  hours: (p: P<'hours'>) => `${p.hours}\u00a0h`,
  or: 'or',
  range: (p: P<'from' | 'to'>) => `${p.from} to ${p.to}`,
  noAnswer: 'no answer',
  verdict: {
    lateP99: 'its p99 is beyond the deadline even with no failure',
    layout: (p: P<'sites'>) => `Evaluated: ${p.sites}.`,
    site: (p: P<'name' | 'rate'> & { replicaCount: number }) =>
      `${p.name} (${plural(p.replicaCount, 'replica')}, ${p.rate} requests/s)`,
    label: 'Recommendation',
    firstLook: (p: { runCount: number }) => `First look, from ${plural(p.runCount, 'run')} a cell`,
    result: (p: { runCount: number }) => `Recommendation, from ${plural(p.runCount, 'run')} a cell`,
    choose: (p: P<'level'>) => `Choose ${p.level}`,
    none: 'No level fits this layout',
    nearest: (p: P<'level'>) => `${p.level} comes nearest.`,
    only: 'It is the only level here that meets these requirements.',
    mostAvailable: 'Of the levels that fit, it does best in step 2.',
    quickest: (p: P<'levels'>) => `It survives as much as ${p.levels}, and is quicker.`,
    costsLabel: 'What it costs',
    costs: (p: P<'hours' | 'p99'>) =>
      `The worst city is unavailable for ${p.hours} a year, and a write’s p99 with no failure is ${p.p99}.`,
    forgone: (p: P<'level' | 'hours' | 'p99'>) =>
      `${p.level} has ${p.hours} and ${p.p99}, but not the guarantee.`,
    changesLabel: 'What would change it',
    rival: (p: P<'level' | 'failure' | 'hours' | 'given'> & { isAbove: boolean }) =>
      `${p.level} wins if “${p.failure}” lasts ${p.isAbove ? 'over' : 'under'} about ${p.hours} a year (${p.given}).`,
    ifMerged: (p: P<'level'>) => `Data that merges would allow ${p.level}.`,
    ifNotMerged:
      'Data that does not merge, such as money, would need Raft or SERIAL, and perhaps a longer deadline.',
    nothing:
      'The advice stays the same if any one kind of failure lasts more or fewer hours a year.',
    noRival:
      'More or fewer hours of failure would not change the advice, because no other level compared meets the requirements.',
    remedy: {
      keptUp: (p: P<'level' | 'change'>) =>
        `With ${p.change}, ${p.level} kept up in a run without failures.`,
      fitted: (p: P<'level'>) =>
        `${p.level} was not compared, and fitted in a run without failures.`,
      deadline: (p: P<'deadline'>) => `a deadline of ${p.deadline}`,
      keys: (p: P<'keys'>) => `the requests spread over ${p.keys} keys`,
      machine: (p: P<'rate'>) => `machines that each serve ${p.rate} requests a second`,
    },
    asQuick: (p: P<'levels'>) => `It survives as much as ${p.levels}, and is no slower.`,
    missesAlways: (p: P<'share'>) =>
      `Even with no failure, one city gets only ${p.share} of its answers in time.`,
    staleShare: (p: P<'stale' | 'of'>) => `${p.stale} of ${p.of}`,
    stale: (p: P<'calm' | 'worst' | 'failure'>) =>
      `It gives stale reads: ${p.calm} with no failure, and at worst ${p.worst} (“${p.failure}”).`,
    nearCeiling: (p: P<'percent'>) =>
      `Your traffic is ${p.percent}% of its ceiling, so queues will add latency.`,
    fits: (p: P<'level'>) => `${p.level} fits`,
    p99: (p: P<'p99'>) => `Write p99: ${p.p99}.`,
    assumedCeiling:
      'Capacity is untested: your traffic exceeds our assumed machine, so describe yours.',
    undecided: (p: P<'level'>) => `Undecided: these runs cannot tell whether ${p.level} fits`,
    doubts: {
      'at-ceiling':
        'Your traffic is so near the ceiling that queues decide, and the runs have none. Measure the load, or use faster machines.',
      'busier-keys':
        'Your keys are busier than a run can make them, so Paxos would miss more deadlines than it did here.',
      'rough-round-trips':
        'Some round trips are only approximate, and longer ones could miss the deadline. Give one measured time for each pair.',
    },
    runnerUp: {
      unsafe: (p: P<'level'>) => `${p.level} can lose writes.`,
      slow: (p: P<'level'>) => `${p.level} is too slow.`,
      slower: (p: P<'level' | 'p99'>) => `${p.level} takes ${p.p99}.`,
      weaker: (p: P<'level'>) => `${p.level} fares worse in failures.`,
    },
  },
  bySite: {
    site: 'By site',
    share: 'Traffic',
    write: 'Write p99',
    ledBy: (p: P<'name'>) => `Write p99, led by ${p.name}`,
    worstLeader: 'Worst leader',
    stoppedBy: 'Stopped by',
    causes: {
      machine: () => 'One machine',
      site: (p: P<'names'>) => `Losing ${p.names}`,
      link: () => 'One link',
      'site-and-machine': () => 'Site + machine',
      restart: () => 'A restart',
    },
    underSomeLeaders: (p: P<'cause'>) => `${p.cause}, under some leaders`,
    none: 'No failure elsewhere',
    tooSlow: 'Too slow even with no failure',
  },
  requirements: {
    met: 'Met',
    missed: 'Missed',
    'not-tested': 'Not tested',
    conflicts: 'no write lost or doubled by a conflict',
    deadline:
      'with no failure, at least half of each city’s writes and of its reads within the deadline',
    capacity: 'your traffic below the estimated ceiling',
    durability: 'no confirmed write lost with a site',
    replication: 'no confirmed write lost with one replica’s disk',
    oneLeader: (p: P<'name'>) => `, with the leader in ${p.name}`,
    inTime: (p: P<'reads' | 'writes'>) =>
      `The lowest in any city: ${p.writes} of writes, ${p.reads} of reads`,
    ceiling: (p: P<'ceiling' | 'rate'> & { isOwn: boolean }) =>
      `About ${p.ceiling} requests a second on ${p.isOwn ? 'your' : 'the assumed'} machines, and you have ${p.rate} in all cities together`,
    noCeiling: 'Too few requests finish to measure it',
    offSite: 'A write is confirmed only once a second site has it',
    twoReplicas:
      'By the quorum’s size, two replicas have a write before it is confirmed; no run destroys a single disk',
  },
  steps: {
    title: 'The other levels',
    level: 'Level',
    safe: '1. Strike out the unsafe, too slow or overloaded',
    available: '2. Prefer the goal, then surviving more',
    quick: '3. Then the lower write p99',
    hours: (p: P<'hours'>) =>
      `In each year – ${p.hours}. Cities or pairs share these equally, but a storm hits all, and the slow replica is the leader or else in the busiest city. Brackets give the noise, without rare misses that no run showed.`,
    calm: (p: P<'level' | 'name' | 'missed' | 'of' | 'hours'>) =>
      `With no failure, ${p.level} missed ${p.missed} of ${p.of} requests in ${p.name}, which counts as ${p.hours} a year on keys this busy.`,
    guaranteed: (p: { runCount: number }) =>
      `Guaranteed; no breach in ${plural(p.runCount, 'run')}`,
    withoutRetries: (p: { runCount: number }) =>
      `Guaranteed only without retries, which can double a write; no breach in ${plural(p.runCount, 'run')}`,
    breaks: (p: P<'lost' | 'doubled'> & { runCount: number }) =>
      `Writes lost: ${p.lost}, doubled: ${p.doubled}, in ${plural(p.runCount, 'run')}`,
    'not-guaranteed': (p: { runCount: number }) =>
      `No conflict in ${plural(p.runCount, 'run')}, but no guarantee`,
    'too-slow': (p: P<'name' | 'reads' | 'writes'>) =>
      `Misses the deadline even with no failure: ${p.name} gets ${p.writes} of writes and ${p.reads} of reads`,
    norGuaranteed: 'no guarantee either',
    byCity: (p: P<'level' | 'cities'>) => `${p.level}, by city: ${p.cities}.`,
    ceilings: (p: P<'ceilings' | 'source' | 'rate' | 'busy'>) =>
      `Ceilings in requests a second, from the busiest machine’s messages: ${p.ceilings} (${p.source}: one machine alone serves ${p.rate} when ${p.busy}% busy).`,
    unlessLost: (p: P<'names'>) => `Fits, but can lose confirmed writes if ${p.names} is lost`,
    'site-loss': (p: P<'names'>) => `Can lose confirmed writes if ${p.names} is lost`,
    'hot-keys': 'A key gets requests faster than Paxos finishes them',
    'one-replica':
      'One replica confirms a write alone, so the write is lost if that disk dies before it is replicated',
    'over-capacity': (p: P<'ceiling' | 'writes' | 'rate'>) =>
      `Over capacity: its ceiling is about ${p.ceiling} requests a second (${p.writes} writes), and you have ${p.rate} in all cities together`,
    byHours: '2. Prefer the goal, then fewer of your hours a year unavailable, then surviving more',
  },
  grid: {
    doubled: (p: P<'doubled'>) => `${p.doubled} doubled`,
    colours:
      'Red: a city is down, or a confirmed write is lost or doubled. Amber: a city gets under 99%.',
    title: 'Slow networks and load',
    lead: 'Press a cell for its cities and its run.',
    availability: 'availability in the worst city',
    p99: 'p99 of a write, or cities down',
    worstCity:
      'Each percentage is the worst city’s alone; the others may keep working. A city that gets under half of its writes, or of its reads, is marked down, and judged by those alone. Hours are weighted by the share refused or timed out: 10 h at 40% count as 6 h.',
    down: (p: { cityCount: number }) => (p.cityCount === 1 ? '1 city down' : `${p.cityCount} down`),
    allDown: 'all down',
    whyLost: (p: { runCount: number }) =>
      `Counts are totals of ${plural(p.runCount, 'run')}. Writes can be lost even with no failure: two clients read the same value, both writes are confirmed, and last write wins keeps only one.`,
    lostMark: 'confirmed writes lost',
    lost: (p: P<'lost'>) => `${p.lost} lost`,
    key: (p: { hasStale: boolean }) =>
      `Each cell: availability in the worst city · p99 of a write, or cities down · confirmed writes lost in all its runs${p.hasStale ? ' · stale reads' : ''}.`,
    leader: (p: P<'name'>) =>
      `Raft starts with its leader in ${p.name}: of the sites with clients, it gives the quickest mean write.`,
    replicaPairs: 'Only pairs of sites with replicas are run apart, and they share those hours.',
    noPairs: 'Pairs apart were not run, and their hours count as calm.',
    stale: (p: P<'stale'>) => `${p.stale} stale`,
    staleMark: 'stale reads',
  },
  extra: {
    costs: (p: P<'cost'>) => `The change costs ${p.cost} a year.`,
    needed: (p: P<'requirements'>) =>
      `The change is needed to meet what is missed today: ${p.requirements}.`,
    returns: (p: P<'percent' | 'saving' | 'cost'>) =>
      `Its return is ${p.percent}%: (${p.saving} saved − ${p.cost}) / ${p.cost}.`,
    onlyMachines: 'Only its machines are priced.',
    noMachines: 'It needs no more machines.',
    saves: (p: P<'saving'>) => `In a year it saves ${p.saving}.`,
    paysFrom: (p: P<'hours' | 'given'>) =>
      `It pays for itself if a site is lost for over about ${p.hours} a year (${p.given}; set yours with --lost-hours, or on the page).`,
    lostHours: 'Hours a year with a site lost (once in five years for two days is 9.6)',
    runs: (p: { runCount: number }) => `From ${plural(p.runCount, 'run')} of each failure.`,
    ownHours: (p: P<'hours'>) =>
      `Each site and each pair keeps its hours of failure, so a year then has – ${p.hours}.`,
    sameHours: (p: P<'hours'>) => `The sites then share the same hours a year – ${p.hours}.`,
    thenChoose: (p: P<'level'>) => `With this change, the advice is ${p.level}.`,
    title: 'What the change costs',
    addsLoss: (p: P<'loss'>) => `The yearly losses of all cities together rise by ${p.loss}.`,
    noSaving: (p: P<'range'>) => `nothing beyond the noise (${p.range})`,
    withinNoise: (p: P<'saving' | 'range'>) =>
      `${p.saving}, which is within the noise (${p.range})`,
    pays: 'It pays for itself.',
    unclear: 'These runs cannot tell whether it pays for itself.',
    effect: (p: P<'level' | 'hours' | 'hoursNow' | 'p99' | 'p99Now'>) =>
      `Under ${p.level}, the worst city would be unavailable for ${p.hours}, against ${p.hoursNow} today; a write’s p99 would be ${p.p99}, against ${p.p99Now}.`,
    unpriced:
      'These amounts leave out the outage and the writes that it spares you when a site is lost.',
    assumed: (p: P<'trips'>) =>
      `The witness is a full replica without clients. Assumed: round trips of ${p.trips} to it, and that it and its links fail as often as the others.`,
    residency: 'A witness holds the data, so it counts for data residency.',
  },
  settings: {
    title: 'Settings, as measured',
    today: (p: P<'product'>) => `${p.product}, for a new cluster with today’s layout:`,
    changed: (p: P<'product'>) => `${p.product}, for a new cluster with the smallest change:`,
    running: {
      etcd: 'A running etcd ignores --initial-cluster. Add members one at a time: run etcdctl member add --learner, start the member with the settings that this prints, and run etcdctl member promote once it has caught up. Then drop any others, one at a time, with etcdctl member remove. See “Runtime reconfiguration” in etcd’s documentation.',
      Cassandra:
        'A running Cassandra needs ALTER KEYSPACE instead, once the new nodes have joined. That copies no data: run nodetool rebuild in a new data centre, and nodetool repair --full where the replication factor rose. Until they finish, reads can miss data. See “Adding a datacenter to a cluster” and “Updating the replication factor” in DataStax’s documentation.',
    },
    none: 'None are given, because no level fits.',
    raftTimers: (p: { heartbeatMs: number; electionMs: number }) =>
      `Raft’s RTO rests on an election timeout of ${p.electionMs} ms and a heartbeat of ${p.heartbeatMs} ms.`,
    dynamoTimers: (p: { suspectMs: number }) =>
      `The runs suspect a silent replica after ${p.suspectMs} ms, and repair every 2 s. Cassandra takes about 18 s, and needs nodetool repair.`,
    heartbeat: (p: { seconds: number }) =>
      `The driver keeps a paused node until advanced.heartbeat fails: about ${p.seconds} s with these lines, over 30 s by default. “Resumes” leaves that out.`,
    etcd: 'Give every member these flags, with your host names, and its own --name, URLs and TLS.',
    etcdLeader: (p: P<'leader'>) =>
      `The runs start with the leader in ${p.leader}; etcd does not keep it there (etcdctl move-leader).`,
    shortElection: (p: { advisedMs: number }) =>
      `For these round trips etcd advises ${p.advisedMs} ms and ${p.advisedMs / 10} ms: too long for a run, and slower to recover.`,
    etcdClient:
      'Retry a write that fails with rpctypes.ErrNoLeader. The client goes round robin, so distant members slow it down.',
    etcdOutage:
      'On a real etcd 3.4 of three members, a third of the writes failed for about 11 s after a member paused, and 5 writes in the first 5 s after one was cut off. Without keepalive, a third went on failing.',
    localDatacenter:
      'Set local-datacenter to each application’s own site, or the nearest with replicas, spelt as your snitch spells it.',
    readProfile: 'Reads must ask for their level: setExecutionProfileName("reads").',
    manyMembers: 'etcd advises at most seven members.',
    conditional: 'Every write must be conditional (IF …), or it bypasses Paxos.',
    ordinaryColumn:
      'Cassandra refuses conditional writes to a counter, so keep the number in an ordinary column.',
    counters:
      'Retrying a counter’s write that timed out can count it twice. The runs never retry; nor must your clients and driver.',
    timeout: (p: { name: string; defaultMs: number }) => `${p.name} (default ${p.defaultMs} ms)`,
    changedDefaults: (p: P<'names'>) => `Changed from Cassandra’s defaults: ${p.names}.`,
    commitLog: 'commitlog_sync (with periodic, a restart of all machines loses confirmed writes)',
    cassandra:
      'Settings like these ran on Cassandra 5.0 with Java driver 4.19. Add contact points, a table and GossipingPropertyFileSnitch.',
  },
  cell: {
    city: 'City',
    availability: 'Availability',
    read: 'Read p50 / p99',
    write: 'Write p50 / p99',
    outage: 'Longest outage',
    stale: 'Stale reads',
    lost: 'Lost writes',
    doubled: 'Doubled writes',
    summary: (p: P<'range' | 'messages' | 'rupees'> & { runCount: number }) =>
      `Counts are totals of ${plural(p.runCount, 'run')}, in which the worst city got ${p.range}. A request takes ${p.messages} messages. An hour of this costs ${p.rupees}.`,
    noneLost: (p: { runCount: number }) =>
      `None lost in ${plural(p.runCount, 'run')} is no guarantee by itself.`,
    see: 'See it happen',
  },
  load: {
    title: 'Load: how many writes a second?',
    lead: (p: P<'time' | 'source'>) =>
      `The rate doubles until under 99% are answered in time. A machine works ${p.time} on each message (${p.source}).`,
    rate: 'One machine alone serves this many requests a second',
    busyPercent: 'when it is this busy, %',
    ceiling: 'Writes a second',
    p99: 'p99 there',
    busiest: 'Busiest machine',
    atLeast: (p: P<'rate'>) => `${p.rate}; more is not measured`,
    none: 'none in time',
    unmeasured: 'not measured',
    offered: 'Writes sent a second',
    answered: 'Answered a second',
    p99Answered: 'p99 of those answered, ms',
  },
  rupees: {
    title: 'Cost, from your prices',
    refused: 'Refused or timed out',
    lost: 'Lost writes',
    late: 'Late reversals',
    machines: 'Machines',
    total: 'A year',
    breakEven: (p: P<'level' | 'hours' | 'given'> & { isAbove: boolean }) =>
      `${p.level} would be the cheaper one if cities were cut off for ${p.isAbove ? 'over' : 'under'} about ${p.hours} a year (${p.given}).`,
    breakEvenRange: (p: P<'from' | 'to'>) =>
      `Given the noise, that threshold could be as low as ${p.from} or as high as ${p.to}.`,
    weighted: (p: P<'percent'>) =>
      `Each failure counts by its hours, and most hours have none. Conflicts, whether they lose a write or miss a deadline, count for the ${p.percent}% of traffic on busy keys; the hours unavailable count them in full. Stale reads and writes destroyed with a site have no price here. Amounts have two significant figures.`,
    notAStep: 'The three steps do not go by cost.',
    struck: (p: P<'level'>) => `${p.level} was struck out in step 1.`,
    assumed: 'assumed',
    yours: 'yours',
    derived: 'derived for this layout',
    rbi: 'RBI, Harmonisation of Turn Around Time, 20 Sep 2019',
    prices: {
      margin: 'Margin of a request, ₹',
      neverReturnPercent: 'Refused customers who do not come back, %',
      writeAmount: 'Amount of a lost write, ₹',
      handlingMinutes: 'Minutes to handle a lost write',
      handlingHour: 'An hour of handling, ₹',
      busyKeysPercent: 'Traffic on keys as busy as in the runs, %',
      latePercent: 'Timed-out payments reversed a day late, %',
      latePenalty: 'A debit not reversed by T+1, ₹ a day',
      changeYear: 'Running the change, besides machines, ₹ a year',
      machineMonth: 'A machine, ₹ a month',
    },
    losses: 'These three (range)',
    cheaper: (p: P<'level' | 'than'>) => `${p.level} is cheaper than ${p.than}.`,
    dearer: (p: P<'level' | 'than'>) => `${p.level} costs more than ${p.than}.`,
    withinNoise: (p: P<'level' | 'than'>) =>
      `${p.level} and ${p.than} cannot be ranked by cost: their ranges overlap.`,
    unpriced: (p: P<'level'>) =>
      `${p.level} cannot serve your traffic in time, so it is not priced.`,
    unranked:
      'These prices are our assumptions, so they rank nothing. Give yours to compare the levels.',
  },
  take: {
    title: 'Take it along',
    csv: 'Save results as CSV',
    json: 'Save results as JSON',
    file: 'Save as a file',
  },
  report: {
    title: 'Choosing a consistency level',
    subtitle: (p: P<'sites' | 'data' | 'deadline'>) =>
      `${p.sites} · ${p.data} · deadline ${p.deadline}`,
    prices: 'Prices',
    roundTrips: 'The last columns are round trips.',
    assumptions: 'Assumptions',
    run: 'A run is up to 25 s, with the failure from 5 to 20 s. Availability and latency count from 8 s (under Raft, once elections have had time), and a request that is refused or times out counts as infinitely late.',
    traffic: (p: P<'rate' | 'keyRate'> & { keyCount: number }) =>
      `A run has ${p.rate} requests a second, half of them writes, on ${plural(p.keyCount, 'key')} that all cities share: ${p.keyRate} a second for each key. Rupees and ceilings use your own rates.`,
    failures:
      'Two cities apart have no way round. A slow replica’s link takes 50 ms longer each way. A storm triples delays, loses 5% of packets, and makes links flap.',
    leftOut: 'Not modelled',
    limits: [
      'Jitter, disks and garbage collection; processor time only for ceilings. Batching and sharding.',
      'Clock skew, and more failures at once than the table lists.',
      'Clients that retry. Only the table’s probes fail over.',
      'Any real product: these are textbook Raft, Paxos and Dynamo. Test your own database too.',
    ],
    repeat: 'To repeat it',
    footer:
      'Measured on a simulation. The same command, timers and engine revision give the same numbers.',
    otherKeyRate: (p: P<'keyRate'> & { isHigher: boolean }) =>
      `Your keys get ${p.keyRate} each, which a run cannot match, so expect ${p.isHigher ? 'more' : 'fewer'} conflicts than the grid shows.`,
    provenance: (p: P<'date' | 'revision'>) => `${p.date}, engine revision ${p.revision}`,
  },
  notes: {
    'no-table': () =>
      'No table of round trips was found. It needs the places’ names in its first row and first column, or two places and a time on each line.',
    'nameless-row': (p: P<'line' | 'text'>) =>
      `Line ${p.line}: the row with “${p.text}” has no name. Name its data centre, or delete the row.`,
    'corner-or-site': (p: P<'line' | 'name'>) =>
      `Line ${p.line}: is “${p.name}” a data centre? If so, put an empty cell before it. If not, empty its cell.`,
    'long-row': (p: P<'line' | 'from' | 'text'>) =>
      `Line ${p.line}, ${p.from}: “${p.text}” has no name above it. With a decimal comma, separate the cells by semicolons or tabs.`,
    'bad-cell': (p: P<'line' | 'from' | 'to' | 'text'>) =>
      `Line ${p.line}, ${p.from}–${p.to}: “${p.text}” is not a round trip. Write 30, 30 ms or 0.03 s, up to 1 s.`,
    'ambiguous-cell': (p: P<'line' | 'from' | 'to' | 'text'>) =>
      `Line ${p.line}, ${p.from}–${p.to}: the comma in “${p.text}” could mark decimals or thousands. Write it with a point.`,
    'cell-twice': (p: P<'line' | 'from' | 'to' | 'text'>) =>
      `Line ${p.line}, ${p.from}–${p.to}: “${p.text}” differs from an earlier cell for the same pair.`,
    'name-mismatch': (p: P<'line' | 'a' | 'b'>) =>
      `Line ${p.line}: the row “${p.a}” has no column, and the column “${p.b}” has no row. If they are one data centre, spell them alike; if not, give each a row and a column.`,
    'similar-names': (p: P<'line' | 'a' | 'b'>) =>
      `Line ${p.line}: are “${p.a}” and “${p.b}” one data centre? If so, spell them alike. If not, give their round trip in both directions.`,
    'ambiguous-site': (p: P<'name' | 'names'>) =>
      `“${p.name}” fits several places in the table: ${p.names}. Give the code or the whole name.`,
    'no-pair': (p: P<'line' | 'text'>) =>
      `Line ${p.line}: the row with “${p.text}” does not name two data centres. Name both, or delete the row.`,
    'row-length': (p: P<'line' | 'from' | 'of' | 'n'>) =>
      `Line ${p.line}, ${p.from}: the row needs ${p.of} times and has ${p.n}. Copying drops empty cells, so write “-” for each time that was not measured.`,
    'which-column': (p: P<'line'>) =>
      `Line ${p.line}: which column holds the round trip? Give one column the heading “RTT”.`,
    'which-table': (p: P<'names'>) =>
      `The file has several tables: ${p.names}. Keep only the one with the round trips.`,
    'which-direction': (p: P<'line'>) =>
      `The times from line ${p.line} on are called both “one-way” and “round trip”. Keep only the right word in the title, headings and footnotes.`,
    'field-twice': (p: P<'line' | 'name'>) =>
      `Line ${p.line}: “${p.name}” is given twice, with different values.`,
    'too-many-places': (p: P<'limit'>) =>
      `The table names more than ${p.limit} places. Keep only the rows and columns that you need.`,
    'same-site': (p: P<'a' | 'b'>) => `“${p.a}” and “${p.b}” are read as one data centre.`,
    'column-used': (p: P<'heading'>) => `Of the table’s several measures, “${p.heading}” is used.`,
    'one-way': (p: P<'from' | 'to' | 'text' | 'ms'>) =>
      `One-way times are doubled: ${p.from}–${p.to}, “${p.text}”, is a round trip of ${p.ms} ms.`,
    'cell-bound': (p: P<'from' | 'to' | 'text' | 'ms'>) =>
      `An upper bound is taken as the time: ${p.from}–${p.to}, “${p.text}”, counts as ${p.ms} ms.`,
    'cell-range': (p: P<'from' | 'to' | 'text' | 'ms'>) =>
      `The middle of a range is used: ${p.from}–${p.to}, “${p.text}”, counts as ${p.ms} ms.`,
    'cell-summary': (p: P<'from' | 'to' | 'text' | 'ms'>) =>
      `Of several times in a cell, the average or median is used: ${p.from}–${p.to}, “${p.text}”, counts as ${p.ms} ms.`,
    'cell-remark': (p: P<'from' | 'to' | 'text' | 'ms'>) =>
      `A remark is skipped: ${p.from}–${p.to}, “${p.text}”, counts as ${p.ms} ms.`,
    colours: () => 'A terminal’s colour codes are skipped.',
    'unknown-site': (p: P<'name' | 'names'>) => `The table has no “${p.name}”. It has: ${p.names}.`,
    'too-many-sites': (p: P<'n' | 'limit'>) =>
      `That is ${p.n} data centres. Choose at most ${p.limit}.`,
    'too-few-sites': () => 'At least two data centres are needed.',
    'site-twice': (p: P<'name'>) => `“${p.name}” is listed twice.`,
    'too-many-replicas': (p: P<'n' | 'limit'>) =>
      `${p.n} data centres can have at most ${p.limit} replicas in all.`,
    'no-clients': () => 'At least one data centre must have requests.',
    'no-levels': () => 'Choose at least one level.',
    'too-few-replicas': () => 'At least two replicas are needed, and three for the level THREE.',
    'matrix-shape': (p: P<'n'>) =>
      `roundTripsMs needs ${p.n} rows of ${p.n} numbers, one for each site.`,
    'no-round-trip': (p: P<'a' | 'b'>) =>
      `The round trip ${p.a}–${p.b} is missing in both directions. An empty cell or 0 means “not measured”.`,
    'too-many-hours': () =>
      `The hours of the failures add up to more than a year’s ${count(8760)}.`,
    'bad-link': () => 'This link to a decision is damaged or cut short.',
    'sites-of-file': () => '--sites chooses from a table. A decision lists its own sites.',
    uneven: (p: P<'a' | 'b' | 'there' | 'back' | 'ms'>) =>
      `${p.a}–${p.b} is ${p.there} ms from one end and ${p.back} ms from the other, over 10% apart. Their mean, ${p.ms} ms, is used.`,
    'faster-than-light': (p: P<'a' | 'b' | 'ms'>) =>
      `${p.a}–${p.b} needs at least ${p.ms} ms at the speed of light in glass. One way, perhaps?`,
    'slow-within': (p: P<'a' | 'b' | 'within' | 'ms'>) =>
      `The round trip within ${p.a}, ${p.within} ms, is longer than the one to ${p.b}, so at most ${p.ms} ms is used. Are the cells in the right columns, and in ms?`,
    'even-split': (p: P<'a' | 'total'> & { b?: string }) =>
      `${p.b ? `Each of ${p.a} and ${p.b}` : p.a} has exactly half of the ${p.total} replicas, so neither side has a majority when ${p.b ? 'either' : 'it'} is cut off.`,
    residency: (p: P<'names'>) =>
      `Data residency: payment data must be stored only in India (RBI, Storage of Payment System Data, 6 April 2018), and every replica stores it, a witness too. Not known to be in India: ${p.names}. See “Keep replicas in India” (--keep-in-india).`,
    'replicas-in-india': (p: P<'names'>) =>
      `Replicas are kept in India, so there are none in ${p.names}; any clients there ask the nearest Indian site. If one of these is in India, mark it so ("inIndia": true).`,
    'too-few-in-india': (p: P<'names'>) =>
      `Without replicas in ${p.names}, too few sites or replicas are left. Add a data centre in India, or mark one as being there ("inIndia": true).`,
    'site-loss': (p: P<'level' | 'names'>) =>
      `Under ${p.level}, a write can be confirmed within a single site (${p.names}). If such a site is lost for good, confirmed writes can be lost too.`,
    estimated: (p: P<'a' | 'b' | 'ms'>) =>
      `${p.a}–${p.b} is assumed: ${p.ms} ms, at 2.4 ms per 100 km.`,
    skipped: (p: P<'name'>) => `“${p.name}” is not taken for a data centre.`,
    'unread-time': (p: P<'line' | 'text'>) =>
      `Line ${p.line}: the time in “${p.text}” was not read. Write each pair with one time, as in “A to B: 30 ms”, and delete other text that has times.`,
    'several-times': (p: P<'line' | 'from' | 'to' | 'text'>) =>
      `Line ${p.line}, ${p.from}–${p.to}: “${p.text}” holds several times. Keep one, such as the average.`,
  },
  cli: {
    badHours: (p: P<'given'>) => `--lost-hours is hours a year, from 0 to 8760, not "${p.given}".`,
    useSites: 'Name them with --sites "A,B,C".',
    perSite: (p: P<'option' | 'given' | 'names'>) =>
      `${p.option} takes one number for all sites, or one each for ${p.names}, without thousands separators; not "${p.given}".`,
    badRate: (p: P<'given' | 'most'>) =>
      `--rate is a site’s requests a second, from 0 to ${p.most}, not "${p.given}".`,
    badDeadline: (p: P<'given'>) => `--deadline is a time from 10ms to 5s, not "${p.given}".`,
    progress: (p: P<'done' | 'of'>) => `${p.done} of ${p.of} runs`,
  },
};

export type DecideMessages = typeof en;
