import { formatSimTime, rupees } from '../format.ts';

/** Ends an error message with the suggestion `suggestedValue`, or with a full stop if that is ''. */
const isIt = ({ suggestedValue }: { readonly suggestedValue: string }): string =>
  suggestedValue === '' ? '.' : `; is it ${suggestedValue}?`;

export const en = {
  protocol: {
    syntax: (p: { detail: string }) => `Syntax error: ${p.detail}.`,
    'no-handler': (p: { detail: string }) => `The code needs a function called ${p.detail}.`,
    unavailable: (p: { detail: string }) =>
      `A replica has no ${p.detail}. Write plain functions, and use node.now, node.setTimer, node.send and node.disk.`,
    'shared-variable': (p: { detail: string }) =>
      `Shared variable (${p.detail}): only messages may pass between replicas. Keep what changes in node.state, and the rest in a const.`,
    exception: (p: { detail: string }) => `The code threw ${p.detail}.`,
    'bad-argument': (p: { operation: string; detail: string }) =>
      `${p.operation} cannot use ${p.detail}.`,
    expected: {
      replica: (p: { limit: string }) =>
        `Give a replica’s number, from 0 to ${p.limit}, such as one of node.others.`,
      index: 'Give a whole number from 0 up. The list counts its entries from 0.',
      length: (p: { limit: string }) => `Give the number of entries to keep, from 0 to ${p.limit}.`,
      delay: (p: { limit: string }) =>
        `Give milliseconds from 0 to ${p.limit}, the shorter time first: node.setTimer('election', 150, 300).`,
      timerName:
        "A timer has a name, and no callback. Write node.setTimer('retry', 100), and do the work in onTimer(node, name).",
      key: 'Give request.key, or one of node.keys().',
      sameKey: 'The version must be of the request’s wallet. Start from node.get(request.key).',
      time: 'Give a number, such as node.now, or leave it out.',
      message: "Give a message, such as { type: 'hello' }.",
      request: 'Give the whole request that onRequest received, unchanged.',
      version: 'Give a whole version, as node.get or node.apply returned it.',
    },
    inField: (p: { fieldPath: string }) => `${p.fieldPath} cannot be stored or sent.`,
    warnings: {
      reset: (p: { detail: string }) =>
        `${p.detail} is made anew for every event, so it forgets each change. Keep what changes in node.state.`,
      'no-sender':
        'The second parameter is the sender’s number, not the message. Write onMessage(node, from, message).',
      'own-version':
        'The code sets a version’s value itself, so the checker cannot tell which requests it holds, and rejects even a right amount. Make versions with node.apply(request, version).',
      'second-reply':
        'This replica answered a request twice. The client takes only the first answer that reaches it.',
    },
    'bad-declaration': (p: { detail: string }) =>
      `raftState may only read, and must return a role (follower, candidate or leader), a term, a commitIndex and a log whose entries have a term. It has ${p.detail}.`,
    'empty-declaration':
      'Clients were answered, but raftState never showed a leader and a committed entry, so Raft’s safety properties cannot be checked. Return the replica’s current role, log and commitIndex.',
    'no-declaration':
      'The course checks Raft’s safety properties, so the code needs “export function raftState(node)”, as in the starter.',
    'not-applied': 'A write must be answered with the version that node.apply made for it.',
    'wrong-replica': (p: { detail: string }) =>
      `Only replica ${p.detail}, which received this request, can answer it. Send it the result in a message.`,
    'not-json': (p: { detail: string }) =>
      `State and messages must be JSON, which has no ${p.detail}. Use plain objects, arrays, strings and finite numbers.`,
    'endless-loop': (p: { limit: string }) =>
      `Endless loop: one event took more than ${p.limit} steps. To wait, return and let a timer or a message continue.`,
    recursion: 'The recursion is too deep: the stack overflowed.',
    memory: (p: { limit: string }) => `Out of memory: the sandbox has ${p.limit} MB.`,
    'too-much-work': (p: { limit: string }) =>
      `Too much work: one replica took more than ${p.limit} steps in 100 simulated ms. Does a long loop run on every timer or message?`,
    'message-storm': (p: { limit: string; megabytes: string }) =>
      `Message storm: one replica exceeded ${p.limit} messages and timers, or ${p.megabytes} MB, in a second. Does every message cause more?`,
    'too-many-timers': (p: { limit: string }) =>
      `One replica has more than ${p.limit} pending timers.`,
    'too-large': (p: { detail: string; limit: string }) =>
      `Too large: ${p.detail} has more than ${p.limit} characters.`,
    atLine: (p: { line: string; text: string }) => `Line ${p.line}: ${p.text}`,
  },
  link: (p: { reason: string }) => `This link cannot be opened. ${p.reason} Your run stays.`,
  file: (p: { reason: string }) => `This file cannot be opened. ${p.reason} Your run stays.`,
  systemOmitted: (p: { reason: string }) =>
    `The scenario opened without its system: no demos, table or text. ${p.reason}`,
  systemPartsOmitted: (p: { parts: string; reason: string }) =>
    `These parts of the system were left out: ${p.parts}. The first problem: ${p.reason}`,
  whole: 'the whole',
  line: (p: { line: string }) => `line ${p.line}`,
  column: (p: { line: string; column: string }) => `line ${p.line}, column ${p.column}`,
  'not-json': 'The text is not JSON.',
  /** Syntax errors. `foundText` is the offending text. */
  flaws: {
    empty: 'The file is empty.',
    beginning: (p: { foundText: string }) => `A scenario begins with {, not with “${p.foundText}”.`,
    'cut-off':
      'The text ends before everything is closed: it was cut off, or a } or ] is missing. Copy it again, whole.',
    more: (p: { foundText: string }) =>
      `The scenario ends before “${p.foundText}”; take away what follows.`,
    comma: (p: { foundText: string }) => `A comma is missing before “${p.foundText}”.`,
    colon: (p: { foundText: string }) => `A colon is missing before “${p.foundText}”.`,
    closing: (p: { foundText: string }) =>
      `A ${p.foundText === '}' ? ']' : '}'} is missing before this ${p.foundText}.`,
    nothing: (p: { foundText: string }) => `A value or a field is missing before “${p.foundText}”.`,
    'curly-quotes': 'Write straight quotes ("), not curly ones.',
    'single-quotes': 'Write double quotes ("), not single ones.',
    'doubled-quotes':
      'The quotes are doubled, as spreadsheets do it. Write each "" as ", and none round a whole line.',
    'inner-quotes': (p: { foundText: string }) =>
      `The text ends before “${p.foundText}”. Write a quote within a text as \\".`,
    'open-quotes': 'This text has no closing quote on its line.',
    'open-comment': 'This comment has no end; write */ behind it.',
    'bare-name': (p: { foundText: string }) => `Write ${p.foundText} in quotes: "${p.foundText}".`,
    'bare-unit': 'Write a time with its unit in quotes, such as "15 ms".',
    number: (p: { foundText: string }) =>
      `“${p.foundText}” is no number here. Write 0.05 or 15000: a point, no commas or spaces, no 0 or + in front.`,
    word: (p: { foundText: string }) =>
      `“${p.foundText}” is no value. Write a number, a text in quotes, true or false.`,
    escape: 'A \\ begins a special character here. Write \\\\ for a \\ itself.',
  },
  'too-busy': (p: { fieldPath: string; limit: string }) =>
    `${p.fieldPath}: this would cause more than ${p.limit} messages a second, more than we run.`,
  'too-large': (p: { fieldPath: string; limitText: string }) =>
    `${p.fieldPath} is too large; at most ${p.limitText}.`,
  most: {
    characters: (p: { limit: string }) => `${p.limit} characters`,
    items: (p: { limit: string }) => `${p.limit} entries`,
    levels: (p: { limit: string }) => `${p.limit} brackets within each other`,
    operations: (p: { limit: string }) => `${p.limit} reads and writes in a run`,
    setups: (p: { limit: string }) =>
      `${p.limit} different combinations of variant, strategy, mode and settings`,
    here: (p: { limit: string }) => `${p.limit} here`,
  },
  /** `received` is empty if the actual value should not be shown. */
  unfit: (p: { fieldPath: string; expected: string; received: string }) =>
    `${p.fieldPath} should be ${p.expected}${p.received && `, not ${p.received}`}.`,
  expected: {
    atLeast: (p: { value: string }) => `at least ${p.value}`,
    atMost: (p: { value: string }) => `at most ${p.value}`,
    oneOf: (p: { allowedValues: string }) => `one of ${p.allowedValues}`,
    codes: {
      id: 'letters, digits, spaces, - and _, at most 40, a letter or digit first',
      word: 'letters from a to z, digits, - and _, at most 40, no sign first',
      key: 'letters from a to z, digits, -, _ and :, at most 64, no sign first',
      title: 'one line of text, at most 60 characters',
      unreserved: 'a name other than constructor, prototype or __proto__',
      line: 'one line of text, without control characters',
      operand: 'a number, or a reading that is not named ok, declined, failed or unknown',
      whole: 'a whole number',
      µs: 'whole microseconds',
      time: 'a time in us, ms, s, min or h, such as "15 ms", or a number of microseconds, such as 15000',
      patience:
        'a time such as "15 ms", 0 for never, or a percentile of read latency such as "99p"',
      share: '0 to 1, with six decimals at most',
      level: 'a level such as ONE, QUORUM or ALL, or a number of replicas',
      'set-path': 'fibres.ID.loss, fibres.ID.extra, hosts.ID.disk or waitingRoom.rate',
      number: 'a number',
      string: 'a text',
      boolean: 'true or false',
      Array: 'a list',
      Object: 'a group of fields',
    },
  },
  'too-few': (p: { fieldPath: string }) => `${p.fieldPath}: at least one is needed.`,
  'unknown-field': (p: { fieldPath: string }) => `${p.fieldPath} is a field we do not know.`,
  missing: (p: { fieldPath: string }) => `${p.fieldPath} is missing.`,
  duplicate: (p: { fieldPath: string; id: string }) => `${p.fieldPath}: “${p.id}” is used twice.`,
  /** Readable names for the kinds of item that a scenario can refer to, used in error messages. */
  whats: {
    calls: 'call',
    applied: 'call',
    notApplied: 'call',
    duplicated: 'call',
    'service-host': 'host of its service',
    'timeline-entry': 'timeline entry',
  },
  'unknown-reference': (p: { fieldPath: string; id: string; entityKind: string }) =>
    `${p.fieldPath}: there is no ${p.entityKind} called “${p.id}”.`,
  choices: (p: { allowedValues: string }) => `Choose from: ${p.allowedValues}.`,
  noChoices: 'This scenario has none.',
  unreachable: (p: { fieldPath: string; id: string }) =>
    `${p.fieldPath}: no cables join “${p.id}” to the others.`,
  endless: (p: { fieldPath: string; id: string }) =>
    `${p.fieldPath} leads back to stage “${p.id}”, so a payment may never reach an end. To retry a call, use backoff.`,
  'not-served': (p: { fieldPath: string; service: string; key: string; operation: string }) =>
    `${p.fieldPath}: service “${p.service}” has no key “${p.key}” that accepts ${p.operation}.`,
  'bad-layout': (p: {
    fieldPath: string;
    received: string;
    places: string;
    mostInPlace: string;
    mostInAll: string;
  }) =>
    `${p.fieldPath}: "${p.received}" is no layout. Give a total, or a count for each of ${p.places}: 0 to ${p.mostInPlace} in a place, 1 to ${p.mostInAll} in all.`,
  'fixed-layout': (p: { fieldPath: string; scenarios: string }) =>
    `${p.fieldPath}: only these scenarios take a layout: ${p.scenarios}. In any other, edit its hosts.`,
  'too-many-copies': (p: { fieldPath: string; quorumSize: string; replicaCount: string }) =>
    `${p.fieldPath}: the quorum needs ${p.quorumSize} replicas, and there are only ${p.replicaCount}.`,
  contradicts: (p: { fieldPath: string; otherField: string }) =>
    `${p.fieldPath} and ${p.otherField} cannot both hold.`,
  contradictions: {
    above: (p: { fieldPath: string; otherField: string }) =>
      `${p.fieldPath} is above ${p.otherField}.`,
    below: (p: { fieldPath: string; otherField: string }) =>
      `${p.fieldPath} is below ${p.otherField}.`,
    same: (p: { fieldPath: string; otherField: string }) =>
      `${p.fieldPath} is the same as ${p.otherField}; there must be two.`,
    differ: (p: { fieldPath: string; otherField: string }) =>
      `${p.fieldPath} must be the same as ${p.otherField}.`,
    lengths: (p: { fieldPath: string; otherField: string }) =>
      `${p.fieldPath} needs as many entries as ${p.otherField}.`,
    together: (p: { fieldPath: string; otherField: string }) =>
      `${p.fieldPath} and ${p.otherField} go together: write both or none.`,
    either: (p: { fieldPath: string; otherField: string }) =>
      `${p.fieldPath} and ${p.otherField} exclude each other: write only one.`,
    'serial-mixed': (p: { fieldPath: string; otherField: string }) =>
      `${p.fieldPath} asks for Paxos, so ${p.otherField} must have the same level: both SERIAL, or both LOCAL_SERIAL. A read can use Paxos only if the writes use the same one.`,
    'serial-sloppy': (p: { fieldPath: string; otherField: string }) =>
      `${p.fieldPath} asks for Paxos, so ${p.otherField} must be "strict": two sloppy quorums may not overlap.`,
    'serial-merging': (p: { fieldPath: string; otherField: string }) =>
      `${p.fieldPath} asks for Paxos, which puts writes in one order, but ${p.otherField} has a CRDT, which merges them. Give the CRDT a service of its own.`,
    'serial-age': (p: { fieldPath: string; otherField: string }) =>
      `${p.fieldPath} asks for Paxos, whose reads do not report staleness: leave out ${p.otherField}.`,
    'serial-switch': (p: { fieldPath: string; otherField: string }) =>
      `${p.fieldPath} switches to Paxos (${p.otherField}) in mid-run, when the replicas may already differ. SERIAL and LOCAL_SERIAL must be on from the start.`,
    'serial-policy': (p: { fieldPath: string; otherField: string }) =>
      `${p.fieldPath} would start or end Paxos in mid-run (${p.otherField}). SERIAL and LOCAL_SERIAL hold for a whole run, so a policy cannot set or replace them.`,
    'no-levels': (p: { fieldPath: string; otherField: string }) =>
      `${p.fieldPath} sets a consistency level, but ${p.otherField} runs Raft, which has none: every write needs a majority. Turn that entry off, or use the mode tunable.`,
    'not-local': (p: { fieldPath: string; otherField: string }) =>
      `${p.fieldPath} applies only to local reads. Set ${p.otherField} to "local", or leave it out.`,
    'no-voters': (p: { fieldPath: string; otherField: string }) =>
      `${p.fieldPath} changes the voters, but ${p.otherField} runs a protocol that has none. Turn that entry off, or use the mode cp.`,
    'wallets-only': (p: { fieldPath: string; otherField: string }) =>
      `${p.fieldPath} is a mode that holds only wallets. Remove the other kinds of data from ${p.otherField}, or choose another mode.`,
    'nobody-keeps': (p: { fieldPath: string; otherField: string }) =>
      `${p.fieldPath} is "outside", and clients ask each of ${p.otherField}: no host is left to be a replica.`,
  },
  other: (p: { fieldPath: string }) => `${p.fieldPath} is not valid.`,
  /** Warnings about valid but probably unintended settings. `suggestedValue` is a suggestion and may be empty. */
  doubts: {
    'too-fast': (p: {
      fromPlace: string;
      toPlace: string;
      distance: string;
      minLatency: string;
      suggestedValue: string;
    }) =>
      `${p.fromPlace}–${p.toPlace}, ${p.distance}, takes at least ${p.minLatency} one way in fibre${isIt(p)}`,
    'no-time': (p: { configuredTime: string; minLatency: string; suggestedValue: string }) =>
      `No answer can arrive within ${p.configuredTime}: a round trip takes at least ${p.minLatency}${isIt(p)}`,
    'no-leader': (p: { configuredTime: string; minLatency: string; suggestedValue: string }) =>
      `No leader can be elected within ${p.configuredTime}: a round trip to a majority takes at least ${p.minLatency}${isIt(p)}`,
    exchanged: (p: { fromPlace: string; toPlace: string; distance: string }) =>
      `${p.fromPlace} would lie ${p.distance} from ${p.toPlace}; are its lat and lon exchanged?`,
    'too-short': (p: { configuredTime: string; suggestedValue: string }) =>
      `The whole run lasts ${p.configuredTime}${isIt(p)}`,
    'in-vain': (p: { configuredTime: string; suggestedValue: string }) =>
      `Every cable is repaired at ${p.configuredTime}, before the first request${isIt(p)}`,
    'too-soon': (p: { configuredTime: string; suggestedValue: string }) =>
      `This happens ${p.configuredTime} after the start${isIt(p)}`,
    'heals-early': (p: { fibre: string; configuredTime: string }) =>
      `${p.fibre} is repaired here, but cut only later, at ${p.configuredTime}.`,
    'unused-text': (p: { offendingName: string }) =>
      `Nothing uses the text “${p.offendingName}”, so it is never shown. Is the key mistyped?`,
    'needs-setting': (p: { offendingName: string; relatedSetting: string }) =>
      `“${p.offendingName}” has no effect: it needs ${p.relatedSetting}.`,
    overridden: (p: { offendingName: string; relatedSetting: string }) =>
      `“${p.offendingName}” has no effect together with ${p.relatedSetting}.`,
    'unused-host': (p: { offendingName: string }) =>
      `No service lists the host “${p.offendingName}”, so nothing runs on it.`,
    'starts-late': (p: { configuredTime: string }) =>
      `These requests start at ${p.configuredTime}, when the scenario’s duration is over.`,
    'money-text': (p: { offendingName: string }) =>
      `The text “${p.offendingName}” has no effect: this key holds money, which is always worded in rupees. Give the key another kind, such as counter, or ledger with the unit count.`,
    'unknown-name': (p: { offendingName: string }) =>
      `“${p.offendingName}” stands for nothing in this sentence, and is shown as it is written.`,
    twice: (p: { offendingName: string }) =>
      `“${p.offendingName}” stands here twice, with two values; the last one counts.`,
    'no-regions': (p: { offendingName: string }) =>
      `Sites without a “region” count as one data centre, so ${p.offendingName} counts replicas across all of them. Give each site a “region”.`,
  },
  /** Notice after opening a file with warnings: the first warning, and how many others there are. */
  doubted: (p: { firstWarning: string; otherWarningCount: string; editorLabel: string }) =>
    p.otherWarningCount === '0'
      ? `${p.firstWarning} “${p.editorLabel}” marks the field.`
      : `${p.firstWarning} “${p.editorLabel}” marks it, and ${p.otherWarningCount} more like it.`,
  newWallet: (p: { balance: number }) =>
    `A new run has started, with ${rupees(p.balance)} in the wallet.`,
  otherWallet: (p: { balance: number }) =>
    `The run was replayed from ${rupees(p.balance)}, so a payment may end differently.`,
  putAside: 'Your earlier run is saved under “My work”.',
  tooManyInterventions: (p: { interventions: string }) =>
    `That was not done: a run holds at most ${p.interventions} faults and requests. Undo some, or start again.`,
  outOfLimits: (p: { reason: string }) => `That was not done. ${p.reason}`,
  cutShort: (p: { interventions: string; minutes: number }) =>
    `This run opens only up to the limit: ${p.interventions} faults and requests, or ${p.minutes} minutes.`,
  address: (p: { name: string }) =>
    `The address asks for “${p.name}”, which does not exist here. Check that it was copied whole.`,
  /** The notice about skipped requests. `clientName` and `time` describe the first of them. */
  skipped: (p: { requestCount: number; clientName: string; time: string }) =>
    `${p.requestCount === 1 ? '1 request was skipped:' : `${p.requestCount} requests were skipped. The first:`} ${p.clientName}, at ${p.time}. A client waits for one answer at a time, so send requests later, or from other clients.`,
  /**
   * Explanations of why an intervention did nothing or went wrong. `interventionKind` is spelled as
   * in a run file.
   */
  interventions: {
    'already-so': (p: { interventionKind: string; time: string }) =>
      `“${p.interventionKind}” at ${p.time} has no effect: what it asks for is already the case.`,
    'nothing-to-undo': (p: { interventionKind: string; time: string }) =>
      `“${p.interventionKind}” at ${p.time} has no effect: the fault that it would end is not there at that moment.`,
    'no-replica': (p: { interventionKind: string; time: string; hosts: string }) =>
      `“${p.interventionKind}” at ${p.time} has no effect: no service runs on ${p.hosts}.`,
    'not-running': (p: { interventionKind: string; time: string; hosts: string }) =>
      `“${p.interventionKind}” at ${p.time} has no effect: nothing is running on ${p.hosts} at that moment.`,
    'not-raft': (p: { interventionKind: string; time: string }) =>
      `“${p.interventionKind}” at ${p.time} has no effect: only Raft (CP) can change its voters or its leader, and the service does not run Raft at that moment.`,
    'no-leader': (p: { interventionKind: string; time: string }) =>
      `“${p.interventionKind}” at ${p.time} has no effect: there is no leader to hand over at that moment.`,
    'no-message': (p: { interventionKind: string; time: string }) =>
      `“${p.interventionKind}” at ${p.time} has no effect: no such message is in flight.`,
    aborted: (p: { interventionKind: string; time: string; hosts: string }) =>
      `“${p.interventionKind}” at ${p.time} was aborted: ${p.hosts} did not answer and catch up within an election timeout.`,
    unfinished: (p: { interventionKind: string; time: string }) =>
      `“${p.interventionKind}” at ${p.time} has not taken effect: it needs a leader with a quorum, and new voters that have caught up.`,
    'quorum-lost': (p: { interventionKind: string; time: string; hosts: string }) =>
      `“${p.interventionKind}” at ${p.time} stopped the service: ${p.hosts} went down or out of reach before the change was complete, and the new voters have no quorum. The former voters are healthy, but Raft cannot safely go back to them. Bring ${p.hosts} back, or force a takeover.`,
  },
  moreWarnings: (p: { warningCount: string }) => `Other such warnings: ${p.warningCount}.`,
  olderEngine: 'The engine has changed since this run was made, so its figures may differ.',
  newerEngine: {
    made: 'Made with a newer engine.',
    same: 'Here it runs exactly as it did.',
    /**
     * Compares a replay with the original run. Each parameter is the time of the first violation in
     * microseconds, or null if there is none.
     */
    replayed: (p: { violationAt: number | null; originalViolationAt: number | null }) =>
      `Replayed here: ${p.violationAt === null ? 'no violation' : `first violation at ${formatSimTime(p.violationAt)}`}` +
      (p.violationAt === null && p.originalViolationAt === null
        ? ', as before.'
        : ` (was ${p.originalViolationAt === null ? 'none' : formatSimTime(p.originalViolationAt)}).`),
  },
  'not-a-link': 'It does not look like a link of ours.',
  'unknown-version': 'It was made by a newer version of this page.',
  damaged: 'It arrived damaged or cut short.',
};

export type ProblemMessages = typeof en;
