import { count, plural } from '../format.ts';

type P<Name extends string> = Readonly<Record<Name, string>>;

export const en = {
  title: 'What it survives',
  titleOf: (p: P<'level'>) => `What ${p.level} survives`,
  heads: ['Writing', 'Resumes', 'Confirmed writes lost'],
  goal: 'Goal',
  goalMark: 'goal',
  and: 'and',
  families: {
    machine: 'Any one machine',
    site: 'Any one site, cut off or lost',
    link: 'Any one link between sites',
    'site-and-machine': 'A site and one more machine',
    restart: 'Every machine restarts',
  },
  /** As the object of `survives`. */
  survived: {
    machine: 'any one machine',
    site: 'any one site',
    link: 'any broken link',
    'site-and-machine': 'losing any site plus one more machine',
    restart: 'a full restart',
  },
  failures: {
    crashed: (p: P<'machine'>) => `${p.machine} down`,
    paused: (p: P<'machine'>) => `${p.machine} paused`,
    'cut-off': (p: P<'a'>) => `${p.a} cut off`,
    lost: (p: P<'a'>) => `${p.a} lost`,
    apart: (p: P<'a' | 'b'>) => `${p.a}–${p.b} broken`,
    'one-way': (p: P<'a' | 'b'>) => `${p.a}→${p.b} broken`,
    'lost-and-crashed': (p: P<'a' | 'machine'>) => `${p.a} lost, ${p.machine} down`,
    restart: () => 'restart',
  },
  /** As the subject of `harms`. */
  causes: {
    machine: () => 'one machine down',
    site: (p: P<'a'>) => `losing ${p.a}`,
    link: () => 'one broken link',
    'site-and-machine': (p: P<'a'>) => `losing ${p.a} and one more machine`,
    restart: () => 'a full restart',
    anySite: 'losing any site',
  },
  harms: {
    stops: (p: P<'cause' | 'where'>) => `${p.cause} stops writes ${p.where}`,
    stalls: (p: P<'cause' | 'where'>) => `${p.cause} makes writes miss the deadline ${p.where}`,
    loses: (p: P<'cause'>) => `${p.cause} erases confirmed writes`,
  },
  where: { all: 'everywhere', own: 'in its site', some: (p: P<'names'>) => `in ${p.names}` },
  siteCount: (p: { siteCount: number }) => `${p.siteCount} sites`,
  survives: (p: P<'what'>) => `it survives ${p.what}`,
  but: (p: P<'good' | 'bad'>) => `${p.good}, but ${p.bad}`,
  sentence: (p: P<'text'>) => `${p.text}.`,
  untestedGoal: (p: P<'what'>) => `surviving ${p.what} was not fully tested`,
  layout: (p: P<'sites'>) => `Machines: ${p.sites}.`,
  quorum: (p: { need: number; of: number }) => `A write needs ${p.need} of ${p.of}.`,
  tried: (p: { triedCount: number; totalCount: number }) =>
    `${count(p.triedCount)} of ${count(p.totalCount)} tried`,
  failing: (p: { failureCount: number; totalCount: number }) =>
    `Fails ${count(p.failureCount)} of ${count(p.totalCount)}`,
  latency: (p: P<'time'>) => `Slowest write: ${p.time}.`,
  someData: 'on part of the data',
  noFailure: 'There is only one site',
  noWrites: 'Not tested: no write is confirmed even without a failure',
  writing: {
    all: 'Everywhere',
    others: 'In every other site',
    minority: (p: P<'names'>) => `Except in ${p.names}`,
    stops: (p: P<'where'>) => `Stops ${p.where}`,
    stalls: (p: P<'where'>) => `Misses the deadline ${p.where}`,
    restart: 'Interrupted',
  },
  resumes: {
    atOnce: 'At once',
    after: (p: P<'time'>) => `About ${p.time}`,
    afterStart: (p: P<'time'>) => `${p.time} after boot`,
    repaired: 'Only after repair',
    never: 'Not even after repair',
    minority: (p: P<'names'>) => `${p.names} after repair`,
  },
  lost: {
    none: 'None',
    last: (p: P<'time'>) => `The last ${p.time}`,
    all: 'All stored only there',
    some: (p: { writeCount: number }) => plural(p.writeCount, 'write'),
    possible: 'Possible, if it leads',
  },
  worst: 'Worst',
  watch: 'Watch',
  change: {
    smallest: (p: P<'change'>) => `Smallest change: ${p.change}.`,
    measured: (p: P<'result'>) => `Tested: ${p.result}.`,
    needless: (p: P<'goal'>) => `No change is needed to survive ${p.goal}.`,
    none: 'No change was found that meets the goal.',
    measuring: 'Looking for the smallest change…',
    apply: 'Apply',
    optional: (p: P<'change'>) => `To survive more: ${p.change}.`,
    add: (p: P<'where'> & { machineCount: number }) =>
      `add ${plural(p.machineCount, 'replica')} in ${p.where}`,
    eachSite: 'each site',
    newSite: 'a new, equally distant site',
    stillLoses: 'The data loss remains.',
  },
  simulated: (p: P<'timeouts'>) => `Simulated once. Timeouts: ${p.timeouts}.`,
  timeouts: { client: 'client', election: 'election', detector: 'detector' },
  or: 'or',
  method:
    'The table’s failures are derived from the layout, and each is simulated once: machines crash or pause, and links break both ways or one way. In each site a probe writes its own key, so conflicts between clients are not counted. Only a lost site loses its disks. When a write to a dead machine times out, the probe fails over: within its site, then to the nearest machine, but never out of its site at a LOCAL_ level. “Resumes” includes that timeout. A minority that refuses while a quorum elsewhere writes is no miss.',
};

export type SurvivalMessages = typeof en;
