/**
 * Explanations of the allowed values of enum fields, for the JSON Schemas. Each key is a suffix of
 * a field's path, and maps to the explanation of each value.
 */
export const enumValueDescriptions: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  'services.*.keys.*.kind': {
    wallet: 'Whole rupees; a payment that would go below zero is declined.',
    board: 'The last value announced, written without reading first.',
    counter: 'A number that goes up and down; concurrent decrements can take it below zero.',
    shares: 'A stock divided among the replicas in advance, so that nothing is sold twice.',
    set: 'A list that several people edit, of up to 500 items, removed ones included.',
    text: 'A page that several people write, of up to 500 characters, removed ones included.',
    account:
      'A bank’s ledger for one customer. Its key is the customer’s address, as in bank-mumbai:meera.',
    payments:
      'At a switch, under the same address: that customer’s pay-to operations. It debits, then credits. An unanswered debit is undone, and a credit is retried.',
    saga: 'Like payments, but an unanswered credit is cancelled, and the debit undone.',
    'two-phase': 'Like payments, but both banks prepare before either commits.',
    ledger:
      'A wallet kept as the set of its payments, up to 1,000. Merging forgets none, but can take the balance below zero.',
    terminal:
      'A card terminal. It asks the account that its key names, as in cards:family. After 2 s without an answer it approves a sale within its limit, and keeps sending it. At most ₹2,000 of a card may be unconfirmed at one terminal. A larger sale fails as partition-limit, and is reversed.',
    flow: 'Up to 1,000 payments of one customer, in stages that you define.',
    orders:
      'Accepts every NEFT order at once, and hands it to the clearing account that its key names. For orders or terminals, give each city its own cp service with one host and checkQuorum off.',
    clearing: 'An account that pays its orders in batches, and checks the balance only then.',
  },
  'invariants[].name': {
    linearizable: 'A violation.',
    'no-double-spend': 'Two successful payments from one version.',
    converged: 'Replicas that still differ after they had time to agree.',
    'same-knowledge-same-answer':
      'Replicas that received the same updates and hold different data.',
    'nothing-lost': 'A lost write, or an acknowledged update missing from a CRDT.',
    'not-below-zero': 'A balance or stock below zero.',
    'money-conserved': 'A rupee that banks have made or lost.',
    'no-older-than-told': 'An answer older than the age it states.',
  },
  'timeline[].kind': {
    cut: 'Breaks cables in both directions. Routes change after detectionDelay.',
    heal: 'Repairs cables.',
    crash: 'Stops a machine. All that is not on its disk is lost.',
    restart: 'Starts it again.',
    invoke: 'A client reads or writes a key.',
    block: 'A one-way cut: drops messages from the first machine of each pair to the second.',
    unblock: 'Ends a block.',
    hold: 'Makes the messages of each pair wait at their receiver.',
    release: 'Delivers held messages, in order.',
    pause: 'Freezes a machine and its timers. Up to 4,096 messages wait.',
    resume: 'Ends a pause.',
    skew: 'Shifts a clock. Timestamps follow it, and timeouts do not.',
    set: 'Changes a cable’s loss or delay, a disk’s delay or the waiting room’s rate.',
    storm:
      'The cables flap, with three times the latency, 5 % more loss and 60 % of their capacity.',
    move: 'A client travels to a machine and uses it. Left out if a setting gives it a service without that machine.',
    members: 'Raft changes its voters to these hosts.',
    timeout: 'a running timer of the machine fires now.',
    'give-up': 'the client ends its open request, whose outcome is then unknown.',
    resend: 'the client sends its open request again, under the same id.',
    takeover:
      'Forced failover, which may lose writes. The host declares its log committed, and leads alone or with hosts. A leader that takes over drops its synchronous followers.',
    transfer:
      'Raft’s leader hands over to the host, if that catches up within electionTimeoutMax. A learner takes the leader’s vote, unless hosts names the voters.',
    switch: 'Changes a service’s mode in mid-run.',
    message: 'Drops, duplicates, holds or releases one message.',
    answer: 'Answers the client’s next request in place of its machine.',
  },
  'mechanism.view': {
    queue: 'Where requests wait. The default with a service time or a waiting room.',
    log: 'The writes that each replica has. The default with blocks, raft.members or shipEvery.',
    lanes: 'How long requests wait, and for what. The default with flows.',
    values: 'One key on each side of a partition. The default otherwise.',
    sequence: 'A space-time diagram.',
    load: 'The service time that the busiest machine is asked for, against what it can do, above the outcomes of the requests.',
    waits:
      'Each place’s median wait, before a partition and during it. operation says which requests are timed.',
    spread:
      'One write on its way to each replica, and how long a read waits there. site says whose writes are followed.',
    order: 'The phones’ latest two writes, and the replicas that put them in order.',
    terms: 'Raft’s logs, with the term of each entry.',
  },
  'mechanism.by': {
    request:
      'In lanes, a space-time diagram of the phones’ last five requests; without any, as time. In sequence, the messages of the phones’ requests (default).',
    median: 'The median latency of each lane or region.',
    time: 'The outcomes of each lane or region, in 20 intervals.',
    replica: 'As request, but it also follows a request of the traffic.',
    call: 'A space-time diagram of the latest phone’s flow. The default for flows; filters do not apply.',
    count: 'In log, counts of the whole run (default).',
    write: 'In log, a column for each recent write; filters do not apply.',
    vote: 'In sequence, Raft’s heartbeats and votes.',
  },
  measure: {
    requests: 'Operations that have finished, with any outcome.',
    ok: 'Operations that succeeded.',
    unanswered: 'Operations that failed or timed out.',
    availability: 'The share of requests that were answered: ok or declined.',
    amount: 'What the requests asked to pay, less what they asked to add.',
    keys: 'The distinct keys of the operations.',
    notificationDelay:
      'The longest that a phone went on saying Pending after its payment had ended.',
    resolutionTime:
      'The time until the latest operation’s client knew its outcome, status checks included.',
    latency: 'The latency of successful operations at percentile, by nearest rank.',
    staleReads: 'Stale reads of registers.',
    staleness: 'The longest time for which a stale read had been out of date.',
    age: 'The greatest age that a reply reported.',
    ageViolations: 'Reads that were staler than their reply reported.',
    violations: 'Violations of linearizability, by the operation that revealed each.',
    violatingAnswers:
      'The answers that take part in a violation: of several writes on one version, each does.',
    open: 'Operations that have not finished.',
    sites: 'The distinct sites from which operations came.',
    lastRead: 'What the latest read returned, or null while it is open.',
    lastLatency: 'How long the latest operation took, or null while it is open.',
    regressions: 'Reads that returned a lower number than the same client had read of that key.',
    largestRise: 'The largest step up between a client’s consecutive reads of a key.',
    largestDrop: 'The largest such step down.',
    longestUnchanged:
      'The longest time from a client’s first read of a value to its first read of another, or else its last.',
    valueAge:
      'Where writes store their time (writesTime): how old the value was when a read returned it, at percentile.',
    lostWrites: 'Confirmed writes that were lost.',
    erased: 'Of lostWrites, those that no live replica holds.',
    atRisk: 'Confirmed writes that a live replica holds, but that reconciling would erase.',
    recoveryPoint:
      'RPO in time: from the start of the first lost write to the acknowledgement of the last; 0 if none. In writes it is lostWrites.',
    longestOutage:
      'RTO: the longest outage at any site. After a cut or crash, it is null until a request shows whether there is one.',
    inProgress: 'Payments that their flow has not finished.',
    pending: 'Payments that timed out, and whose client still has no result.',
    prepared:
      'Participants of two-phase commit that voted yes and await the decision; participant names services.',
    completionTime:
      'From the moment since, or else the request’s start, to the last answered call of the payments that have finished; without flows, to the last answer.',
    repeatedDebits:
      'Of the posted payments, those whose request was also debited in an earlier try.',
    posted: 'Payments whose debit is in the ledger of a wallet, card or NEFT account.',
    stored: 'What the running replicas hold, merged or else the newest; summed over keys.',
    displayed: 'What that host’s sign shows.',
    missedWrites: 'The writes invoked after the one that the host’s sign shows.',
    debited: 'That client’s payments in the newest balance; null if the history leaves that open.',
    readable: 'Running replicas that would answer a read.',
    largestSide: 'Running replicas on the largest side.',
    lostMerges: 'Acknowledged updates of a CRDT that no running replica has.',
    blocks:
      'The blocks that running replicas know; with forked, those off (true) or on (false) the longest chain.',
    siblings: 'The most concurrent versions that a replica holds.',
    replicas:
      'Replicas that hold this number, or this list of items or lines; or whose items contain each of these texts.',
    discrepancies: 'The cases in which the accounts differ from what people were told.',
    discrepancyAmount: 'The sum of those cases.',
    covered: 'What was debited from the accounts, without overdrafts.',
    postingDelay: 'The longest wait of an order that missed its batch.',
    waiting: 'Requests in the waiting room.',
    splitBrainTime:
      'For how long the service has had several primaries. Default: the worst service.',
    replicationLag:
      'The greatest time since a write was acknowledged that a running follower has not applied; null without a leader.',
    partitionTime: 'For how long cuts have left some host on a side without a majority.',
    moneyCreated: 'Rupees in banks and in transit, less those at the start.',
    moneyInTransit: 'Rupees debited for open payments, and not credited yet.',
    cancelledCreditSpent: 'Rupees that payees spent of credits which were cancelled afterwards.',
    breaches: 'Breaches of an invariant.',
    convergenceTime: 'The time from since until the replicas converged.',
    elapsed: 'The time from since until now.',
    policyChanges: 'How often a policy changed the rule in force.',
    policyOscillations: 'Changes that were at least a replica’s third within 10 s.',
    policyVerdicts: 'Compares with another run. It needs a strategy that turns the policy off.',
  },
  verdict: {
    needless:
      'Changes from no rule to a rule, after which the run without the policy answered all that replica’s requests for 5 s.',
    late: 'Changes from no rule to a rule that came 2 s or more into an outage.',
    blind: 'Replicas with an outage of 5 s or more that no change has ended.',
  },
};
