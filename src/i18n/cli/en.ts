export const en = {
  unknownReason: 'unknown reason',
  usage: {
    noCommand: (p: { name: string; known: string }) =>
      `No command "${p.name}"; there are ${p.known}.`,
    oneScenario: (p: { given: string }) => `One scenario at a time: ${p.given}.`,
    whatToSimulate: (p: { usage: string }) => `What to simulate? ${p.usage}`,
    incidentOfOneRun: '--incident reports on one run: leave out --runs and --readings.',
    needs: (p: { option: string; other: string }) => `${p.option} needs ${p.other}.`,
    notBoth: (p: { option: string; other: string }) =>
      `${p.option} does not go with ${p.other}: leave one out.`,
    whatToTest: (p: { usage: string }) => `What to test? ${p.usage}`,
    recordsOneRun: '--history and --trace record one run: leave out --runs.',
    printsOnly: (p: { option: string }) => `--print-scenario runs nothing: leave out ${p.option}.`,
    printsSystem:
      '--print takes one system, and runs nothing: name it, and leave out --runs and --from.',
    noClaims: (p: { path: string }) =>
      `${p.path} has no claims to measure; simulate --json prints its readings.`,
    unknownOption: (p: { option: string }) => `Unknown option "${p.option}".`,
    wantsValue: (p: { option: string }) => `${p.option} needs a value.`,
    wantsNoValue: (p: { option: string }) => `${p.option} takes no value.`,
    oneOf: (p: { option: string; allowed: string; given: string }) =>
      `${p.option} is one of ${p.allowed}, not "${p.given}".`,
    whole: (p: { option: string; min: string; max: string; given: string }) =>
      `${p.option} is a whole number from ${p.min} to ${p.max}, not "${p.given}".`,
    until: (p: { given: string }) =>
      `--until is a time such as 60s or 500ms, at most 86400s, not "${p.given}".`,
    setting: (p: { given: string }) => `--set is path=value, not "${p.given}".`,
    rows: (p: { known: string; given: string }) =>
      `--only names rows of ${p.known}, not "${p.given}".`,
    cannotWrite: (p: { option: string; path: string; reason: string }) =>
      `${p.option} cannot write ${p.path} (${p.reason}).`,
    cannotRead: (p: { path: string; reason: string }) => `${p.path} cannot be read (${p.reason}).`,
    whatToCheck: (p: { usage: string }) => `What to check? ${p.usage}`,
    oneFile: (p: { given: string }) => `One file at a time: ${p.given}.`,
    noFile: (p: { path: string }) => `There is no file "${p.path}".`,
    nothingCalled: (p: { what: string }) =>
      `No scenario, file or link "${p.what}"; --list shows the built-in scenarios.`,
  },
  commands: {
    serve: 'Serves the page on this computer, and prints its address.',
    simulate: 'Runs a scenario, a saved run or a link.',
    check: 'Checks recorded histories for consistency.',
    swarm: 'Searches random systems and faults for broken guarantees.',
    battery: 'Tests a system against six failures, and answers the readiness checklist.',
    systems: 'Measures the claims of the built-in systems.',
    decide: 'Recommends a consistency level for your data centres.',
    schema: 'Prints the JSON Schema of scenario files.',
  },
  serve: {
    at: (p: { address: string }) => `CAP Local is at ${p.address} (Ctrl+C stops it)`,
    onlyHere: 'Only this computer can open it. For phones on the same network, add --host 0.0.0.0.',
    network: 'Other devices on the same network open it at:',
    firstShared:
      'Links and QR codes use the first address. To share another, open the page at that one.',
    noNetwork:
      'No network was found, so no other device can open it yet. Connect to Wi-Fi; links and QR codes will then use that address.',
    taken: (p: { port: string }) =>
      `Port ${p.port} is in use. Choose another with --port, or any free one with --port 0.`,
    forbidden: (p: { port: string }) =>
      `You may not use port ${p.port} on this computer. Choose another with --port, from 1024 up.`,
    cannotListen: (p: { host: string; reason: string }) =>
      `Cannot serve at "${p.host}" (${p.reason}). --host takes an address of this computer.`,
    noPage: (p: { folder: string }) => `The page is missing from ${p.folder}. Install it again.`,
    notOpened: 'No browser could be opened. Open the address yourself.',
    stray: (p: { given: string }) => `Unexpected "${p.given}"; --help shows how to call it.`,
  },
  /** Warnings about input that is valid but probably unintended. */
  warnings: {
    line: (p: { text: string }) => `Warning: ${p.text}`,
    more: (p: { n: string }) => `${p.n} more such ${p.n === '1' ? 'field' : 'fields'}.`,
    notSwitchable: (p: { mode: string }) =>
      `--mode ${p.mode} changes nothing: no service is "switchable".`,
    ownLevels: (p: { mode: string; fields: string }) =>
      `--mode ${p.mode} leaves what the services set themselves: ${p.fields}. Only --set changes it.`,
    seedNotPrinted: (p: { seed: string }) =>
      `A scenario file holds no seed. Run it with --seed ${p.seed}.`,
    leftOut: (p: { n: string; end: string; last: string }) =>
      `Left out: ${p.n} ${p.n === '1' ? 'intervention' : 'interventions'} after ${p.end} s. --until ${p.last}s plays all.`,
  },
  list: (p: { seconds: string; places: string; clients: string }) =>
    `${p.seconds} s, ${p.places} places, ${p.clients} clients`,
  check: {
    notRead: (p: { what: string; count: string; all: string }) =>
      p.all === '1'
        ? p.what
        : `${p.count} of ${p.all} histories cannot be read. The first: ${p.what}`,
  },
  swarm: {
    result: (p: { runs: string; safety: string; liveness: string; seconds: string }) =>
      `${p.runs} runs in ${p.seconds} s: ${p.safety} violated safety, ${p.liveness} violated liveness (did not recover)`,
    first: (p: { seed: string; promise: string; text: string }) =>
      `Seed ${p.seed} breaks ${p.promise}: ${p.text}`,
    serialAlone: (p: { option: string }) => `--serial draws its own runs: leave out ${p.option}.`,
    otherProtocol: (p: { bug: string; protocol: string }) =>
      `${p.bug} is a bug of ${p.protocol}: leave out --protocol.`,
    found: (p: { seed: number; n: number }) => `found at seed ${p.seed}, in ${p.n} runs`,
    never: (p: { n: number }) => `not found in ${p.n} runs`,
    without: (p: { n: number; broken: number }) =>
      p.broken === 0
        ? `without it ${p.n} runs keep every guarantee`
        : `without it ${p.broken} of ${p.n} runs break a guarantee`,
    noLink: 'This run is too large for a link.',
  },
  systems: {
    missedStep: (p: { step: string }) => `Step ${p.step} never fired:`,
    oneJob:
      'Give only one of --starter, --demos and --print. --starter takes no name, and neither it nor --demos takes --json.',
    holds: 'ok ',
    fails: 'NOT',
    range: (p: { least: string; most: string }) => `${p.least} to ${p.most}`,
    onAverage: (p: { range: string }) => `on average ${p.range}`,
    claimed: (p: { range: string }) => `claimed ${p.range}`,
    measured: (p: { mean: string; least: string; most: string; within: string; runs: string }) =>
      `measured ${p.mean} (${p.least} to ${p.most}), ${p.within} of ${p.runs} runs within`,
  },
  /** A run's findings beyond its headline numbers. Amounts are passed already formatted. */
  findings: {
    more: (p: { n: string }) => `${p.n} more`,
    reasons: 'reasons',
    money: 'money',
    conserved: 'conserved',
    made: (p: { sum: string }) => `NOT conserved: ${p.sum} came from nowhere`,
    gone: (p: { sum: string }) => `NOT conserved: ${p.sum} is gone`,
    onAccounts: (p: { atFirst: string; now: string }) =>
      `${p.atFirst} on accounts at first, ${p.now} now`,
    onTheWay: (p: { sum: string }) => `${p.sum} on its way`,
    paidOut: (p: { sum: string }) => `${p.sum} paid to shops`,
    saga: 'saga',
    noIsolation: 'a saga has no isolation',
    spentCredit: (p: { account: string; sum: string; balance: string }) =>
      `${p.account} spent ${p.sum} of a credit that was then cancelled, and has ${p.balance}`,
    invariants: 'invariants',
    noBreach: 'no breach',
    breached: (p: { name: string; by: string; promised: boolean }) =>
      `${p.name} breached (${p.by}), ${p.promised ? 'though guaranteed' : 'not guaranteed'}`,
    leader: 'leader',
    splitBrain: 'split brain',
    primaries: (p: { time: string }) => `more than one primary for ${p.time}`,
    leaderIs: (p: { changes: string; ms: string }) =>
      `changes ${p.changes}; ${p.ms} ms without one`,
    differs: 'still differs',
    differences: {
      retries: 'a retried write takes effect once here; the original applies it again',
    },
    skipped: (p: { n: string; requests: string }) =>
      `Skipped ${p.n} ${p.n === '1' ? 'request' : 'requests'}, since a client waits for one answer at a time: ${p.requests}. Send them later, or from other clients.`,
    request: (p: { client: string; request: string; key: string; at: string }) =>
      `${p.client}'s ${p.request} of ${p.key} at ${p.at} s`,
    full: (p: { keys: string }) => `Size limit reached: ${p.keys}.`,
    fullKey: (p: { key: string; limit: string; failed: string }) =>
      `${p.key} holds at most ${p.limit} entries, and ${p.failed} more failed`,
    inRuns: (p: { runs: string; seed: string; text: string }) =>
      `In ${p.runs} of the runs, first with seed ${p.seed}: ${p.text}`,
    shareIgnored: (p: { path: string }) =>
      `${p.path}: "share" bounds nothing unless "join" is "merge".`,
  },
  report: {
    run: 'run',
    runIs: (p: { scenario: string; mode: string; seed: string }) =>
      `${p.scenario}, ${p.mode}, seed ${p.seed}`,
    defaults: 'defaults',
    asShipped: 'as etcd, Cassandra and Dynamo ship them',
    asShippedExcept: (p: { own: string }) =>
      `as etcd, Cassandra and Dynamo ship them, but its own ${p.own}`,
    time: 'time',
    timeIs: (p: { seconds: string; wall: string }) => `${p.seconds} s simulated in ${p.wall} ms`,
    events: 'events',
    eventsAre: (p: { count: string; hash: string }) => `${p.count}, trace ${p.hash}`,
    operations: 'operations',
    operationsAre: (p: {
      all: string;
      ok: string;
      declined: string;
      failed: string;
      unknown: string;
    }) => `${p.all}: ok ${p.ok}, declined ${p.declined}, failed ${p.failed}, unknown ${p.unknown}`,
    answered: 'availability',
    nothingAsked: 'no requests',
    story: 'consistency',
    verdicts: {
      none: 'no operations to check',
      noRegisters: 'not checked for linearizability: no operation was on a register',
      ok: 'linearizable (as if there were one copy)',
      okInPart: (p: { n: string }) => `linearizable on the registers only (operations: ${p.n})`,
      violated: (p: { anomalies: string; causes: string }) =>
        `not linearizable: ${p.anomalies} (caused by ${p.causes})`,
      lostWrite: 'a write is lost, and no answer has shown it yet',
    },
    unchecked: 'not checked',
    uncheckedAre: (p: { n: string; keys: string }) =>
      `${p.n} ${p.n === '1' ? 'operation' : 'operations'} on CRDTs or payments, which are not registers (${p.keys})`,
    outcomes: 'outcomes',
    latestFault: 'latest fault',
    agree: 'convergence',
    agreeAfter: (p: { millis: string }) => `replicas converged ${p.millis} ms after the repair`,
    agreeSince: (p: { seconds: string }) => `replicas agree on all writes up to ${p.seconds} s`,
    agreeNot: 'replicas still differ at the end, though the network was whole',
    agreeNotYet: 'undecided: the run ended during a fault, or too soon after one',
    read: 'read latency',
    write: 'write latency',
    latency: (p: { median: string; p99: string }) => `p50 ${p.median}, p99 ${p.p99}`,
    messages: 'messages',
    messagesAre: (p: { sent: string; delivered: string; lost: string }) =>
      `${p.sent} sent, ${p.delivered} delivered, ${p.lost} lost`,
    link: 'link',
    noLink: 'too large for a link',
    runs: (p: { runs: string; scenario: string; mode: string }) =>
      `${p.runs} runs of ${p.scenario}, ${p.mode}`,
  },
};

export type CliMessages = typeof en;
