import type { DecisionLevel, TroubleKind } from '../../engine/internal.ts';
import { count, plural } from '../format.ts';

type P<Name extends string> = Readonly<Record<Name, string>>;

export const en = {
  title: 'Which consistency level?',
  /** Translated names of the default data centres. Empty if the language needs none. */
  cities: {} as Readonly<Record<string, string>>,
  answers: {
    title: 'Your system',
    change: 'Change your system',
    site: 'Data centre',
    replicas: 'Replicas',
    rate: 'Requests a second',
    add: 'Add',
    addSite: 'Another data centre',
    remove: (p: P<'name'>) => `Remove ${p.name}`,
    roundTrips: 'Round trips, ms',
    warnings: 'Warnings',
    within: (p: P<'name'>) => `Round trip within ${p.name}`,
    between: (p: P<'a' | 'b'>) => `Round trip ${p.a}–${p.b}`,
    paste: 'Paste a table of round trips, or edit below',
    pasteHint: 'From a spreadsheet, CSV or Markdown',
    tick: (p: { n: number }) => `The table has ${p.n} places. Tick your data centres.`,
    open: 'Open a file',
    data: 'What the data is',
    kinds: { money: 'Money', stock: 'Stock', merges: 'Data that merges' },
    deadline: 'Deadline for an answer, ms',
    more: 'More levels and assumptions',
    levels: 'Levels to compare',
    allPairs: 'Also run each pair of data centres apart',
    keys: 'Keys that the requests share (fewer means more conflicts)',
    hours: 'Hours a year (assumed)',
    range: (p: P<'least' | 'most'>) => `Type a number from ${p.least} to ${p.most}.`,
    wholeRange: (p: P<'least' | 'most'>) => `Type a whole number from ${p.least} to ${p.most}.`,
  },
  never: {
    money: 'Must never happen: money spent twice, or a confirmed payment lost.',
    stock: 'Must never happen: an item sold twice, or a confirmed sale lost.',
    merges: 'Must never happen: a confirmed update lost. The data is a CRDT counter.',
  },
  troubles: {
    off: 'A city cut off',
    apart: 'Two cities apart',
    slow: 'A slow replica',
    storm: 'A storm',
  } satisfies Record<TroubleKind, string>,
  failures: {
    none: () => 'No failure',
    off: (p: P<'a'>) => `${p.a} cut off`,
    apart: (p: P<'a' | 'b'>) => `${p.a}, ${p.b} apart`,
    slow: () => 'Slow replica',
    storm: () => 'Storm',
  },
  /** Display names of consistency levels. Unlisted levels keep Cassandra's upper-case names. */
  levels: { RAFT: 'Raft' } as Partial<Record<DecisionLevel, string>>,
  hours: (p: P<'hours'>) => `${p.hours}\u00a0h`,
  noAnswer: 'no answer',
  verdict: {
    label: 'Recommendation',
    measuring: 'Running every level through every failure…',
    stopped: 'Stopped before every cell had a run.',
    firstLook: (p: { n: number }) => `First look, from ${plural(p.n, 'run')} a cell`,
    result: (p: { n: number }) => `Recommendation, from ${plural(p.n, 'run')} a cell`,
    choose: (p: P<'level'>) => `Choose ${p.level}`,
    none: 'None of these levels fits',
    nearest: (p: P<'levels'>) => `Nearest: ${p.levels}.`,
    tryOthers:
      'Raft and SERIAL give the guarantee, if the deadline leaves time for their round trips.',
    only: 'It is the only level here that guarantees this within the deadline.',
    mostAvailable: 'Of the levels that guarantee this, it is the most available.',
    quickest:
      'Of the levels that guarantee this, the best are about equally available, and it is the quickest.',
    costsLabel: 'What it costs',
    costs: (p: P<'hours' | 'p99'>) =>
      `The worst city goes unanswered for ${p.hours} a year, and a write’s p99 is ${p.p99}.`,
    forgone: (p: P<'level' | 'hours' | 'p99'>) =>
      `${p.level} has ${p.hours} and ${p.p99}, but not the guarantee.`,
    changesLabel: 'What would change it',
    rival: (p: P<'level' | 'failure' | 'hours' | 'assumed'> & { more: boolean }) =>
      `${p.level} wins if “${p.failure}” lasts ${p.more ? 'over' : 'under'} ${p.hours} a year (assumed: ${p.assumed}).`,
    ifMerged: (p: P<'level'>) => `Data that merges would allow ${p.level}.`,
    ifNotMerged: 'Data that does not merge, such as money, would need Raft or SERIAL.',
    nothing: 'No change in the hours of one failure would.',
  },
  steps: {
    title: 'Why: three steps',
    level: 'Level',
    safe: '1. Strike out the unsafe',
    available: '2. Fewest hours a year unanswered, in the worst city',
    quick: '3. If within 20%, the lower write p99',
    hours: (p: P<'hours'>) => `Assumed for each year – ${p.hours}.`,
    calm: (p: P<'level' | 'missed' | 'of' | 'hours'>) =>
      `${p.level} missed ${p.missed} of ${p.of} requests with no failure, which counts as ${p.hours} a year; more runs or more keys may change that.`,
    guaranteed: (p: { n: number }) => `Guaranteed; no breach in ${plural(p.n, 'run')}`,
    breaks: (p: P<'lost' | 'doubled'> & { n: number }) =>
      `Writes lost: ${p.lost}, doubled: ${p.doubled}, in ${plural(p.n, 'run')}`,
    'not-guaranteed': (p: { n: number }) => `No breach in ${plural(p.n, 'run')}, but no guarantee`,
    'too-slow': () => 'Misses the deadline even with no failure',
  },
  grid: {
    title: 'Every level under every failure',
    lead: 'Press a cell for its cities and its run.',
    availability: 'availability in the worst city',
    p99: 'p99 of a write, or cities served',
    worstCity:
      'Each percentage is the worst city’s alone; the others may keep working. Under 50%, a cell counts the cities still served, which get at least half their answers.',
    served: (p: { n: number; of: number }) => `${p.n}/${p.of} served`,
    whyLost: (p: { n: number }) =>
      `Lost writes are totals of ${plural(p.n, 'run')}, and do not affect a cell’s colour. They need no failure: two clients read the same value, both writes are confirmed, and last write wins keeps only one.`,
    lostMark: 'confirmed writes lost',
    lost: (p: P<'lost'>) => `${p.lost} lost`,
    key: 'Each cell: availability in the worst city · p99 of a write, or cities served · confirmed writes lost in all its runs.',
    leader: (p: P<'name'>) => `Raft is led from ${p.name}, which makes the mean write shortest.`,
    noPairs: 'Pairs apart were not run, and their hours count as calm.',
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
    summary: (p: P<'range' | 'messages' | 'rupees'> & { n: number }) =>
      `Counts are totals of ${plural(p.n, 'run')}, in which the worst city got ${p.range}. A request takes ${p.messages} messages. An hour of this costs ${p.rupees}.`,
    noneLost: (p: { n: number }) => `None lost in ${plural(p.n, 'run')} is no guarantee by itself.`,
    see: 'See it happen',
  },
  load: {
    title: 'Load: how many writes a second?',
    lead: (p: P<'time'>) =>
      `The rate doubles until under 99% are answered in time. A machine works ${p.time} on each message (assumed).`,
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
    title: 'Rupees: what a year costs',
    refused: 'Unanswered requests',
    lost: 'Lost writes',
    late: 'Late reversals',
    machines: 'Machines',
    total: 'A year',
    breakEven: (p: P<'level' | 'than' | 'hours'> & { more: boolean }) =>
      `${p.level} is cheaper than ${p.than} ${p.more ? 'once cities are cut off more' : 'while cities are cut off less'} than ${p.hours} a year.`,
    always: (p: P<'level' | 'than'> & { cheaper: boolean }) =>
      `${p.level} ${p.cheaper ? 'is cheaper than' : 'costs at least as much as'} ${p.than}, however long cities are cut off.`,
    weighted:
      'Each failure counts by its hours a year, so a few writes lost with no failure can cost more than many lost in a rare one.',
    struck: 'It was struck out in step 1.',
    assumed: 'assumed',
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
      machineMonth: 'A machine, ₹ a month',
    },
  },
  take: {
    print: 'Print report',
    title: 'Take it along',
    csv: 'Save results as CSV',
    json: 'Save results as JSON',
    file: 'Save as a file',
    link: 'Link to this decision',
    copy: 'Copy link',
    copied: 'Copied.',
    copyFailed: 'The link is selected; copy it with your keyboard.',
  },
  report: {
    title: 'Choosing a consistency level',
    subtitle: (p: P<'sites' | 'data' | 'deadline'>) =>
      `${p.sites} · ${p.data} · deadline ${p.deadline}`,
    prices: 'Prices',
    roundTrips: 'The last columns are round trips.',
    assumptions: 'Assumptions',
    run: 'A run is 25 s, with the failure from 5 to 20 s. Availability and latency count from 8 s, and an unanswered request counts as infinitely late.',
    traffic: (p: P<'rate' | 'keys'>) =>
      `A run has ${p.rate} requests a second, half of them writes, on ${p.keys} keys that all cities share. Rupees use your own rates.`,
    failures:
      'Two cities apart have no way round. A slow replica’s link takes 50 ms longer each way. A storm triples delays, loses 5% of packets, and makes links flap.',
    leftOut: 'Not modelled',
    limits: [
      'Jitter, disks and garbage collection; processor time only under load.',
      'Clock skew, crashes, and several failures at once.',
      'Clients that retry, or fail over to another city.',
      'Any real product: these are textbook Raft, Paxos and Dynamo. Test your own database too.',
    ],
    repeat: 'To repeat it',
    footer: 'Measured on a simulation. The same command gives the same numbers.',
  },
  notes: {
    'no-table': () =>
      'No table of round trips was found. It needs the places’ names in its first row and first column.',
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
    'unknown-site': (p: P<'name' | 'names'>) => `The table has no “${p.name}”. It has: ${p.names}.`,
    'too-many-sites': (p: P<'n' | 'limit'>) =>
      `That is ${p.n} data centres. Choose at most ${p.limit}.`,
    'too-few-sites': () => 'At least two data centres are needed.',
    'site-twice': (p: P<'name'>) => `“${p.name}” is listed twice.`,
    'too-many-replicas': (p: P<'n' | 'limit'>) =>
      `${p.n} data centres can have at most ${p.limit} replicas in all.`,
    'no-clients': () => 'At least one data centre must have requests.',
    'no-levels': () => 'Choose at least one level.',
    'too-few-replicas': () => 'The level THREE needs at least three replicas.',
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
    'even-split': (p: P<'a' | 'total'>) =>
      `${p.a} has exactly half of the ${p.total} replicas, so neither side has a majority when it is cut off. One replica in another data centre, with 0 requests, breaks the tie.`,
    estimated: (p: P<'a' | 'b' | 'ms'>) =>
      `${p.a}–${p.b} is assumed: ${p.ms} ms, at 2.4 ms per 100 km.`,
    skipped: (p: P<'name'>) => `“${p.name}” is not taken for a data centre.`,
  },
  cli: {
    whatToDecide: (p: P<'usage'>) =>
      `Name one decision file, table of round trips or link: ${p.usage}`,
    oneFormat: 'Give only one of --json, --csv and --html.',
    useSites: 'Name them with --sites "A,B,C".',
    progress: (p: P<'done' | 'of'>) => `${p.done} of ${p.of} runs`,
  },
};

export type DecideMessages = typeof en;
