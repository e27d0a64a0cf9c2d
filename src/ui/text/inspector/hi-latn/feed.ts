import { count, simTimeToMillis, plural } from '../../format.ts';
import type { EventLogMessages } from '../en/feed.ts';
import { lostWriteCauseText } from '../lost-cause/hi-latn.ts';
import { valueNounsFor, MONEY_NOUNS } from '../../datatypes/hi-latn.ts';
import type { ValueSubject } from '../../datatypes/record.ts';
import type { ValueNounsHi } from '../../datatypes/hi.ts';

const eventLogMessages = (nouns: ValueNounsHi): EventLogMessages => ({
  lostCause: lostWriteCauseText,
  means:
    'Sabse naya upar, screen wale pal tak. Us pal par jaane ke liye line dabaiye. Dekhne se kuch nahi badalta.',
  onScreen: 'Screen par',
  backTo: (p) => `${simTimeToMillis(p.time)} par wapas`,
  newer: (p) => `${count(p.eventCount)} naye events dikhaiye`,
  none: 'Abhi kuch nahi hua.',
  noneOf: 'Is tarah ka ab tak kuch nahi.',
  letGo: (p) => `Purane events hata diye gaye; sabse naye ${count(p.retainedCount)} rakhe hain.`,
  times: (p) => `${count(p.repeatCount)} baar`,
  until: (p) => `${simTimeToMillis(p.endTime)} tak`,
  place: 'Jagah',
  everywhere: 'Sab jagah',
  show: 'Kya dikhana hai',
  kinds: {
    votes: 'Elections',
    copies: 'Replication',
    answers: 'Jawab',
    repairs: 'Repair',
    faults: 'Faults',
    verdicts: 'Faisle',
  },
  whose: {
    pay: (p) =>
      `${p.clientName} ka ${nouns === MONEY_NOUNS ? `${nouns.formatAmount(p.amount)} ka payment` : nouns.changeName('pay', p.amount)}`,
    check: (p) => `${p.clientName} ka read`,
    add: (p) =>
      `${p.clientName} ka ${nouns === MONEY_NOUNS ? `${nouns.formatAmount(p.amount)} ka deposit` : nouns.changeName('add', p.amount)}`,
    write: (p) =>
      nouns === MONEY_NOUNS
        ? `${p.clientName} ki ${nouns.formatAmount(p.amount)} ki entry`
        : `${p.clientName} ka ${nouns.changeName('write', p.amount)}`,
    crowd: 'background clients ki requests',
    noOp: 'apne term ki no-op entry',
    brought: 'ek replica ki pichhle mode wali value',
    initial: `shuruaati ${nouns.valueNoun}`,
    unnamed: 'ek request',
  },
  events: {
    'became-pre-candidate': (p) =>
      `${p.places} ko leader se koi khabar nahi mili, isliye PreVote shuru hua.`,
    'became-candidate': (p) => `${p.place} candidate bankar votes maangta hai (term ${p.term}).`,
    promoted: (p) => `${p.place} ko bina vote ke leader banaya gaya (term ${p.term}).`,
    'became-leader': (p) =>
      `${p.place} ${p.totalReplicas} mein se ${plural(p.votes, 'vote')} paakar leader bana (term ${p.term}).`,
    'stepped-down': {
      'higher-term': (p) => `${p.place} ab leader nahi: naya term shuru ho gaya.`,
      'lost-majority': (p) => `${p.place} ab leader nahi: majority se contact toot gaya.`,
      transfer: (p) => `${p.place} ab leader nahi: usne leadership saunp di.`,
      takeover: (p) => `${p.place} takeover ki wajah se ab leader nahi raha.`,
      removed: (p) => `${p.place} ab leader nahi: woh voting member nahi raha.`,
    },
    'lost-leader': (p) =>
      `Election timeout: ${p.places} ko leader, ${p.peerName}, se koi khabar nahi mili.`,
    'granted-vote': (p) =>
      `${p.places} ${p.peerName} ko vote ${p.isPlural ? 'dete hain' : 'deta hai'} (term ${p.term}).`,
    'refused-vote': {
      'old-term': (p) =>
        `${p.places} ${p.peerName} ko vote nahi ${p.isPlural ? 'dete' : 'deta'}: woh term beet chuka.`,
      'already-voted': (p) =>
        `${p.places} ${p.peerName} ko vote nahi ${p.isPlural ? 'dete' : 'deta'}: is term ka vote pehle hi diya ja chuka hai.`,
      'log-behind': (p) =>
        `${p.places} ${p.peerName} ko vote nahi ${p.isPlural ? 'dete' : 'deta'}: candidate ka Raft log peeche hai.`,
      'hears-leader': (p) =>
        `${p.places} ${p.peerName} ko vote nahi ${p.isPlural ? 'dete' : 'deta'}: leader se khabar mil rahi hai.`,
    },
    appended: (p) => `${p.place} log entry ${p.logIndex} jodta hai: ${p.operationName}.`,
    transfer: {
      began: (p) => `${p.place} leadership ${p.peerName} ko transfer karna shuru karta hai.`,
      aborted: (p) => `${p.place} ${p.peerName} ko leadership dene ki koshish chhod deta hai.`,
    },
    'took-over': (p) =>
      `Takeover: ${p.place} log entry ${p.logIndex} tak sab kuch committed maan leta hai. Ab voters hain: ${p.peerNames}.`,
    rejoined: (p) =>
      `${p.place} ko takeover ka pata chalta hai, aur woh ${p.peerName} ka snapshot le leta hai (log entry ${p.logIndex}). Jo writes usmein nahi hain, unka rollback ho jaata hai.`,
    'changed-members': (p) =>
      p.joint
        ? `${p.place} joint consensus se membership badalna shuru karta hai. Naye members: ${p.peerNames} (log entry ${p.logIndex}).`
        : `${p.place} nayi membership likhta hai: ${p.peerNames} (log entry ${p.logIndex}).`,
    committed: (p) =>
      `Log entry ${p.logIndex} majority ke paas hai, isliye ${p.place} usko commit karta hai.`,
    'refused-entries': {
      'old-term': (p) => `${p.place} aise leader ki entries nahi leta jiska term beet chuka.`,
      gap: (p) =>
        `${p.place} ke paas ${p.logIndex} tak ki log entries poori nahi hain, isliye woh unko maangta hai.`,
      conflict: (p) =>
        `${p.place} batata hai ki uski log entry ${p.logIndex} leader ki entry se alag hai.`,
    },
    truncated: (p) =>
      p.firstIndex === p.lastIndex
        ? `${p.place} apni log entry ${p.firstIndex} hata deta hai: leader ki entry alag hai.`
        : `${p.place} apni log entries ${p.firstIndex} se ${p.lastIndex} hata deta hai: leader ki entries alag hain.`,
    compacted: (p) =>
      `${p.place} ${p.logIndex} se pehle ki entries ki jagah ek snapshot rakhta hai.`,
    'sent-snapshot': (p) =>
      `${p.peerName} ko jo entries chahiye, woh ${p.place} ke paas ab nahi: woh entry ${p.logIndex} tak ka snapshot bhejta hai.`,
    'installed-snapshot': (p) =>
      `${p.place} entry ${p.logIndex} tak sab kuch leader ke snapshot se le leta hai.`,
    'read-index': (p) =>
      `ReadIndex: ${p.place} jawab dene se pehle pakka karta hai ki woh ab bhi leader hai: ${p.operationName} (entry ${p.logIndex} tak).`,
    'leased-read': (p) =>
      `Lease read: ${p.place} bina pooche jawab deta hai, kyunki abhi koi aur leader chuna nahi ja sakta: ${p.operationName} (log entry ${p.logIndex} tak).`,
    'follower-read': (p) =>
      `Follower read: ${p.place} khud jawab deta hai: ${p.operationName}. Leader ne log entry ${p.logIndex} tak confirm kiya hai.`,
    'local-read': (p) =>
      `Local read: ${p.place} kisi se pooche bina, log entry ${p.logIndex} se jawab deta hai: ${p.operationName}. Jawab stale ho sakta hai.`,
    forwarded: (p) => `${p.place} apne leader, ${p.peerName}, ko bhejta hai: ${p.operationName}.`,
    gathering: (p) =>
      `${p.place} ko leader ka pata nahi, isliye sabse poochta hai: ${p.totalReplicas} mein se ${p.reachableCount} replicas tak pahunch hai, majority ke liye ${p.quorumSize} chahiye.`,
    refused: {
      noLeader: (p) => `${p.place} ne mana kiya: ${p.operationName}. Koi leader nahi mila.`,
      other: (p) => `${p.place} ne mana kiya: ${p.operationName}.`,
    },
    'duplicate-answered': (p) =>
      `${p.place} yeh pehle hi apply kar chuka hai, isliye retry ko wahi jawab deta hai: ${p.operationName}.`,
    calls: {
      unnamed: 'request',
      asks: (p) =>
        `${p.place} ${p.calleeName} ko “${p.action}” ki call bhejta hai: ${p.operationName}.`,
      again: (p) =>
        `${p.place} usi idempotency key ke saath ${p.calleeName} ko “${p.action}” ki call phir bhejta hai: ${p.operationName}.`,
      cannot: (p) =>
        `${p.calleeName} abhi ${p.place} ko haan ya na nahi keh sakta: ${p.operationName}.`,
      yes: (p) => `${p.place} ko ${p.calleeName} se haan mili: ${p.operationName}.`,
      no: (p) => `${p.place} ko ${p.calleeName} se na mili: ${p.operationName}.`,
      silent: (p) =>
        `${p.place} ko ${p.calleeName} se jawab nahi mila, isliye nateeja pata nahi: ${p.operationName}.`,
      breaker: {
        open: (p) =>
          `Circuit breaker open: ${p.place} ${p.calleeName} wali har request mana karta hai.`,
        'half-open': (p) =>
          `Circuit breaker half-open: ${p.place} ek request se ${p.calleeName} ko try karta hai.`,
        closed: (p) =>
          `Circuit breaker closed: ${p.calleeName} ne jawab diya, ${p.place} phir sab requests leta hai.`,
      },
    },
    coordinated: {
      read: (p) =>
        `Coordinator ${p.place} ${p.peerNames} se unka version maangta hai: ${p.operationName}.`,
      readAlone: (p) =>
        `Coordinator ${p.place} sirf apna local version padhta hai: ${p.operationName}.`,
      write: (p) =>
        `Coordinator ${p.place} ${p.peerNames} ko write bhejta hai: ${p.operationName}.`,
      writeAlone: (p) =>
        `Coordinator ${p.place} write sirf apne paas rakhta hai, kyunki koi aur replica chalu nahi dikhta: ${p.operationName}.`,
    },
    unavailable: (p) =>
      `Quorum nahi hai: ${p.place} ko ${p.quorumSize} chalu replicas chahiye, par ginti ${p.reachableCount} hai. Mana kiya: ${p.operationName}.`,
    acknowledged: {
      others: (p) => `${p.place} ka quorum poora hua (${p.peerNames}): ${p.operationName}.`,
      alone: (p) => `${p.place} ko kisi aur replica ki zaroorat nahi: ${p.operationName}.`,
    },
    'timed-out': (p) =>
      `${p.place} par quorum ke intezaar mein timeout hua (mile jawab: ${p.replyCount}): ${p.operationName}.`,
    'hint-stored': (p) => `${p.place} ${p.peerNames} ke liye hint rakhta hai: ${p.operationName}.`,
    'hint-handed-off': (p) =>
      `Hinted handoff: ${p.place} ${p.peerName} ko ${plural(p.hintCount, 'hint')} saunpta hai.`,
    'no-hint': (p) =>
      `${p.place} ${p.peerNames} ke liye hint nahi rakhta, kyunki hint window beet chuki hai: ${p.operationName}.`,
    'read-repaired': (p) =>
      `Read repair: ${p.place} ko stale version mila, isliye ${p.peerNames} ko naya version bhejta hai: ${p.operationName}.`,
    superseded: (p) =>
      `${p.places} par last write wins. Rakha: ${p.winningVersion}. Hataya: ${p.discardedVersion}.`,
    'anti-entropy-round': (p) =>
      `Anti-entropy: ${p.places} doosre replicas se Merkle tree ${p.isPlural ? 'milate hain' : 'milata hai'}.`,
    'anti-entropy-found-difference': (p) =>
      `Anti-entropy: ${p.place} aur ${p.peerName} ki ${plural(p.differingKeyCount, 'key')} mein fark hai. Dono ek doosre ko apne versions bhejte hain.`,
    suspected: (p) =>
      `${p.place} ko ${p.peerNames} se heartbeat nahi mila, isliye unko band maan liya.`,
    'alive-again': (p) => `${p.place} ko ${p.peerNames} se phir khabar mili.`,
    cut: (p) => `Cable kati: ${p.cables}.`,
    policy: {
      changed: (p) =>
        p.observedCondition === ''
          ? `Policy: ${p.place} ${p.action}.`
          : `Policy: ${p.place} ne dekha ki ${p.observedCondition}. Ab woh ${p.action}.`,
      load: (p) => `har second ${count(p.requestsPerSecond)} requests aa rahi hain`,
      late: (p) => `${p.percent}% jawab late hain`,
      silent: (p) => `${p.peerNames} se koi message nahi aa raha`,
      noneSilent: 'koi replica chup nahi hai',
      level: (p) => `${p.level} par chalta hai`,
      refuses: 'apne clients ko mana karta hai',
      members: (p) => `${p.peerNames} ko voters banane ko kehta hai`,
      takesOver: 'takeover karta hai',
      returns: 'service ki apni settings par lautta hai',
    },
    healed: (p) => `Cable repair hui: ${p.cables}.`,
    switched: (p) => `Mode badalkar ${p.mode} hua.`,
    died: {
      cut: (p) => `${p.messageName}: kati cable par gum (${p.cables}).`,
      loss: (p) => `${p.messageName}: raaste mein gum.`,
      resent: (p) => `${p.messageName}: raaste mein gum, dobara bhejna hoga.`,
      down: (p) => `${p.messageName}: ${p.receiver} band mila.`,
      overload: (p) => `${p.messageName}: ${p.receiver} ne mana kiya, kyunki queue bhari thi.`,
      block: (p) => `${p.messageName}: ek-tarfa partition mein gum.`,
      switch: (p) => `${p.messageName}: pahunchne mein der hui, mode badal chuka tha.`,
    },
    touched: {
      drop: (p) => `${p.messageName}: intervention se drop kiya gaya.`,
      double: (p) => `${p.messageName}: intervention se do baar bheja gaya.`,
      hold: (p) => `${p.messageName}: intervention se roka gaya.`,
      release: (p) => `${p.messageName}: rok hati.`,
    },
    messages: {
      request: (p) => `Request, ${p.operationName}`,
      copy: (p) => `Replication, ${p.operationName}`,
      vote: (p) => `Probe, ${p.operationName}`,
      answer: (p) => `Jawab, ${p.operationName}`,
      beat: (p) => `Heartbeat, ${p.operationName}`,
      repair: (p) => `Repair, ${p.operationName}`,
    },
    background: {
      request: 'Ek request',
      copy: 'Replication ka message',
      vote: 'Vote ki request',
      answer: 'Ek jawab',
      beat: 'Ek heartbeat',
      repair: 'Repair ka message',
    },
    crashed: (p) =>
      p.lostWriteCount === 0
        ? `${p.place} crash hua. Memory mit gayi, disk bachi hai.`
        : `${p.place} fsync se pehle crash hua. Jo naye records disk tak nahi pahunche: ${count(p.lostWriteCount)}.`,
    restarted: (p) => `${p.place} restart hua; data disk se recover hua.`,
    invoked: {
      check: (p) =>
        `${p.clientName} ka read, ${p.place} par: ${nouns === MONEY_NOUNS ? 'balance kitna' : 'abhi kya'} hai?`,
      write: (p) => `${p.clientName} ki request, ${p.place} par: ${p.request}.`,
      crowdPays: (p) => `Clients ki requests, ${p.place} par: ${nouns.changeSingular}.`,
      crowdChecks: (p) =>
        `Clients ka read, ${p.place} par: ${nouns === MONEY_NOUNS ? 'balance kitna' : 'abhi kya'} hai?`,
    },
    answered: {
      namedClient: (p) => `${p.clientName} ko bataya gaya: ${p.reply}.`,
      nothing: (p) => `${p.clientName} ki request timeout hui: kaam hua ya nahi, pata nahi.`,
      crowd: (p) => `${p.place} ke clients ko bataya gaya: ${p.reply}.`,
      crowdNothing: (p) => `${p.place} ke clients ki requests timeout hui.`,
    },
    'write-lost': (p) =>
      `Lost write: ${p.clientName} ka ${nouns === MONEY_NOUNS ? `${nouns.formatAmount(p.amount)} ka payment` : nouns.changeName('pay', p.amount)} confirm hua tha, par ab kisi replica ke paas nahi hai. ${p.cause}`,
    reunited: 'Saare replicas converge ho gaye.',
  },
});

/**
 * Returns the event log's messages, worded for the kind of value that the run stores, such as
 * money.
 */
export const forValueKind = (subject: ValueSubject): EventLogMessages =>
  eventLogMessages(valueNounsFor(subject));
