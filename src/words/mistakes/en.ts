/**
 * English: protocols broken on purpose. Each mistake has a name and one sentence: what the programmer did,
 * and what it breaks. The panel, the striped frame and the command line say the same.
 */
import { count, rupees } from '../format.ts';

export const en = {
  title: 'Broken on purpose',
  lead: 'Mistakes that good teams have made. Switch one on, and the same run is played again with it.',
  striped: 'The frame of the page stays striped until it is put right, and the link carries it.',
  protocol: (p: { name: string; rules: string }) => `${p.name}, behind ${p.rules}`,
  sound: 'No mistake',
  soundMeans: 'As its authors wrote it.',
  /** The mistakes of the protocol that is not in use: choosing one changes the rule. */
  otherRule: (p: { rule: string }) => `Choosing one also chooses the rule “${p.rule}”.`,
  /** In the striped frame. */
  frame: 'Mistakes switched on',
  on: (p: { bugs: readonly string[] }) => `Broken on purpose: ${p.bugs.join(' · ')}`,
  putRight: 'Put it right',
  isRight: 'The protocol is right again.',
  /** Random runs, made until one shows what the mistake breaks. */
  hunt: {
    show: 'Show it to me',
    means: 'It takes the right trouble to see it: random runs are made here until one breaks.',
    tried: (p: { n: number }) =>
      p.n === 0 ? 'Making random runs …' : `${count(p.n)} random runs made, none broke yet …`,
    broken: (p: { n: number }) =>
      `Random run ${count(p.n)} broke. Leaving out the trouble it does without …`,
    stop: 'Stop',
    failed: {
      none: 'So many random runs, and none broke. Try once more.',
      broke: 'No further runs can be made here. Reload the page, then try again.',
    },
    coming: (p: { n: number; what: string }) =>
      `Random run ${count(p.n)} broke this promise: “${p.what}”. It happens in a moment.`,
    now: (p: { what: string }) => `Broken just now: “${p.what}”.`,
    evidence: {
      secondLeader: (p: { place: string; n: number }) =>
        `${p.place} leads term ${p.n}, which another copy has led already.`,
      lacksCommitted: (p: { place: string; n: number }) =>
        `${p.place} leads, and does not have entry ${p.n} of the log as it was confirmed.`,
      takenTwice: (p: { place: string; key: string; shown: number; had: number }) =>
        `At ${p.place} “${p.key}” holds ${rupees(p.shown)}; with every payment taken once it would be ${rupees(p.had)}.`,
    },
  },
  /** What the swarm holds every run against: each as a clause, named as `--list-promises` names it. */
  promises: {
    'election-safety': 'at most one leader in a term',
    'leader-append-only': 'a leader never changes what its log has',
    'log-matching': 'logs that share an entry are the same up to it',
    'leader-completeness': 'a leader has every entry that was committed before it',
    'state-machine-safety': 'no two copies apply different entries at one index',
    linearizable: 'every answer fits one order of all operations',
    'exactly-once': 'a payment that was retried is paid once',
    'elects-and-commits': 'once all is repaired, everybody is answered in time',
    'no-rupee-made-or-gone': 'money is paid or returned, never made and never gone',
    'no-payment-left-open': 'once all is repaired, every payment comes to an end',
    'paid-once-or-not-at-all':
      'each payment is taken once and given once, or not at all, as its phone says',
    'no-pending-left': 'once all is repaired and asked, no phone says Pending',
    'members-change': 'once all is repaired, those decide who were named last',
    'quorum-reads-are-fresh':
      'with R + W > N, and clocks that agree, nobody reads behind an acknowledged write',
    'reads-never-go-back':
      'where a majority is read and repaired before the answer, nobody is told something older than was told before',
    'changes-replace-what-they-saw':
      'nobody reads a version again that a confirmed change replaced',
    'refused-had-no-effect': 'what was refused never shows up',
    'changes-happen-once': 'a change that is asked for again happens once',
    'own-writes-stay': 'who keeps to one copy sees his own writes, and never goes back',
    'no-older-than-told': 'where copies say how old their answers are, none is older than it says',
    'same-knowledge-same-answer': 'copies that have heard of the same changes show the same',
    'nothing-lost': 'once all is repaired, no copy lacks a confirmed change of data that merges',
    'copies-agree': 'once all is repaired, the copies agree',
    'hints-drain': 'once all is repaired, no note for an absent copy is left',
    'answers-again': 'once all is repaired, everybody is answered in time',
  },
  list: {
    // Raft.
    'commit-old-term-by-counting': {
      name: 'Final too soon',
      text: 'A new leader counts the copies of an older leader’s entry and calls it final; a later leader may still erase it, and a confirmed payment is gone.',
    },
    'vote-not-persisted': {
      name: 'The forgotten vote',
      text: 'A copy does not write its vote down; after a crash it votes again, and two leaders rule at the same time.',
    },
    'log-not-persisted-before-reply': {
      name: 'Yes, but not saved yet',
      text: 'A copy says yes before the entry is on its disk; if it crashes just then, a confirmed payment is forgotten.',
    },
    'leader-counts-before-sync': {
      name: 'The leader counts itself too soon',
      text: 'A leader counts its own copy of an entry while its disk still writes it; if it crashes just then, too few have a confirmed payment, and it is forgotten.',
    },
    'read-without-read-index': {
      name: 'Still the leader, surely',
      text: 'A leader answers without asking whether it still leads; cut off from the others, it goes on telling an old balance.',
    },
    'read-index-before-noop': {
      name: 'New leader, old answer',
      text: 'A new leader answers before it knows how far the last one had come, and tells an old balance.',
    },
    'no-dedupe': {
      name: 'Charged twice',
      text: 'A payment that is sent again because its answer was lost is not recognised, and the money leaves twice.',
    },
    'truncate-always': {
      name: 'The late message that erases',
      text: 'Every message from the leader cuts off the rest of the log; one that arrives late erases what was already promised.',
    },
    'majority-of-reachable': {
      name: 'A majority of whoever is there',
      text: 'A leader counts a majority of the copies it can reach, not of all; cut off, it goes on saying yes to payments that nobody else will remember.',
    },
    'snapshot-without-sessions': {
      name: 'The snapshot that forgot',
      text: 'A copy puts a snapshot in place of its long log, but not which payments it has answered; one that is sent again is charged twice.',
    },
    'lease-with-drifting-clock': {
      name: 'The clock that lies',
      text: 'A leader trusts its clock instead of asking the others; its clock runs slow, another leads already, and it still tells the old balance.',
    },
    'membership-before-own-term-commit': {
      name: 'Changing the guard too soon',
      text: 'A new leader changes who decides before it knows what the last one had begun; two groups may then decide, each by itself, and a confirmed payment is gone.',
    },
    'direct-switch': {
      name: 'From three to five at a stroke',
      text: 'Five copies are to decide in place of three, all at once; for a moment both groups have a majority of their own, and a confirmed payment is gone.',
    },
    // Payments between banks.
    'gives-back-on-silence': {
      name: 'Refunded too soon',
      text: 'The other bank is silent, so the payer gets the money back at once; but only its answer was lost, and now both have it.',
    },
    'forgets-ids': {
      name: 'The bank that asks no number',
      text: 'A bank does not remember which payments it has made; asked again for the same one, it makes it twice.',
    },
    'forgets-undos': {
      name: 'Cancelled before it came',
      text: 'A cancellation overtakes the payment it is about, finds nothing and is forgotten; then the payment arrives, and the money is taken after all.',
    },
    'successor-asks-nobody': {
      name: 'The handover without notes',
      text: 'A new leader does not ask the banks again for what the last one had begun; those payments stay Pending for ever.',
    },
    // Dynamo.
    'hints-count-towards-quorum': {
      name: 'A note taken for a copy',
      text: 'A note kept for an absent copy is counted as if that copy had the payment; whoever asks it next is told the old balance.',
    },
    'ack-before-apply': {
      name: 'Yes, but not written yet',
      text: 'A copy says yes before the payment is on its disk; if it crashes just then, it comes back without it and tells the old balance.',
    },
    'hint-dropped-before-ack': {
      name: 'The note thrown away',
      text: 'A note for an absent copy is thrown away as soon as it is sent; if it gets lost on the way, that copy never hears of the payment.',
    },
    'lww-keeps-older': {
      name: 'The older one wins',
      text: 'Of two versions a copy keeps the older one; a payment is confirmed, and the next check does not know of it.',
    },
    'quorum-of-reachable': {
      name: 'Enough of whoever is there',
      text: 'How many must agree is counted from the copies in reach, not from all; when the network is cut, both sides say yes and neither knows of the other.',
    },
    'read-repair-writes-new-stamp': {
      name: 'An old balance, freshly dated',
      text: 'Whoever repairs a copy dates the version anew; an old balance then looks newer than the payment that came after it, and wins.',
    },
    'repair-writes-older': {
      name: 'Repaired the wrong way round',
      text: 'Where two copies differ, the repair takes the older one for right and writes it over the newer; a confirmed payment is undone.',
    },
    'stamp-of-send-time': {
      name: 'Dated too early',
      text: 'A payment is dated by when it was asked for, not by when it is written; it may look older than the very balance it was taken from, and loses to it.',
    },
    'tombstone-dropped': {
      name: 'Removed, and back again',
      text: 'No date is kept of what was removed; a copy that missed the removal brings the old balance back.',
    },
    'merkle-skips-range': {
      name: 'The ones nobody compares',
      text: 'When copies compare what they hold, some wallets are skipped every time; what a copy has missed of those, it never learns.',
    },
    'retry-without-dedupe': {
      name: 'Asked twice, done twice',
      text: 'A payment that is sent again because no answer came is carried out again, although the first one had arrived.',
    },
    'hint-for-wrong-copy': {
      name: 'The note at the wrong door',
      text: 'A note kept for an absent copy is handed to another one; the copy that was away never hears of the payment.',
    },
    'coordinator-counts-twice': {
      name: 'One voice, counted twice',
      text: 'A copy that writes a payment down itself counts itself twice; the payment is confirmed before enough others have it.',
    },
    'first-answer-wins': {
      name: 'Whoever answers first',
      text: 'A check asks several copies, but tells the first answer, not the newest; a confirmed payment is missing from it.',
    },
    'time-out-called-refusal': {
      name: 'Told no, done anyway',
      text: 'When too few copies answer in time, the phone is told that the payment failed; some copies have it, and later it shows up.',
    },
    'repair-not-awaited': {
      name: 'Told before it was mended',
      text: 'A check finds that copies differ, and tells the newest balance before the others have it; the next check may ask only those, and is told the old one again.',
    },
    'debts-not-counted': {
      name: 'Heard from, so up to date',
      text: 'A copy takes what it knows for fresh as long as it hears the others, whatever they still owe it; an answer is older than it says.',
    },
    'adds-when-merging': {
      name: 'Sums put together',
      text: 'Two copies join their counts by adding them up; what both had heard of counts twice, and the likes grow by themselves.',
    },
    'tags-by-clock': {
      name: 'The same tag twice',
      text: 'What is put on a list gets the second as its tag; two things of one second share it, and a copy that knows the first takes the other for removed.',
    },
    'replays-positions': {
      name: 'The tenth letter',
      text: 'A letter is put where it stood in another city’s text, by number; words are torn apart, and the copies end with different pages.',
    },
  },
};

/** What every language must provide: a missing mistake does not compile. */
export type MistakeMessages = typeof en;
