import { rupees, plural } from '../../format.ts';

export const en = {
  app: {
    name: 'CAP Local',
    otherName: 'कैप लोकल',
    title: 'CAP Local: cut a cable in Mumbai',
    description: 'Cut a cable in Mumbai, and watch what your database does about it.',
    loading: 'Loading',
    noScript:
      'This page runs a real database cluster inside your browser, so it needs JavaScript switched on.',
    mapOf: 'Map of Mumbai with five data centres and the cables between them',
    mapOfAny: 'Map of the replicas and the cables between them',
    mapOfIndia: 'Map of India with its data centres and the cables between them',
    column: 'What happened',
    writes: 'Writes',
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
    pune: 'Pune',
    kolkata: 'Kolkata',
    ahmedabad: 'Ahmedabad',
    noida: 'Noida',
    jaipur: 'Jaipur',
    lucknow: 'Lucknow',
    nagpur: 'Nagpur',
    jamnagar: 'Jamnagar',
    kochi: 'Kochi',
    bhubaneswar: 'Bhubaneswar',
    guwahati: 'Guwahati',
    goa: 'Goa',
    'mumbai-1': 'Mumbai 1',
    'mumbai-2': 'Mumbai 2',
    'mumbai-3': 'Mumbai 3',
    'delhi-1': 'Delhi 1',
    'delhi-2': 'Delhi 2',
    'delhi-3': 'Delhi 3',
    'bengaluru-1': 'Bengaluru 1',
    'bengaluru-2': 'Bengaluru 2',
    'bengaluru-3': 'Bengaluru 3',
    'replica-1': 'Replica 1',
    'replica-2': 'Replica 2',
    'replica-3': 'Replica 3',
    writer: 'Writer',
    alice: 'Alice',
    bob: 'Bob',
  },
  shortPlaces: { 'nariman-point': 'Nariman Pt', 'mumbai-central': 'Mumbai C.' },
  people: {
    asha: 'Asha',
    ravi: 'Ravi',
    meera: 'Meera',
    kabir: 'Kabir',
    divya: 'Divya',
    lata: 'Lata',
    alice: 'Alice',
    bob: 'Bob',
    writer: 'Writer',
    referee: 'Referee',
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
    'half-map': 'Half of the map',
    'delhi-off': 'Delhi',
    'mumbai-delhi-line': 'Mumbai-Delhi',
    'one-rack': 'One rack',
    'north-off': 'The north',
    'south-off': 'The south',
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
    wholeMap: 'Whole map',
    keys: 'Arrow keys: the next replica, cable or client. Enter: act on it.',
    leader: 'leader',
    candidate: 'candidate',
    votes: 'votes',
    preVotes: 'pre-votes',
    ballot: (p: { place: string; text: string; have: number; need: number }) =>
      `${p.place} has ${p.have} of the ${p.need} ${p.text} that it needs`,
    term: (p: { term: number }) => `term ${p.term}`,
    leaderIn: (p: { term: number }) => `leader, term ${p.term}`,
    /**
     * Text for the two status lines (role and lag) on a replica's sign (its label on the map), in a
     * service with Raft learners.
     */
    replication: {
      primary: 'primary',
      takesWrites: 'takes the writes',
      splitBrain: 'SPLIT BRAIN',
      primaries: (p: { primaryCount: number }) => `${p.primaryCount} primaries at once`,
      follower: 'follower',
      hasPrimary: 'has a primary',
      noPrimary: 'has no primary',
      lag: (p: { seconds: string }) => `follower, lag ${p.seconds} s`,
      lagBrief: (p: { seconds: string }) => `lag ${p.seconds} s`,
      noPrimaryBrief: 'no primary',
      behind: (p: { entryCount: number }) => `${plural(p.entryCount, 'entry', 'entries')} behind`,
      upToDate: 'up to date',
      down: 'down',
    },
    ofReplicas: (p: { replicaCount: number; totalReplicas: number }) =>
      `${p.replicaCount} of ${p.totalReplicas} replicas`,
    /**
     * Alternatives to "n of m replicas". `ofUp` is used when a replica is down, and `ofVotes` when
     * only some of the replicas are Raft voters.
     */
    ofUp: (p: { have: number; total: number }) => `${p.have} of ${p.total} up`,
    ofVotes: (p: { have: number; total: number }) => `${p.have} of ${p.total} votes`,
    gathered: (p: { replyCount: number; totalReplicas: number }) =>
      `${p.replyCount} of ${p.totalReplicas}`,
    down: 'down',
    paused: 'paused',
    recovering: 'catching up',
    refusing: 'refuses',
    waiting: (p: { have: number; need: number }) => `waiting: ${p.have} of ${p.need}`,
    refuses: 'Refuses',
    lost: (p: { lostWriteCount: number; isMoney: boolean }) =>
      `${plural(p.lostWriteCount, p.isMoney ? 'payment' : 'write')} lost`,
    lostBrief: (p: { lostWriteCount: number }) => `${p.lostWriteCount} lost`,
    noneLost: 'nothing lost',
    sign: (p: {
      place: string;
      value: string;
      leaderBadgeText: string | undefined;
      stale: boolean;
    }) =>
      `${p.place}: ${p.value}${p.leaderBadgeText ? `, ${p.leaderBadgeText}` : ''}${p.stale ? ', stale' : ''}`,
    legend: 'Legend',
    faults: 'Faults',
    showHeartbeats: 'Show heartbeats and terms',
    hideHeartbeats: 'Hide heartbeats and terms',
    explainAnswer: 'Explain the last answer',
    queue: (p: { place: string; length: number }) => `Queue at ${p.place}: ${p.length}`,
    queueBrief: (p: { length: number }) => `queue ${p.length}`,
    silent: (p: { replicaCount: number }) =>
      `${p.replicaCount} ${p.replicaCount === 1 ? 'replica' : 'replicas'} silent`,
    differ: 'differ',
    brief: (p: { as: string; items: readonly string[] }) => p.items.join(' '),
    /**
     * Shown on the map in place of a value while the replica refuses reads, for example on a train
     * departure board.
     */
    wait: 'Wait',
    noCopy: 'no replica',
    city: (p: { place: string; replicaCount: number; replicaValues: string }) =>
      `${p.place}, ${plural(p.replicaCount, 'replica', 'replicas')}. ${p.replicaValues}`,
    /**
     * The accessible label of a cable. Pressing a cable opens its menu, except when the guided
     * introduction asks the user to cut it.
     */
    cable: (p: {
      name: string;
      fromPlace: string;
      toPlace: string;
      isCut: boolean;
      isToggle: boolean;
    }) =>
      `${p.name}, ${p.fromPlace} to ${p.toPlace}${p.isCut ? ', cut' : ''}. ${p.isToggle ? (p.isCut ? 'Repair it' : 'Cut it') : 'Show actions'}`,
    person: (p: { name: string; place: string }) => `${p.name}, at ${p.place}`,
    stillJoined: (p: { cutCableCount: number; intactCable: string }) =>
      `${plural(p.cutCableCount, 'cable', 'cables')} · still joined by ${p.intactCable}`,
    stillJoinedPlain: (p: { cutCableCount: number }) =>
      `${plural(p.cutCableCount, 'cable', 'cables')} · still joined`,
    groupCount: (p: { name: string; replicaCount: number }) => `${p.name} ${p.replicaCount}`,
    cutCable: (p: { cable: string }) => `Cut ${p.cable}`,
    repairCable: (p: { cable: string }) => `Repair ${p.cable}`,
    request: (p: { amount: number }) => `pay ${rupees(p.amount)}`,
    check: 'how much?',
    answer: (p: { amount: number }) => rupees(p.amount),
  },
};

export type PlaceMessages = typeof en;
