import { en as revisions } from '../revisions/en.ts';

/** Ends an error message with the suggestion `perhaps`, or with a full stop if that is ''. */
const isIt = ({ perhaps }: { readonly perhaps: string }): string =>
  perhaps === '' ? '.' : `; is it ${perhaps}?`;

export const en = {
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
  /** Syntax errors. `found` is the offending text. */
  flaws: {
    empty: 'The file is empty.',
    beginning: (p: { found: string }) => `A scenario begins with {, not with “${p.found}”.`,
    'cut-off':
      'The text ends before everything is closed: it was cut off, or a } or ] is missing. Copy it again, whole.',
    more: (p: { found: string }) =>
      `The scenario ends before “${p.found}”; take away what follows.`,
    comma: (p: { found: string }) => `A comma is missing before “${p.found}”.`,
    colon: (p: { found: string }) => `A colon is missing before “${p.found}”.`,
    closing: (p: { found: string }) =>
      `A ${p.found === '}' ? ']' : '}'} is missing before this ${p.found}.`,
    nothing: (p: { found: string }) => `A value or a field is missing before “${p.found}”.`,
    'curly-quotes': 'Write straight quotes ("), not curly ones.',
    'single-quotes': 'Write double quotes ("), not single ones.',
    'doubled-quotes':
      'The quotes are doubled, as spreadsheets do it. Write each "" as ", and none round a whole line.',
    'inner-quotes': (p: { found: string }) =>
      `The text ends before “${p.found}”. Write a quote within a text as \\".`,
    'open-quotes': 'This text has no closing quote on its line.',
    'open-comment': 'This comment has no end; write */ behind it.',
    'bare-name': (p: { found: string }) => `Write ${p.found} in quotes: "${p.found}".`,
    'bare-unit': 'Write a time with its unit in quotes, such as "15 ms".',
    number: (p: { found: string }) =>
      `“${p.found}” is no number here. Write 0.05 or 15000: a point, no commas or spaces, no 0 or + in front.`,
    word: (p: { found: string }) =>
      `“${p.found}” is no value. Write a number, a text in quotes, true or false.`,
    escape: 'A \\ begins a special character here. Write \\\\ for a \\ itself.',
  },
  'too-busy': (p: { field: string; limit: string }) =>
    `${p.field}: this would cause more than ${p.limit} messages a second, more than we run.`,
  'too-large': (p: { field: string; most: string }) =>
    `${p.field} is too large; at most ${p.most}.`,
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
  unfit: (p: { field: string; expected: string; received: string }) =>
    `${p.field} should be ${p.expected}${p.received && `, not ${p.received}`}.`,
  expected: {
    atLeast: (p: { value: string }) => `at least ${p.value}`,
    atMost: (p: { value: string }) => `at most ${p.value}`,
    oneOf: (p: { values: string }) => `one of ${p.values}`,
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
  'too-few': (p: { field: string }) => `${p.field}: at least one is needed.`,
  'unknown-field': (p: { field: string }) => `${p.field} is a field we do not know.`,
  missing: (p: { field: string }) => `${p.field} is missing.`,
  duplicate: (p: { field: string; id: string }) => `${p.field}: “${p.id}” is used twice.`,
  /** Readable names for the kinds of item that a scenario can refer to, used in error messages. */
  whats: {
    calls: 'call',
    applied: 'call',
    notApplied: 'call',
    duplicated: 'call',
    'service-host': 'host of its service',
    'timeline-entry': 'timeline entry',
  },
  'unknown-reference': (p: { field: string; id: string; what: string }) =>
    `${p.field}: there is no ${p.what} called “${p.id}”.`,
  choices: (p: { values: string }) => `Choose from: ${p.values}.`,
  noChoices: 'This scenario has none.',
  unreachable: (p: { field: string; id: string }) =>
    `${p.field}: no cables join “${p.id}” to the others.`,
  endless: (p: { field: string; id: string }) =>
    `${p.field} leads back to stage “${p.id}”, so a payment may never reach an end. To retry a call, use backoff.`,
  'not-served': (p: { field: string; service: string; key: string; act: string }) =>
    `${p.field}: service “${p.service}” has no key “${p.key}” that accepts ${p.act}.`,
  'too-many-copies': (p: { field: string; level: string; of: string }) =>
    `${p.field}: the quorum needs ${p.level} replicas, and there are only ${p.of}.`,
  contradicts: (p: { field: string; with: string }) => `${p.field} and ${p.with} cannot both hold.`,
  contradictions: {
    above: (p: { field: string; with: string }) => `${p.field} is above ${p.with}.`,
    below: (p: { field: string; with: string }) => `${p.field} is below ${p.with}.`,
    same: (p: { field: string; with: string }) =>
      `${p.field} is the same as ${p.with}; there must be two.`,
    differ: (p: { field: string; with: string }) => `${p.field} must be the same as ${p.with}.`,
    lengths: (p: { field: string; with: string }) =>
      `${p.field} needs as many entries as ${p.with}.`,
    together: (p: { field: string; with: string }) =>
      `${p.field} and ${p.with} go together: write both or none.`,
    either: (p: { field: string; with: string }) =>
      `${p.field} and ${p.with} exclude each other: write only one.`,
    'serial-mixed': (p: { field: string; with: string }) =>
      `${p.field} asks for Paxos, so ${p.with} must have the same level: both SERIAL, or both LOCAL_SERIAL. A read can use Paxos only if the writes use the same one.`,
    'serial-sloppy': (p: { field: string; with: string }) =>
      `${p.field} asks for Paxos, so ${p.with} must be "strict": two sloppy quorums may not overlap.`,
    'serial-merging': (p: { field: string; with: string }) =>
      `${p.field} asks for Paxos, which puts writes in one order, but ${p.with} has a CRDT, which merges them. Give the CRDT a service of its own.`,
    'serial-age': (p: { field: string; with: string }) =>
      `${p.field} asks for Paxos, whose reads do not report staleness: leave out ${p.with}.`,
    'serial-switch': (p: { field: string; with: string }) =>
      `${p.field} switches to Paxos (${p.with}) in mid-run, when the replicas may already differ. SERIAL and LOCAL_SERIAL must be on from the start.`,
    'serial-policy': (p: { field: string; with: string }) =>
      `${p.field} would start or end Paxos in mid-run (${p.with}). SERIAL and LOCAL_SERIAL hold for a whole run, so a policy cannot set or replace them.`,
    'no-levels': (p: { field: string; with: string }) =>
      `${p.field} sets a consistency level, but ${p.with} runs Raft, which has none: every write needs a majority. Turn that entry off, or use the mode tunable.`,
    'not-local': (p: { field: string; with: string }) =>
      `${p.field} applies only to local reads. Set ${p.with} to "local", or leave it out.`,
    'no-voters': (p: { field: string; with: string }) =>
      `${p.field} changes the voters, but ${p.with} runs a protocol that has none. Turn that entry off, or use the mode cp.`,
    'wallets-only': (p: { field: string; with: string }) =>
      `${p.field} is a mode that agrees on blocks, and those hold only wallets. Remove the other kinds of data from ${p.with}, or choose another mode.`,
    'nobody-keeps': (p: { field: string; with: string }) =>
      `${p.field} is "outside", and clients ask each of ${p.with}: no host is left to be a replica.`,
  },
  other: (p: { field: string }) => `${p.field} is not valid.`,
  /** Warnings about valid but probably unintended settings. `perhaps` is a suggestion and may be empty. */
  doubts: {
    'too-fast': (p: { a: string; b: string; km: string; least: string; perhaps: string }) =>
      `${p.a}–${p.b}, ${p.km}, takes at least ${p.least} one way in fibre${isIt(p)}`,
    'no-time': (p: { given: string; least: string; perhaps: string }) =>
      `No answer can arrive within ${p.given}: a round trip takes at least ${p.least}${isIt(p)}`,
    'no-leader': (p: { given: string; least: string; perhaps: string }) =>
      `No leader can be elected within ${p.given}: a round trip to a majority takes at least ${p.least}${isIt(p)}`,
    exchanged: (p: { a: string; b: string; km: string }) =>
      `${p.a} would lie ${p.km} from ${p.b}; are its lat and lon exchanged?`,
    'too-short': (p: { given: string; perhaps: string }) =>
      `The whole run lasts ${p.given}${isIt(p)}`,
    'in-vain': (p: { given: string; perhaps: string }) =>
      `Every cable is repaired at ${p.given}, before the first request${isIt(p)}`,
    'too-soon': (p: { given: string; perhaps: string }) =>
      `This happens ${p.given} after the start${isIt(p)}`,
    'heals-early': (p: { fibre: string; given: string }) =>
      `${p.fibre} is repaired here, but cut only later, at ${p.given}.`,
    'unused-text': (p: { name: string }) =>
      `Nothing uses the text “${p.name}”, so it is never shown. Is the key mistyped?`,
    'needs-setting': (p: { name: string; setting: string }) =>
      `“${p.name}” has no effect: it needs ${p.setting}.`,
    overridden: (p: { name: string; setting: string }) =>
      `“${p.name}” has no effect together with ${p.setting}.`,
    'unused-host': (p: { name: string }) =>
      `No service lists the host “${p.name}”, so nothing runs on it.`,
    'starts-late': (p: { given: string }) =>
      `These requests start at ${p.given}, when the scenario’s duration is over.`,
    'money-text': (p: { name: string }) =>
      `The text “${p.name}” has no effect: this key holds money, which is always worded in rupees. Give the key another kind, such as counter, or ledger with the unit count.`,
    'unknown-name': (p: { name: string }) =>
      `“${p.name}” stands for nothing in this sentence, and is shown as it is written.`,
    twice: (p: { name: string }) =>
      `“${p.name}” stands here twice, with two values; the last one counts.`,
  },
  /** Notice after opening a file with warnings: the first warning, and how many others there are. */
  doubted: (p: { first: string; others: string; editor: string }) =>
    p.others === '0'
      ? `${p.first} “${p.editor}” marks the field.`
      : `${p.first} “${p.editor}” marks it, and ${p.others} more like it.`,
  /** The notice about skipped requests. `who` and `at` describe the first of them. */
  skipped: (p: { n: number; who: string; at: string }) =>
    `${p.n === 1 ? '1 request was skipped:' : `${p.n} requests were skipped. The first:`} ${p.who}, at ${p.at}. A client waits for one answer at a time, so send requests later, or from other clients.`,
  /** Why an intervention did nothing or went wrong. `kind` is spelled as in a file. */
  interventions: {
    'already-so': (p: { kind: string; at: string }) =>
      `“${p.kind}” at ${p.at} has no effect: what it asks for is already the case.`,
    'nothing-to-undo': (p: { kind: string; at: string }) =>
      `“${p.kind}” at ${p.at} has no effect: the fault that it would end is not there at that moment.`,
    'no-replica': (p: { kind: string; at: string; hosts: string }) =>
      `“${p.kind}” at ${p.at} has no effect: no service runs on ${p.hosts}.`,
    'not-running': (p: { kind: string; at: string; hosts: string }) =>
      `“${p.kind}” at ${p.at} has no effect: nothing is running on ${p.hosts} at that moment.`,
    'not-raft': (p: { kind: string; at: string }) =>
      `“${p.kind}” at ${p.at} has no effect: only Raft (CP) can change its voters or its leader, and the service does not run Raft at that moment.`,
    'no-leader': (p: { kind: string; at: string }) =>
      `“${p.kind}” at ${p.at} has no effect: there is no leader to hand over at that moment.`,
    'no-message': (p: { kind: string; at: string }) =>
      `“${p.kind}” at ${p.at} has no effect: no such message is in flight.`,
    aborted: (p: { kind: string; at: string; hosts: string }) =>
      `“${p.kind}” at ${p.at} was aborted: ${p.hosts} did not answer and catch up within an election timeout.`,
    unfinished: (p: { kind: string; at: string }) =>
      `“${p.kind}” at ${p.at} has not taken effect: it needs a leader with a quorum, and new voters that have caught up.`,
    'quorum-lost': (p: { kind: string; at: string; hosts: string }) =>
      `“${p.kind}” at ${p.at} stopped the service: ${p.hosts} went down or out of reach before the change was complete, and the new voters have no quorum. The former voters are healthy, but Raft cannot safely go back to them. Bring ${p.hosts} back, or force a takeover.`,
  },
  moreWarnings: (p: { n: string }) => `Other such warnings: ${p.n}.`,
  revisions,
  'not-a-link': 'It does not look like a link of ours.',
  'unknown-version': 'It was made by a newer version of this page.',
  damaged: 'It arrived damaged or cut short.',
};

export type ProblemMessages = typeof en;
