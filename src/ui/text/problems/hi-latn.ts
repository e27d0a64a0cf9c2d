import { formatSimTime, rupees } from '../format.ts';
import type { ProblemMessages } from './en.ts';

const isIt = ({ suggestedValue }: { readonly suggestedValue: string }): string =>
  suggestedValue === '' ? '.' : `; kya ${suggestedValue} likhna tha?`;

export const hiLatn: ProblemMessages = {
  protocol: {
    syntax: (p) => `Syntax galat hai: ${p.detail}.`,
    'no-handler': (p) => `Code mein ${p.detail} naam ka function chahiye.`,
    unavailable: (p) =>
      `Replica mein ${p.detail} nahi hota. Saade functions likhiye, aur node.now, node.setTimer, node.send aur node.disk se kaam lijiye.`,
    'shared-variable': (p) =>
      `Shared variable (${p.detail}): replicas ke beech sirf messages ja sakte hain. Jo badalta hai usko node.state mein rakhiye, baaki const mein.`,
    exception: (p) => `Code mein error aaya: ${p.detail}.`,
    'bad-argument': (p) => `${p.operation} ko galat argument mila: ${p.detail}.`,
    expected: {
      replica: (p) =>
        `Replica ka number dijiye, 0 se ${p.limit} tak, jaise node.others mein se koi ek.`,
      index: '0 ya usse bada poora number dijiye. List ki entries 0 se gini jaati hain.',
      length: (p) => `Jitni entries rakhni hain woh ginti dijiye, 0 se ${p.limit} tak.`,
      delay: (p) =>
        `0 se ${p.limit} tak milliseconds dijiye, chhota time pehle: node.setTimer('election', 150, 300).`,
      timerName:
        "Timer ka naam hota hai, callback nahi. node.setTimer('retry', 100) likhiye, aur kaam onTimer(node, name) mein kijiye.",
      key: 'request.key dijiye, ya node.keys() mein se koi ek.',
      sameKey:
        'Version usi wallet ka hona chahiye jiski request hai. node.get(request.key) se shuru kijiye.',
      time: 'Koi number dijiye, jaise node.now, ya isko chhod dijiye.',
      message: "Koi message dijiye, jaise { type: 'hello' }.",
      request: 'onRequest ko jo request mili thi, wahi poori aur bina badle dijiye.',
      version: 'Poora version dijiye, jaisa node.get ya node.apply ne lautaya tha.',
    },
    inField: (p) => `${p.fieldPath} ko na store kar sakte hain, na bhej sakte hain.`,
    warnings: {
      reset: (p) =>
        `${p.detail} har event par naya banta hai, isliye har badlaav bhool jaata hai. Jo badalta hai usko node.state mein rakhiye.`,
      'no-sender':
        'Doosra parameter bhejne wale ka number hai, message nahi. onMessage(node, from, message) likhiye.',
      'own-version':
        'Code version ki value khud likh raha hai. Checker nahi jaan sakta ki usmein kaun si requests shaamil hain, isliye sahi amount bhi galat maana jaata hai. Version node.apply(request, version) se banaiye.',
      'second-reply':
        'Is replica ne ek request ka jawab do baar diya. Client wahi jawab leta hai jo pehle pahunchta hai.',
    },
    'bad-declaration': (p) =>
      `raftState sirf padh sakta hai. Usko role (follower, candidate ya leader), term, commitIndex aur aisa Raft log lautana hai jiski har entry mein term ho. Yahan yeh mila: ${p.detail}.`,
    'empty-declaration':
      'Clients ko jawab toh mile, par raftState mein ya toh leader kabhi nahi dikha, ya commit hui entry. Inke bina Raft ki safety properties check nahi ho sakti. Replica ka abhi ka role, Raft log aur commitIndex lautaiye.',
    'no-declaration':
      'Yeh course Raft ki safety properties jaanchta hai, isliye starter code ki tarah “export function raftState(node)” hona zaroori hai.',
    'not-applied': 'Write ke jawab mein wahi version dijiye jo node.apply ne uske liye banaya.',
    'wrong-replica': (p) =>
      `Yeh request replica ${p.detail} ko mili thi, isliye jawab wahi de sakta hai. Result usko message mein bhejiye.`,
    'not-json': (p) =>
      `State aur messages JSON hone chahiye, aur JSON mein ${p.detail} nahi hota. Saade objects, arrays, strings aur numbers rakhiye.`,
    'endless-loop': (p) =>
      `Endless loop: ek event mein ${p.limit} se zyada steps lage. Intezaar karna ho toh return kijiye, aur timer ya message aane par aage badhiye.`,
    recursion: 'Recursion bahut gehra ho gaya: stack overflow hua.',
    memory: (p) => `Memory khatam ho gayi: sandbox mein ${p.limit} MB hain.`,
    'too-much-work': (p) =>
      `Bahut zyada kaam: ek replica ne simulation ke 100 ms mein ${p.limit} se zyada steps chalaye. Kahin har timer ya message par lamba loop toh nahi chal raha?`,
    'message-storm': (p) =>
      `Message storm: ek replica ne ek second mein ${p.limit} messages aur timers, ya ${p.megabytes} MB, ki limit paar kar di. Kahin har message se aur messages toh nahi ban rahe?`,
    'too-many-timers': (p) => `Ek replica par ${p.limit} se zyada timers chal rahe hain.`,
    'too-large': (p) => `${p.detail} bahut bada hai: ismein ${p.limit} se zyada characters hain.`,
    atLine: (p) => `Line ${p.line} par: ${p.text}`,
  },
  link: (p) => `Yeh link nahi khul sakta. ${p.reason} Aapka run waisa hi hai.`,
  file: (p) => `Yeh file nahi khul sakti. ${p.reason} Aapka run waisa hi hai.`,
  systemOmitted: (p) =>
    `Scenario apne system ke bina khula hai: demos, table aur text nahi hain. ${p.reason}`,
  systemPartsOmitted: (p) =>
    `System ke yeh hisse chhod diye gaye: ${p.parts}. Pehli gadbad: ${p.reason}`,
  whole: 'poori file',
  line: (p) => `line ${p.line}`,
  column: (p) => `line ${p.line}, column ${p.column}`,
  'not-json': 'Text JSON nahi hai.',
  flaws: {
    empty: 'File khaali hai.',
    beginning: (p) => `Scenario { se shuru hota hai, “${p.foundText}” se nahi.`,
    'cut-off':
      'Sab kuch band hone se pehle hi text khatam ho jaata hai: file adhoori hai, ya koi } ya ] chhoot gaya. Poori file dobara copy kijiye.',
    more: (p) => `Scenario “${p.foundText}” se pehle khatam ho jaata hai; aage ka text hataiye.`,
    comma: (p) => `“${p.foundText}” se pehle comma chhoot gaya.`,
    colon: (p) => `“${p.foundText}” se pehle colon (:) chhoot gaya.`,
    closing: (p) => `Is ${p.foundText} se pehle ${p.foundText === '}' ? ']' : '}'} chhoot gaya.`,
    nothing: (p) => `“${p.foundText}” se pehle koi value ya field chhoot gaya.`,
    'curly-quotes': 'Curly quotes (“ ”) ki jagah seedhe quotes (") likhiye.',
    'single-quotes': 'Single quotes ki jagah double quotes (") likhiye.',
    'doubled-quotes':
      'Quotes do-do baar hain, jaise spreadsheet mein hote hain. Har "" ki jagah " likhiye, aur poori line ke bahar ke quotes hataiye.',
    'inner-quotes': (p) =>
      `Text “${p.foundText}” se pehle khatam ho jaata hai. Text ke andar quote ko \\" likhiye.`,
    'open-quotes': 'Is text ka aakhri quote usi line mein nahi hai.',
    'open-comment': 'Yeh comment khatam nahi hota; iske baad */ likhiye.',
    'bare-name': (p) => `${p.foundText} ko quotes mein likhiye: "${p.foundText}".`,
    'bare-unit': 'Unit wala time quotes mein likhiye, jaise "15 ms".',
    number: (p) =>
      `“${p.foundText}” yahan number nahi hai. 0.05 ya 15000 jaisa likhiye: point ke saath, beech mein comma ya space nahi, aage 0 ya + nahi.`,
    word: (p) =>
      `“${p.foundText}” koi value nahi hai. Number, quotes mein text, true ya false likhiye.`,
    escape: '\\ se yahan special character shuru hota hai. Sirf \\ ke liye \\\\ likhiye.',
  },
  'too-busy': (p) =>
    `${p.fieldPath}: isse har second ${p.limit} se zyada messages banenge, itna hum nahi chalate.`,
  'too-large': (p) => `${p.fieldPath} bahut bada hai; zyada se zyada ${p.limitText}.`,
  most: {
    characters: (p) => `${p.limit} characters`,
    items: (p) => `${p.limit} entries`,
    levels: (p) => `${p.limit} brackets, ek ke andar ek`,
    operations: (p) => `ek run mein ${p.limit} reads aur writes`,
    setups: (p) => `variant, strategy, mode aur settings ke ${p.limit} alag combinations`,
    here: (p) => p.limit,
  },
  unfit: (p) =>
    `${p.fieldPath} mein chahiye: ${p.expected}${p.received && `; ${p.received} nahi`}.`,
  expected: {
    atLeast: (p) => `kam se kam ${p.value}`,
    atMost: (p) => `zyada se zyada ${p.value}`,
    oneOf: (p) => `inmein se ek: ${p.allowedValues}`,
    codes: {
      id: 'letters, digits, khaali jagah, - aur _, zyada se zyada 40, pehla letter ya digit',
      word: 'a se z tak ke letters, digits, - aur _, zyada se zyada 40, pehla letter ya digit',
      key: 'a se z tak ke letters, digits, -, _ aur :, zyada se zyada 64, pehla letter ya digit',
      title: 'ek line ka text, zyada se zyada 60 characters',
      unreserved: 'constructor, prototype ya __proto__ ke alawa koi naam',
      line: 'ek line ka text, bina control characters ke',
      operand: 'ek number, ya aisi reading jiska naam ok, declined, failed ya unknown na ho',
      whole: 'whole number',
      µs: 'poore microseconds',
      time: 'us, ms, s, min ya h mein time, jaise "15 ms", ya microseconds ka number, jaise 15000',
      patience:
        'time, jaise "15 ms", kabhi nahi ke liye 0, ya read latency ka percentile, jaise "99p"',
      share: '0 se 1 tak, zyada se zyada chhe decimals',
      level: 'level, jaise ONE, QUORUM ya ALL, ya replicas ki ginti',
      'set-path': 'fibres.ID.loss, fibres.ID.extra, hosts.ID.disk ya waitingRoom.rate',
      number: 'number',
      string: 'text',
      boolean: 'true ya false',
      Array: 'list',
      Object: 'fields ka group',
    },
  },
  'too-few': (p) => `${p.fieldPath}: kam se kam ek chahiye.`,
  'unknown-field': (p) => `${p.fieldPath} field ko hum nahi jaante.`,
  missing: (p) => `${p.fieldPath} nahi mila.`,
  duplicate: (p) => `${p.fieldPath}: “${p.id}” do baar aaya hai.`,
  whats: {
    calls: 'call',
    applied: 'call',
    notApplied: 'call',
    duplicated: 'call',
    'service-host': 'is service ka host',
    'timeline-entry': 'timeline ki entry',
  },
  'unknown-reference': (p) => `${p.fieldPath}: ${p.entityKind} “${p.id}” yahan nahi hai.`,
  choices: (p) => `Inmein se chuniye: ${p.allowedValues}.`,
  noChoices: 'Is scenario mein ek bhi nahi hai.',
  unreachable: (p) => `${p.fieldPath}: “${p.id}” ko baaki se koi cable nahi jodti.`,
  endless: (p) =>
    `${p.fieldPath} wapas stage “${p.id}” par le jaata hai, isliye payment shayad kabhi khatam na ho. Call retry karni ho toh backoff likhiye.`,
  'not-served': (p) =>
    `${p.fieldPath}: service “${p.service}” mein “${p.key}” naam ki aisi koi key nahi hai jis par ${p.operation} chale.`,
  'bad-layout': (p) =>
    `${p.fieldPath}: "${p.received}" koi layout nahi hai. Kul ginti dijiye, ya ${p.places} mein har jagah ki: ek jagah 0 se ${p.mostInPlace}, kul 1 se ${p.mostInAll}.`,
  'fixed-layout': (p) =>
    `${p.fieldPath}: layout sirf in scenarios mein badalta hai: ${p.scenarios}. Baaki mein unke hosts badaliye.`,
  'too-many-copies': (p) =>
    `${p.fieldPath}: quorum ke liye ${p.quorumSize} replicas chahiye, par hain sirf ${p.replicaCount}.`,
  contradicts: (p) => `${p.fieldPath} aur ${p.otherField} saath mein nahi ho sakte.`,
  contradictions: {
    above: (p) => `${p.fieldPath} ki value ${p.otherField} se zyada hai.`,
    below: (p) => `${p.fieldPath} ki value ${p.otherField} se kam hai.`,
    same: (p) => `${p.fieldPath} aur ${p.otherField} ek hi hain; do alag chahiye.`,
    differ: (p) => `${p.fieldPath} aur ${p.otherField} ek hi hone chahiye.`,
    lengths: (p) => `${p.fieldPath} aur ${p.otherField} mein entries barabar honi chahiye.`,
    together: (p) =>
      `${p.fieldPath} aur ${p.otherField} saath aate hain: dono likhiye, ya koi nahi.`,
    either: (p) => `${p.fieldPath} aur ${p.otherField} mein se ek hi likhiye.`,
    'serial-mixed': (p) =>
      `${p.fieldPath} Paxos maangta hai, isliye ${p.otherField} ka level bhi wahi hona chahiye: dono SERIAL, ya dono LOCAL_SERIAL. Read Paxos se tabhi ja sakta hai jab writes bhi usi Paxos se jayein.`,
    'serial-sloppy': (p) =>
      `${p.fieldPath} Paxos maangta hai, isliye ${p.otherField} "strict" hona chahiye: do sloppy quorums hamesha overlap nahi karte.`,
    'serial-merging': (p) =>
      `${p.fieldPath} Paxos maangta hai, jo writes ko ek order mein rakhta hai, par ${p.otherField} mein CRDT hai, jo unko merge karta hai. CRDT ko alag service dijiye.`,
    'serial-age': (p) =>
      `${p.fieldPath} Paxos maangta hai, jiske reads staleness nahi batate: ${p.otherField} hata dijiye.`,
    'serial-switch': (p) =>
      `${p.fieldPath} run ke beech mein Paxos (${p.otherField}) par switch karta hai, jab replicas pehle se alag ho sakte hain. SERIAL aur LOCAL_SERIAL shuru se hi on hone chahiye.`,
    'serial-policy': (p) =>
      `${p.fieldPath} run ke beech mein Paxos shuru ya band kar dega (${p.otherField}). SERIAL aur LOCAL_SERIAL poore run ke liye hote hain, isliye policy inko na laga sakti hai, na hata sakti hai.`,
    'no-levels': (p) =>
      `${p.fieldPath} consistency level set karta hai, par ${p.otherField} Raft chalata hai, jismein levels nahi hote: har write ko majority chahiye. Yeh entry off kijiye, ya tunable mode lijiye.`,
    'not-local': (p) =>
      `${p.fieldPath} sirf local reads par lagta hai. ${p.otherField} ko "local" kijiye, ya yeh setting hata dijiye.`,
    'no-voters': (p) =>
      `${p.fieldPath} voters badalta hai, par ${p.otherField} ke protocol mein voters hote hi nahi. Yeh entry off kijiye, ya cp mode lijiye.`,
    'wallets-only': (p) =>
      `${p.fieldPath} mein jo mode hai, usmein sirf wallets rehte hain. ${p.otherField} se baaki tarah ka data hataiye, ya doosra mode chuniye.`,
    'nobody-keeps': (p) =>
      `${p.fieldPath} mein "outside" hai, aur clients ${p.otherField} mein har machine se poochte hain: replica banne ke liye koi machine nahi bachti.`,
  },
  other: (p) => `${p.fieldPath} sahi nahi hai.`,
  doubts: {
    'too-fast': (p) =>
      `${p.fromPlace}–${p.toPlace}, ${p.distance}: fibre mein ek taraf kam se kam ${p.minLatency} lagte hain${isIt(p)}`,
    'no-time': (p) =>
      `${p.configuredTime} mein jawab nahi aa sakta: round trip mein kam se kam ${p.minLatency} lagte hain${isIt(p)}`,
    'no-leader': (p) =>
      `${p.configuredTime} mein leader nahi chuna ja sakta: majority tak round trip mein kam se kam ${p.minLatency} lagte hain${isIt(p)}`,
    exchanged: (p) =>
      `${p.fromPlace} se ${p.toPlace} ki doori ${p.distance} banti hai; kya uske lat aur lon aapas mein badal gaye hain?`,
    'too-short': (p) => `Poora run ${p.configuredTime} ka hai${isIt(p)}`,
    'in-vain': (p) =>
      `${p.configuredTime} par har cable repair ho jaati hai, pehli request se bhi pehle${isIt(p)}`,
    'too-soon': (p) => `Yeh shuru hone ke ${p.configuredTime} baad hai${isIt(p)}`,
    'heals-early': (p) =>
      `${p.fibre} yahan repair hoti hai, par katti baad mein hai, ${p.configuredTime} par.`,
    'unused-text': (p) =>
      `Text “${p.offendingName}” kahin kaam nahi aata, isliye kabhi nahi dikhega. Kya key galat likhi hai?`,
    'needs-setting': (p) =>
      `“${p.offendingName}” ka koi asar nahi hota: iske liye ${p.relatedSetting} chahiye.`,
    overridden: (p) => `${p.relatedSetting} ke saath “${p.offendingName}” ka koi asar nahi hota.`,
    'unused-host': (p) =>
      `Host “${p.offendingName}” kisi service mein nahi hai, isliye us par kuch nahi chalta.`,
    'starts-late': (p) =>
      `Yeh requests ${p.configuredTime} par shuru hoti hain, jab scenario ka duration khatam ho chuka hota hai.`,
    'money-text': (p) =>
      `Text “${p.offendingName}” ka koi asar nahi hota: is key mein paise hain, jo hamesha ₹ mein dikhte hain. Key ka kind badaliye, jaise counter, ya unit count ke saath ledger.`,
    'unknown-name': (p) =>
      `Is sentence mein “${p.offendingName}” ki jagah kuch nahi bharta; yeh jaisa likha hai waisa hi dikhega.`,
    twice: (p) =>
      `“${p.offendingName}” yahan do baar hai, alag-alag value ke saath; aakhri wali maani gayi.`,
    'no-regions': (p) =>
      `Bina “region” wali sites ek hi data centre gini jaati hain, isliye ${p.offendingName} un sab ke replicas saath ginta hai. Har site ko “region” dijiye.`,
  },
  doubted: (p) =>
    p.otherWarningCount === '0'
      ? `${p.firstWarning} “${p.editorLabel}” mein yeh field dikhega.`
      : `${p.firstWarning} “${p.editorLabel}” mein yeh dikhega; aise aur fields: ${p.otherWarningCount}.`,
  newWallet: (p) => `Naya run shuru hua hai, wallet mein ${rupees(p.balance)} hain.`,
  otherWallet: (p) =>
    `Run ${rupees(p.balance)} se dobara chala hai, isliye kisi payment ka nateeja badal sakta hai.`,
  putAside: 'Aapka pichhla run “Mera kaam” mein hai.',
  tooManyInterventions: (p) =>
    `Yeh nahi hua: ek run mein zyada se zyada ${p.interventions} faults aur requests aate hain. Kuch undo kijiye, ya phir se shuru kijiye.`,
  outOfLimits: (p) => `Yeh nahi hua. ${p.reason}`,
  cutShort: (p) =>
    `Yeh run sirf limit tak khula hai: ${p.interventions} faults aur requests, ya ${p.minutes} minute.`,
  address: (p) =>
    `Address mein “${p.name}” likha hai, par yahan aisa kuch nahi hai. Dekh lijiye ki address poora copy hua hai.`,
  skipped: (p) =>
    `${p.requestCount === 1 ? '1 request nahi bheji gayi:' : `${p.requestCount} requests nahi bheji gayi. Pehli:`} ${p.clientName} ki, ${p.time} par. Client ek baar mein ek hi jawab ka wait karta hai, isliye requests baad mein bhejiye, ya doosre clients se.`,
  interventions: {
    'already-so': (p) =>
      `${p.time} par “${p.interventionKind}” ka koi asar nahi hota: jo yeh maangta hai, woh pehle se hi hai.`,
    'nothing-to-undo': (p) =>
      `${p.time} par “${p.interventionKind}” ka koi asar nahi hota: jis fault ko yeh hatata, woh us time hai hi nahi.`,
    'no-replica': (p) =>
      `${p.time} par “${p.interventionKind}” ka koi asar nahi hota: ${p.hosts} par koi service nahi chalti.`,
    'not-running': (p) =>
      `${p.time} par “${p.interventionKind}” ka koi asar nahi hota: us time ${p.hosts} par kuch nahi chal raha.`,
    'not-raft': (p) =>
      `${p.time} par “${p.interventionKind}” ka koi asar nahi hota: voters ya leader sirf Raft (CP) mein badalte hain, aur us time yeh service Raft nahi chala rahi.`,
    'no-leader': (p) =>
      `${p.time} par “${p.interventionKind}” ka koi asar nahi hota: us time koi leader hi nahi hai jo kaam saunpe.`,
    'no-message': (p) =>
      `${p.time} par “${p.interventionKind}” ka koi asar nahi hota: aisa koi message raaste mein nahi hai.`,
    aborted: (p) =>
      `${p.time} par “${p.interventionKind}” beech mein chhod diya gaya: ${p.hosts} election timeout ke andar jawab dekar leader ke Raft log tak nahi pahuncha.`,
    unfinished: (p) =>
      `${p.time} par “${p.interventionKind}” ab tak laagu nahi hua: iske liye quorum wala leader chahiye, aur naye voters ke paas poora Raft log.`,
    'quorum-lost': (p) =>
      `${p.time} par “${p.interventionKind}” se service ruk gayi: change poora hone se pehle ${p.hosts} se sampark toot gaya, aur naye voters ka quorum nahi banta. Purane voters theek hain, par un par lautna Raft mein safe nahi hai. ${p.hosts} ko phir se jodiye, ya takeover kijiye.`,
  },
  moreWarnings: (p) => `Aisi aur warnings: ${p.warningCount}.`,
  olderEngine:
    'Yeh run banne ke baad engine badal gaya hai, isliye iske numbers alag aa sakte hain.',
  newerEngine: {
    made: 'Yeh run naye engine se bana tha.',
    same: 'Yahan bhi bilkul waisa hi chala.',
    replayed: (p) =>
      `Yahan dobara chalane par: ${p.violationAt === null ? 'koi violation nahi' : `pehla violation ${formatSimTime(p.violationAt)} par`}` +
      (p.violationAt === null && p.originalViolationAt === null
        ? ', pehle bhi nahi tha.'
        : ` (pehle ${p.originalViolationAt === null ? 'koi nahi' : `${formatSimTime(p.originalViolationAt)} par`} tha).`),
  },
  'not-a-link': 'Yeh hamara link nahi lagta.',
  'unknown-version': 'Yeh is page ke naye version se bana hai.',
  damaged: 'Yeh kharab ya adhoora pahuncha hai.',
};
