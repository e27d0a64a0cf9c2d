import { count, fineMoment, plural } from '../../format.ts';
import type { FeedWords } from '../en/feed.ts';
import { lostCause } from '../lost-cause/hi-latn.ts';
import { valueNouns, money } from '../../datatypes/hi-latn.ts';
import type { ValueKind } from '../../datatypes/record.ts';
import type { ValueNounsHi } from '../../datatypes/hi.ts';

const written = (nouns: ValueNounsHi): FeedWords => ({
  lostCause,
  means:
    'Sabse naya upar, screen wale pal tak. Us pal par jaane ke liye line dabaiye. Dekhne se kuch nahi badalta.',
  onScreen: 'Screen par',
  backTo: (p) => `${fineMoment(p.at)} par wapas`,
  newer: (p) => `${count(p.n)} naye events dikhaiye`,
  none: 'Abhi kuch nahi hua.',
  noneOf: 'Is tarah ka ab tak kuch nahi.',
  letGo: (p) => `Purane events hata diye gaye; sabse naye ${count(p.retainedCount)} rakhe hain.`,
  times: (p) => `${count(p.n)} baar`,
  until: (p) => `${fineMoment(p.to)} tak`,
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
      `${p.name} ka ${nouns === money ? `${nouns.formatAmount(p.amount)} ka payment` : nouns.changeName('pay', p.amount)}`,
    check: (p) => `${p.name} ka read`,
    add: (p) =>
      `${p.name} ka ${nouns === money ? `${nouns.formatAmount(p.amount)} ka deposit` : nouns.changeName('add', p.amount)}`,
    write: (p) =>
      nouns === money
        ? `${p.name} ki ${nouns.formatAmount(p.amount)} ki entry`
        : `${p.name} ka ${nouns.changeName('write', p.amount)}`,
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
    'became-leader': (p) =>
      `${p.place} ${p.total} mein se ${plural(p.votes, 'vote')} paakar leader bana (term ${p.term}).`,
    'stepped-down': {
      'higher-term': (p) => `${p.place} ab leader nahi: naya term shuru ho gaya.`,
      'lost-majority': (p) => `${p.place} ab leader nahi: majority se contact toot gaya.`,
      transfer: (p) => `${p.place} ab leader nahi: usne leadership saunp di.`,
      takeover: (p) => `${p.place} takeover ki wajah se ab leader nahi raha.`,
      removed: (p) => `${p.place} ab leader nahi: woh voting member nahi raha.`,
    },
    'lost-leader': (p) =>
      `Election timeout: ${p.places} ko leader, ${p.other}, se koi khabar nahi mili.`,
    'granted-vote': (p) =>
      `${p.places} ${p.other} ko vote ${p.many ? 'dete hain' : 'deta hai'} (term ${p.term}).`,
    'refused-vote': {
      'old-term': (p) =>
        `${p.places} ${p.other} ko vote nahi ${p.many ? 'dete' : 'deta'}: woh term beet chuka.`,
      'already-voted': (p) =>
        `${p.places} ${p.other} ko vote nahi ${p.many ? 'dete' : 'deta'}: is term ka vote pehle hi diya ja chuka hai.`,
      'log-behind': (p) =>
        `${p.places} ${p.other} ko vote nahi ${p.many ? 'dete' : 'deta'}: candidate ka Raft log peeche hai.`,
      'hears-leader': (p) =>
        `${p.places} ${p.other} ko vote nahi ${p.many ? 'dete' : 'deta'}: leader se khabar mil rahi hai.`,
    },
    appended: (p) => `${p.place} log entry ${p.index} jodta hai: ${p.what}.`,
    transfer: {
      began: (p) => `${p.place} leadership ${p.other} ko transfer karna shuru karta hai.`,
      aborted: (p) => `${p.place} ${p.other} ko leadership dene ki koshish chhod deta hai.`,
    },
    'took-over': (p) =>
      `Takeover: ${p.place} log entry ${p.index} tak sab kuch committed maan leta hai. Ab voters hain: ${p.others}.`,
    rejoined: (p) =>
      `${p.place} ko takeover ka pata chalta hai, aur woh ${p.other} ka snapshot le leta hai (log entry ${p.index}). Jo writes usmein nahi hain, unka rollback ho jaata hai.`,
    'changed-members': (p) =>
      p.joint
        ? `${p.place} joint consensus se membership badalna shuru karta hai. Naye members: ${p.others} (log entry ${p.index}).`
        : `${p.place} nayi membership likhta hai: ${p.others} (log entry ${p.index}).`,
    committed: (p) =>
      `Log entry ${p.index} majority ke paas hai, isliye ${p.place} usko commit karta hai.`,
    'refused-entries': {
      'old-term': (p) => `${p.place} aise leader ki entries nahi leta jiska term beet chuka.`,
      gap: (p) =>
        `${p.place} ke paas ${p.index} tak ki log entries poori nahi hain, isliye woh unko maangta hai.`,
      conflict: (p) =>
        `${p.place} batata hai ki uski log entry ${p.index} leader ki entry se alag hai.`,
    },
    truncated: (p) =>
      p.from === p.to
        ? `${p.place} apni log entry ${p.from} hata deta hai: leader ki entry alag hai.`
        : `${p.place} apni log entries ${p.from} se ${p.to} hata deta hai: leader ki entries alag hain.`,
    compacted: (p) => `${p.place} ${p.index} se pehle ki entries ki jagah ek snapshot rakhta hai.`,
    'sent-snapshot': (p) =>
      `${p.other} ko jo entries chahiye, woh ${p.place} ke paas ab nahi: woh entry ${p.index} tak ka snapshot bhejta hai.`,
    'installed-snapshot': (p) =>
      `${p.place} entry ${p.index} tak sab kuch leader ke snapshot se le leta hai.`,
    'read-index': (p) =>
      `ReadIndex: ${p.place} jawab dene se pehle pakka karta hai ki woh ab bhi leader hai: ${p.what} (entry ${p.index} tak).`,
    'leased-read': (p) =>
      `Lease read: ${p.place} bina pooche jawab deta hai, kyunki abhi koi aur leader chuna nahi ja sakta: ${p.what} (log entry ${p.index} tak).`,
    'follower-read': (p) =>
      `Follower read: ${p.place} khud jawab deta hai: ${p.what}. Leader ne log entry ${p.index} tak confirm kiya hai.`,
    'local-read': (p) =>
      `Local read: ${p.place} kisi se pooche bina, log entry ${p.index} se jawab deta hai: ${p.what}. Jawab stale ho sakta hai.`,
    forwarded: (p) => `${p.place} apne leader, ${p.other}, ko bhejta hai: ${p.what}.`,
    gathering: (p) =>
      `${p.place} ko leader ka pata nahi, isliye sabse poochta hai: ${p.total} mein se ${p.have} replicas tak pahunch hai, majority ke liye ${p.need} chahiye.`,
    refused: {
      noLeader: (p) => `${p.place} ne mana kiya: ${p.what}. Koi leader nahi mila.`,
      other: (p) => `${p.place} ne mana kiya: ${p.what}.`,
    },
    'duplicate-answered': (p) =>
      `${p.place} yeh pehle hi apply kar chuka hai, isliye retry ko wahi jawab deta hai: ${p.what}.`,
    calls: {
      acts: {
        take: 'paise kaatiye',
        give: 'paise jama kijiye',
        'hold-to-take': 'prepare: paise hold kijiye',
        'hold-to-give': 'prepare: taiyaar rahiye',
        settle: 'commit kijiye',
        undo: 'rollback kijiye',
        other: 'apna hissa kijiye',
      },
      asks: (p) => `${p.place} ${p.other} se kehta hai, “${p.action}”: ${p.what}.`,
      again: (p) =>
        `${p.place} usi idempotency key ke saath ${p.other} se phir kehta hai, “${p.action}”: ${p.what}.`,
      yes: (p) => `${p.place} ko ${p.other} se haan mili: ${p.what}.`,
      no: (p) => `${p.place} ko ${p.other} se na mili: ${p.what}.`,
      silent: (p) =>
        `${p.place} ko ${p.other} se jawab nahi mila, isliye nateeja pata nahi: ${p.what}.`,
      breaker: {
        open: (p) => `Circuit breaker open: ${p.place} ${p.other} wali har request mana karta hai.`,
        'half-open': (p) =>
          `Circuit breaker half-open: ${p.place} ek request se ${p.other} ko try karta hai.`,
        closed: (p) =>
          `Circuit breaker closed: ${p.other} ne jawab diya, ${p.place} phir sab requests leta hai.`,
      },
    },
    coordinated: {
      read: (p) => `Coordinator ${p.place} ${p.others} se unka version maangta hai: ${p.what}.`,
      readAlone: (p) => `Coordinator ${p.place} sirf apna local version padhta hai: ${p.what}.`,
      write: (p) => `Coordinator ${p.place} ${p.others} ko write bhejta hai: ${p.what}.`,
      writeAlone: (p) =>
        `Coordinator ${p.place} write sirf apne paas rakhta hai, kyunki koi aur replica chalu nahi dikhta: ${p.what}.`,
    },
    unavailable: (p) =>
      `Quorum nahi hai: ${p.place} ko ${p.need} chalu replicas chahiye, par ginti ${p.have} hai. Mana kiya: ${p.what}.`,
    acknowledged: {
      others: (p) => `${p.place} ka quorum poora hua (${p.others}): ${p.what}.`,
      alone: (p) => `${p.place} ko kisi aur replica ki zaroorat nahi: ${p.what}.`,
    },
    'timed-out': (p) =>
      `${p.place} par quorum ke intezaar mein timeout hua (mile jawab: ${p.answered}): ${p.what}.`,
    'hint-stored': (p) => `${p.place} ${p.others} ke liye hint rakhta hai: ${p.what}.`,
    'hint-handed-off': (p) =>
      `Hinted handoff: ${p.place} ${p.other} ko ${plural(p.notes, 'hint')} saunpta hai.`,
    'no-hint': (p) =>
      `${p.place} ${p.others} ke liye hint nahi rakhta, kyunki hint window beet chuki hai: ${p.what}.`,
    'read-repaired': (p) =>
      `Read repair: ${p.place} ko stale version mila, isliye ${p.others} ko naya version bhejta hai: ${p.what}.`,
    superseded: (p) => `${p.places} par last write wins. Rakha: ${p.winner}. Hataya: ${p.loser}.`,
    'anti-entropy-round': (p) =>
      `Anti-entropy: ${p.places} doosre replicas se Merkle tree ${p.many ? 'milate hain' : 'milata hai'}.`,
    'anti-entropy-found-difference': (p) =>
      `Anti-entropy: ${p.place} aur ${p.other} ki ${plural(p.records, 'key')} mein fark hai. Dono ek doosre ko apne versions bhejte hain.`,
    suspected: (p) =>
      `${p.place} ko ${p.others} se heartbeat nahi mila, isliye unko band maan liya.`,
    'alive-again': (p) => `${p.place} ko ${p.others} se phir khabar mili.`,
    cut: (p) => `Cable kati: ${p.cables}.`,
    policy: {
      changed: (p) =>
        p.seen === ''
          ? `Policy: ${p.place} ${p.action}.`
          : `Policy: ${p.place} ne dekha ki ${p.seen}. Ab woh ${p.action}.`,
      load: (p) => `har second ${count(p.n)} requests aa rahi hain`,
      late: (p) => `${p.percent}% jawab late hain`,
      silent: (p) => `${p.others} se koi message nahi aa raha`,
      noneSilent: 'koi replica chup nahi hai',
      level: (p) => `${p.level} par chalta hai`,
      refuses: 'apne clients ko mana karta hai',
      members: (p) => `${p.others} ko voters banane ko kehta hai`,
      takesOver: 'takeover karta hai',
      returns: 'service ki apni settings par lautta hai',
    },
    healed: (p) => `Cable repair hui: ${p.cables}.`,
    switched: (p) => `Mode badalkar ${p.mode} hua.`,
    died: {
      cut: (p) => `${p.message}: kati cable par gum (${p.cables}).`,
      loss: (p) => `${p.message}: raaste mein gum.`,
      resent: (p) => `${p.message}: raaste mein gum, dobara bhejna hoga.`,
      down: (p) => `${p.message}: ${p.other} band mila.`,
      overload: (p) => `${p.message}: ${p.other} ne mana kiya, kyunki queue bhari thi.`,
      block: (p) => `${p.message}: ek-tarfa partition mein gum.`,
      switch: (p) => `${p.message}: pahunchne mein der hui, mode badal chuka tha.`,
    },
    touched: {
      drop: (p) => `${p.message}: intervention se drop kiya gaya.`,
      double: (p) => `${p.message}: intervention se do baar bheja gaya.`,
      hold: (p) => `${p.message}: intervention se roka gaya.`,
      release: (p) => `${p.message}: rok hati.`,
    },
    messages: {
      request: (p) => `Request, ${p.what}`,
      copy: (p) => `Replication, ${p.what}`,
      vote: (p) => `Probe, ${p.what}`,
      answer: (p) => `Jawab, ${p.what}`,
      beat: (p) => `Heartbeat, ${p.what}`,
      repair: (p) => `Repair, ${p.what}`,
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
      p.lost === 0
        ? `${p.place} crash hua. Memory mit gayi, disk bachi hai.`
        : `${p.place} fsync se pehle crash hua. Jo naye records disk tak nahi pahunche: ${count(p.lost)}.`,
    restarted: (p) => `${p.place} restart hua; data disk se recover hua.`,
    invoked: {
      pay: (p) =>
        `${p.name} ki request, ${p.place} par: ${nouns === money ? `${nouns.formatAmount(p.amount)} pay` : nouns.changeName('pay', p.amount)}.`,
      check: (p) =>
        `${p.name} ka read, ${p.place} par: ${nouns === money ? 'balance kitna' : 'abhi kya'} hai?`,
      add: (p) =>
        `${p.name} ki request, ${p.place} par: ${nouns === money ? `${nouns.formatAmount(p.amount)} deposit` : nouns.changeName('add', p.amount)}.`,
      write: (p) =>
        `${p.name} ki request, ${p.place} par: ${nouns === money ? `${nouns.formatAmount(p.amount)} write` : nouns.changeName('write', p.amount)}.`,
      crowdPays: (p) => `Clients ki requests, ${p.place} par: ${nouns.changeSingular}.`,
      crowdChecks: (p) =>
        `Clients ka read, ${p.place} par: ${nouns === money ? 'balance kitna' : 'abhi kya'} hai?`,
    },
    answered: {
      namedClient: (p) => `${p.name} ko bataya gaya: ${p.reply}.`,
      nothing: (p) => `${p.name} ki request timeout hui: kaam hua ya nahi, pata nahi.`,
      crowd: (p) => `${p.place} ke clients ko bataya gaya: ${p.reply}.`,
      crowdNothing: (p) => `${p.place} ke clients ki requests timeout hui.`,
    },
    'write-lost': (p) =>
      `Lost write: ${p.name} ka ${nouns === money ? `${nouns.formatAmount(p.amount)} ka payment` : nouns.changeName('pay', p.amount)} confirm hua tha, par ab kisi replica ke paas nahi hai. ${p.cause}`,
    reunited: 'Saare replicas converge ho gaye.',
  },
});

export const about = (name: ValueKind): FeedWords => written(valueNouns[name]);
