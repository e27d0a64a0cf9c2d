import { rupees, plural } from '../../format.ts';

const LAMPS = {
  running: '',
  refusing: ', must refuse',
  waiting: ', must wait',
  'read-only': ', must refuse writes',
  paused: ', paused',
  crashed: ', down',
};

export const en = {
  app: {
    name: 'CAP Local',
    otherName: 'कैप लोकल',
    title: 'CAP Local: cut a cable in Mumbai',
    description: 'Cut a cable in Mumbai, and watch what your database does about it.',
    noScript:
      'This page runs a real database cluster inside your browser, so it needs JavaScript switched on.',
    mapOf: 'Map of Mumbai with five data centres and the cables between them',
    mapOfIndia: 'Map of India with its data centres and the cables between them',
    column: 'What happened',
  },
  language: { label: 'Language', short: 'A / अ' },
  and: 'and',
  places: {
    'nariman-point': 'Nariman Point',
    worli: 'Worli',
    bkc: 'BKC',
    andheri: 'Andheri',
    vashi: 'Vashi',
    churchgate: 'Churchgate',
    'mumbai-central': 'Mumbai Central',
    dadar: 'Dadar',
    borivali: 'Borivali',
    mumbai: 'Mumbai',
    delhi: 'Delhi',
    bengaluru: 'Bengaluru',
    hyderabad: 'Hyderabad',
    chennai: 'Chennai',
    indore: 'Indore',
    'mumbai-1': 'Mumbai 1',
    'mumbai-2': 'Mumbai 2',
    'mumbai-3': 'Mumbai 3',
    'delhi-1': 'Delhi 1',
    'delhi-2': 'Delhi 2',
    'delhi-3': 'Delhi 3',
    'bengaluru-1': 'Bengaluru 1',
    'bengaluru-2': 'Bengaluru 2',
    'bengaluru-3': 'Bengaluru 3',
  },
  shortPlaces: { 'nariman-point': 'Nariman Pt', 'mumbai-central': 'Mumbai C.' },
  people: {
    asha: 'Asha',
    ravi: 'Ravi',
    meera: 'Meera',
    kabir: 'Kabir',
    divya: 'Divya',
    lata: 'Lata',
    'till-bkc': 'BKC’s till',
    'till-vashi': 'Vashi’s till',
    'till-nariman-point': 'Nariman Point’s till',
    'control-room': 'Control room',
    'station-master': 'Andheri’s station master',
  },
  initials: {
    asha: 'A',
    ravi: 'R',
    meera: 'M',
    kabir: 'K',
    divya: 'D',
    lata: 'L',
    'station-master': 'S',
  },
  homes: { asha: 'Churchgate', ravi: 'Andheri' },
  fibres: {
    'coast-road': 'coast road',
    'mahim-causeway': 'Mahim causeway',
    'dadar-sion-rail': 'Dadar-Sion rail',
    harbour: 'harbour',
    'western-line': 'Western line',
    'sion-panvel-bridge': 'Sion-Panvel bridge',
    airoli: 'Airoli',
    'mumbai-delhi': 'Mumbai-Delhi',
    'mumbai-bengaluru': 'Mumbai-Bengaluru',
    'delhi-bengaluru': 'Delhi-Bengaluru',
    'indore-mumbai': 'Indore-Mumbai',
    'mumbai-1-link': 'Mumbai rack 1',
    'mumbai-2-link': 'Mumbai rack 2',
    'mumbai-3-link': 'Mumbai rack 3',
    'delhi-1-link': 'Delhi rack 1',
    'delhi-2-link': 'Delhi rack 2',
    'delhi-3-link': 'Delhi rack 3',
    'bengaluru-1-link': 'Bengaluru rack 1',
    'bengaluru-2-link': 'Bengaluru rack 2',
    'bengaluru-3-link': 'Bengaluru rack 3',
    'churchgate-mumbai-central': 'Churchgate-Mumbai Central',
    'mumbai-central-dadar': 'Mumbai Central-Dadar',
    'dadar-andheri': 'Dadar-Andheri',
    'andheri-borivali': 'Andheri-Borivali',
  },
  theFibre: (p: { fibre: string }) => `the ${p.fibre} cable`,
  groups: {
    south: 'South',
    north: 'North',
    west: 'West',
    east: 'East',
    'navi-mumbai': 'Navi Mumbai',
    mumbai: 'Mumbai',
    delhi: 'Delhi',
    'mumbai-and-bengaluru': 'Mumbai and Bengaluru',
    'all-cities': 'All cities',
    'one-rack': 'One rack',
    'other-racks': 'Other racks',
  },
  cuts: {
    'island-city': 'South Mumbai',
    'western-suburbs': 'The western suburbs',
    'navi-mumbai': 'Navi Mumbai',
    'delhi-off': 'Delhi',
    'mumbai-delhi-line': 'Mumbai-Delhi',
    'one-rack': 'One rack',
    'north-off': 'The north',
    'control-off': 'The control room',
    'both-off': 'Dadar',
    'each-alone': 'Each city',
  },
  inGroup: {
    south: 'the south',
    north: 'the north',
    west: 'the west',
    east: 'the east',
    'navi-mumbai': 'Navi Mumbai',
    mumbai: 'Mumbai',
    delhi: 'Delhi',
    'mumbai-and-bengaluru': 'Mumbai and Bengaluru',
    'all-cities': 'all cities',
    'one-rack': 'one rack',
    'other-racks': 'the other racks',
  },
  map: {
    sea: 'Arabian Sea',
    wholeMap: 'Whole map',
    leader: 'leader',
    leaderIn: (p: { term: number }) => `leader, term ${p.term}`,
    /** Text for the two status lines (role and lag) on a replica's map label, in a service with Raft learners. */
    replication: {
      primary: 'primary',
      takesWrites: 'takes the writes',
      splitBrain: 'SPLIT BRAIN',
      primaries: (p: { n: number }) => `${p.n} primaries at once`,
      follower: 'follower',
      hasPrimary: 'has a primary',
      noPrimary: 'has no primary',
      lag: (p: { seconds: string }) => `follower, lag ${p.seconds} s`,
      lagBrief: (p: { seconds: string }) => `lag ${p.seconds} s`,
      noPrimaryBrief: 'no primary',
      behind: (p: { n: number }) => `${plural(p.n, 'entry', 'entries')} behind`,
      upToDate: 'up to date',
      down: 'down',
    },
    ofCopies: (p: { copies: number; of: number }) => `${p.copies} of ${p.of} replicas`,
    /** Shown instead of "n of m replicas" when only some of the replicas are Raft voters. */
    ofVotes: (p: { have: number; of: number }) => `${p.have} of ${p.of} votes`,
    gathered: (p: { have: number; of: number }) => `${p.have} of ${p.of}`,
    statements: {
      none: '',
      'can-decide': 'can decide',
      'cannot-decide': 'must refuse',
      'only-checks': 'reads only',
      'answers-alone': 'answers alone',
    },
    mustWait: { full: 'must wait', brief: 'waits' },
    statementsBrief: {
      'cannot-decide': 'refuses',
      'only-checks': 'reads',
      'answers-alone': 'answers',
    },
    sign: (p: {
      place: string;
      value: string;
      leads: string | undefined;
      stale: boolean;
      lamp: keyof typeof LAMPS;
    }) =>
      `${p.place}: ${p.value}${p.leads ? `, ${p.leads}` : ''}${p.stale ? ', stale' : ''}${LAMPS[p.lamp]}`,
    legend: 'Legend',
    /**
     * Says that the map shows only one of the scenario's keys. `of` is the total number of keys. `phones` is true if
     * the key shown is the one that the user's clients use.
     */
    signsShow: (p: { of: number; wallets: boolean; phones: boolean }) =>
      `The map shows ${p.phones ? 'the phones’' : 'one'} ${p.wallets ? 'wallet' : 'key'}. The dashboard judges all ${p.of} ${p.wallets ? 'wallets' : 'keys'}.`,
    signsShowShort: (p: { of: number; wallets: boolean }) =>
      `Map shows 1 of ${p.of} ${p.wallets ? 'wallets' : 'keys'}`,
    clients: (p: {
      place: string;
      clients: number;
      answered: number;
      refused: number;
      unknown: number;
    }) =>
      `${plural(p.clients, 'client', 'clients')} at ${p.place}. Last requests: ${p.answered} answered, ${p.refused} refused, ${p.unknown} timed out`,
    queue: (p: { place: string; length: number }) => `Queue at ${p.place}: ${p.length}`,
    queueBrief: (p: { length: number }) => `queue ${p.length}`,
    silent: (p: { n: number }) => `${p.n} ${p.n === 1 ? 'replica' : 'replicas'} silent`,
    differ: 'differ',
    brief: (p: { as: string; items: readonly string[] }) => p.items.join(' '),
    /** Shown on the map instead of a train departure board's value while the board's replica refuses reads. */
    wait: 'Wait',
    noCopy: 'no replica',
    city: (p: { place: string; copies: number; tellings: string }) =>
      `${p.place}, ${plural(p.copies, 'replica', 'replicas')}. ${p.tellings}`,
    cable: (p: { name: string; a: string; b: string; cut: boolean }) =>
      `${p.name}, ${p.a} to ${p.b}${p.cut ? ', cut. Repair it' : '. Cut it'}`,
    person: (p: { name: string; place: string }) => `${p.name}, at ${p.place}`,
    stillJoined: (p: { cables: number; by: string }) =>
      `${plural(p.cables, 'cable', 'cables')} · still joined by ${p.by}`,
    stillJoinedPlain: (p: { cables: number }) =>
      `${plural(p.cables, 'cable', 'cables')} · still joined`,
    groupCount: (p: { name: string; count: number }) => `${p.name} ${p.count}`,
    cutCable: (p: { cable: string }) => `Cut ${p.cable}`,
    repairCable: (p: { cable: string }) => `Repair ${p.cable}`,
    request: (p: { amount: number }) => `pay ${rupees(p.amount)}`,
    check: 'how much?',
    answer: (p: { amount: number }) => rupees(p.amount),
  },
};

export type PlaceMessages = typeof en;
