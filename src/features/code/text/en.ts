import { en as challenges } from '../../../i18n/challenges/en.ts';

export const en = {
  challenges,
  page: {
    lead: 'Write what one replica does, in about twenty lines of JavaScript. Five of them run on the map, where you can cut them apart.',
    challenges: 'Challenges',
    challengesHint: 'Best taken in order',
    finished: 'Done',
    examples: 'Examples',
    examplesHint: 'They give the challenges away',
    own: 'Your own',
    blank: 'A new protocol',
    blankHint: 'Saved in My work as you type',
    openFile: 'Open a JavaScript file',
  },
  examples: {
    gossip: ['Gossip', 'Answer at once, and tell the others later'],
    primaryBackup: ['Primary-backup', 'One replica decides everything'],
    abd: ['ABD', 'A quorum register. Racing payments break it'],
    consensus: ['Raft', 'An elected leader and a replicated log'],
  },
  untitled: 'Your protocol',
  freeGoal:
    'Every replica runs this code. Drag across the cables, and see what becomes of availability and consistency.',
  foreign:
    'This code came with a link or a file. It waits for your press, and cannot reach your files or the network.',
  otherCode: 'More code that came with it',
  run: 'Run',
  download: 'Download',
  editor: {
    label: 'The replica’s code',
    keys: 'Ctrl/Cmd+Enter runs. Tab indents; Esc and then Tab leaves the editor.',
    completions: 'Suggestions',
    goToLine: 'Go to the line',
  },
  live: {
    label: 'The run on the map',
    idle: 'Press Run to see this code on the map.',
    current: 'On the map: this code',
    twin: 'On the map: the second run',
    outdated: 'On the map: earlier code. Press Run',
    builtIn: (p: { mode: string }) => `On the map: ${p.mode}, not your code`,
    othersPay: 'Other customers are trying to pay from this wallet too.',
    staleAllowed:
      '“Not linearizable” under the map is expected: this challenge allows stale answers.',
    fresh: 'New run',
    compare: 'Beside Raft',
  },
  goals: {
    'always-answer':
      'Answer every read and payment within 1 s, even during a network partition. Replicas may disagree, but a client must see its own payments.',
    converge:
      'Still answer everything. And 3 s after the repair and the last payment, every replica must give the same balance. Messages sent into a cut are lost for good.',
    'never-wrong':
      'Be linearizable: answer as if there were one copy. You may stay silent during a partition or a crash, and for 3 s after it. At all other times, answer within 1 s.',
    'survive-a-crash':
      'Stay linearizable, and keep answering while any one other replica is down. In the test, clients only read and overwrite the balance; nobody pays.',
    'beat-cap':
      'Be linearizable, and answer every request, even during a network partition. Any trick is allowed.',
  },
  hints: {
    'always-answer': [
      'A replica that waits for another can be cut off from it. So send no messages at all.',
      '`node.apply(request, stored)` returns the wallet after the request. It handles reads and payments alike, but stores nothing.',
      'Store that result with `node.put`, and give it to `node.reply` in place of `node.refuse`.',
    ],
    converge: [
      'Telling the others once is not enough, because that message may be lost. Tell them again and again.',
      'In `onTimer`, broadcast `node.get(key)` for each of `node.keys()`, and set the timer again.',
      'In `onMessage`, put a version only if `node.newer(version, node.get(version.key))`. Then all replicas choose the same winner.',
    ],
    'never-wrong': [
      'The easiest way to act like one copy is to use one copy: let the primary decide every request.',
      "Forward the whole request with `node.send(PRIMARY, { type: 'forward', request })`. Reads too, or they may be stale.",
      'The primary applies and puts, then sends the request and the version back to `from`. That replica calls `node.reply`.',
    ],
    'survive-a-crash': [
      'Any two majorities share a replica. So what one majority has stored, every later majority will find.',
      'Add a second round: broadcast the result, have each replica keep it if it is newer, and reply once a majority has confirmed. Do not count late answers from the first round.',
      'Reads need the second round too. Otherwise one read can see an unfinished write that a later read misses.',
    ],
    'beat-cap': [
      'Try a timer: if the primary is silent for half a second, answer from the local copy.',
      'Asha pays on one side of the cut. How could a replica on the other side learn of it?',
    ],
  },
  lessons: {
    'always-answer':
      'That is availability. It says nothing about whether the replicas agree: compare their balances on the map.',
    converge:
      'That is AP with eventual consistency. Now cut the map, pay on both sides and repair: do both payments survive?',
    'never-wrong':
      'That is CP. Now cut the map or crash a replica, and see who goes without an answer.',
    'survive-a-crash':
      'Quorums are enough for reads and overwrites. But a quorum is not a lock: on the map clients also pay, and racing payments need consensus.',
    'beat-cap':
      'Across a cut, Ravi’s replica cannot know whether Asha paid. So one of them goes unanswered, or Ravi can get a wrong balance. No code escapes this: it is the CAP theorem.',
  },
  proof: {
    gaveUpAvailability: 'Your code gave up availability.',
    gaveUpConsistency: 'Your code gave up consistency.',
    withoutPayment: (p: { answer: string }) =>
      `In a second run, without Asha’s payment, Ravi got: ${p.answer}.`,
    withPayment: (p: { answer: string }) =>
      `In a second run, after Asha’s payment, Ravi got: ${p.answer}.`,
    playOther: 'Play the second run',
  },
  test: {
    start: 'Test',
    stop: 'Stop',
    searching: (p: { done: number; total: number }) => `${p.done} of ${p.total} runs passed`,
    shrinking: 'A run failed. Shrinking it…',
    failedIn: (p: { runNumber: number; total: number }) => `run ${p.runNumber} of ${p.total}`,
    outdated: 'before your changes',
    crashed: 'The test could not be run. Check your connection, and try again.',
    replay: 'Play it on the map',
    next: 'Next challenge',
    share: 'Link to my solution',
  },
  events: {
    via: (p: { place: string }) => `via ${p.place}`,
    read: 'reading',
    pay: (p: { amount: string }) => `paying ${p.amount}`,
    write: (p: { amount: string }) => `writing ${p.amount}`,
    refused: 'refused',
    timedOut: 'no answer in time',
    confirmed: 'confirmed',
    declined: (p: { balance: string }) => `“not enough money” at ${p.balance}`,
    paid: (p: { before: string; after: string }) => `from ${p.before} to ${p.after}`,
    cut: 'The network is partitioned',
    heal: 'The network is repaired',
    crash: (p: { place: string }) => `${p.place} crashes`,
    restart: (p: { place: string }) => `${p.place} restarts`,
    block: (p: { place: string }) => `Messages from ${p.place} stop reaching some replicas`,
    unblock: (p: { place: string }) => `Messages from ${p.place} arrive again`,
  },
  help: {
    reference: 'Reference',
    hints: 'Hints',
    nextHint: 'Another hint',
    solution: 'Show a solution',
    useSolution: 'Put it in the editor',
    startOver: 'Go back to the starter code',
    staysSaved: 'Code that you replace stays in My work.',
    introduction: (p: { replicas: string }) =>
      `Each replica runs your functions, and has its own copy of the wallet. They are numbered: ${p.replicas}.`,
    owners: {
      handlers: 'Functions that you write',
      node: 'The node: this replica',
      request: 'A request from a client',
      version: 'A version: the wallet at one moment',
      list: 'The durable list',
    },
    rulesTitle: 'Good to know',
    rules: [
      'Only messages pass between replicas. A top-level `let` is an error; use `node.state`.',
      'Messages and state are JSON: no `Set`, `Map` or functions. Requests and versions are JSON too; send and store them whole.',
      'A function cannot wait: there is no `async`, `setTimeout` or `Date`. Send a message or set a timer, and return.',
      'Test always plays the same runs. Passing them is evidence, not proof.',
    ],
  },
  members: {
    handlers: {
      onRequest: 'A client asks this replica. Reply now, or later from another function. Required.',
      onMessage: 'A message arrives from replica number `from`.',
      onTimer: 'The timer called `name` fires.',
      onStart: 'The replica starts, or restarts after a crash.',
    },
    node: {
      get: 'This replica’s stored version of the key. There always is one.',
      apply:
        'Returns the version after the request, and stores nothing. A read, or a payment beyond the balance, returns `version` itself.',
      put: 'Stores the version, even over a newer one. It survives a crash, and the map shows it.',
      reply:
        'Answers the client with the result of `apply`. Only the replica that received the request can.',
      refuse:
        'Tells the client that the request will never take effect. If it still might, stay silent. Neither counts as an answer.',
      newer:
        'True if version `a` has a later `time` than `b`. Every replica breaks ties the same way.',
      keys: 'An array of all keys. Each key names a wallet.',
      send: "Sends any JSON, such as `{ type: 'hello' }`, to one replica, even to this one. It may be lost, late or out of order.",
      broadcast: 'Sends it to all the other replicas.',
      setTimer:
        'Calls `onTimer` once, after `ms` or a random time up to `maxMs`. Setting it again restarts it; a crash cancels it.',
      cancelTimer: 'Cancels the timer.',
      id: 'This replica’s number.',
      others: 'An array of the other replicas’ numbers.',
      majority: 'How many replicas are more than half: 3 of 5.',
      now: 'This replica’s clock, in milliseconds.',
      state: 'An object for whatever you need to remember. A crash empties it.',
      disk: 'Like `state`, but it survives a crash.',
      list: 'A long list that survives a crash, such as a Raft log.',
      random: 'A number from 0 up to 1, the same in every replay.',
      log: 'Prints to this replica’s view in Inspect, beside its state.',
    },
    request: {
      kind: "`'read'`, `'pay'`, `'add'` or `'write'`.",
      key: 'The wallet that it is about.',
      id: 'Different for every request.',
      replica: 'The number of the replica that received it.',
      client: 'Who sent it.',
      amount: 'The rupees to pay or add.',
      value: 'The new balance, in a write.',
    },
    version: {
      key: 'The wallet’s name.',
      value: 'The balance. Change it only through `node.apply`.',
      time: 'One more than that of the version before, or the `time` given to `apply` if that is greater.',
    },
    list: {
      length: 'The number of entries.',
      get: 'One entry, counted from 0.',
      slice: 'Some entries, as in an array.',
      push: 'Appends entries.',
      truncate: 'Keeps only the first `length` entries.',
    },
  },
};

export type CodeMessages = typeof en;
