import { count, duration, fineMoment } from '../../../../../i18n/format.ts';
import type { SpaceTimeMessages } from './en.ts';
import { valueNouns } from '../../../../../i18n/datatypes/hi.ts';
import type { ValueKind } from '../../../../../i18n/datatypes/record.ts';
import type { ValueNounsHi } from '../../../../../i18n/datatypes/hi.ts';

const written = (nouns: ValueNounsHi): SpaceTimeMessages => ({
  means: 'समय दाईं ओर चलता है। हर तिरछी लाइन एक मैसेज है: दबाइए, दिखेगा क्यों भेजा गया।',
  label: 'Space-time diagram',
  farther: 'ज़्यादा समय दिखाइए',
  nearer: 'कम समय दिखाइए',
  follow: 'रन के साथ',
  wide: 'बड़ा',
  table: 'टेबल',
  show: 'क्या दिखाना है',
  kinds: {
    request: 'रिक्वेस्ट',
    copy: 'Replication',
    answer: 'जवाब',
    vote: 'वोट',
    repair: 'रिपेयर',
    beat: 'Heartbeat',
  },
  fold: 'बिना दोहराव',
  line: 'किसके मैसेज',
  everybody: 'सबके',
  whole: 'फिर सब दिखाइए',
  cut: 'partition',
  clash: (p) => `${p.a} और ${p.b}: दोनों एक साथ सही नहीं हो सकते।`,
  unheard: (p) => `${p.place} को पहले वाले का पता नहीं था।`,
  neverArrived: 'पहुँचा ही नहीं',
  neverSent: 'भेजा ही नहीं',
  faults: {
    blocked: 'एकतरफ़ा partition',
    held: 'रोका हुआ',
    storm: 'तूफ़ान',
    slow: 'धीमा या पैकेट लॉस',
    skew: 'clock skew',
  },
  down: 'बंद',
  paused: 'रुका हुआ',
  quiet: (p) => `${duration(p.duration)} छोड़े`,
  empty: 'ऐसा अब तक कुछ नहीं भेजा गया।',
  since: 'इसके बाद किसी ने कुछ नहीं किया: आख़िर में यही हुआ था।',
  reading: (p) => `रन फिर से चल रहा है, ${fineMoment(p.at)} तक पहुँचा`,
  failed: 'यह रन फिर से नहीं चल पाया। तस्वीर बंद करके दोबारा खोलिए।',
  leftOut: {
    hiddenClients: (p) => `जिन क्लाइंट की लाइन नहीं है, उनके छिपे मैसेज: ${count(p.n)}।`,
    hiddenKinds: (p) => `छिपे मैसेज, जिनका टाइप बंद है: ${count(p.n)}।`,
    repeats: (p) => `छिपे दोहराव: ${count(p.n)}।`,
    overLimit: (p) => `जिन मैसेज की जगह नहीं थी: ${count(p.n)}।`,
  },
  marks: (p) => `${count(p.n)} निशान। ऐरो बटन से एक से दूसरे पर जाइए।`,
  between: (p) => `${p.from} से ${p.to}`,
  headers: { when: 'कब', what: 'क्या' },
  more: (p) => `${count(p.n)} और दिखाइए`,
  go: 'इस पल पर जाइए',
  only: 'सिर्फ़ इससे जुड़ा हुआ',
  release: 'चुना हुआ हटाइए',
  why: 'क्यों भेजा गया',
  led: 'इससे क्या हुआ',
  ledNone: 'आगे कोई मैसेज नहीं।',
  legend:
    'मोटी लाइन: जिस कड़ी से यह हुआ। पूरी लाइन: इसका causal past। टूटी लाइन: जिन पर इसका असर हो सकता है।',
  term: 'happens-before',
  save: {
    title: 'दूसरे टूल के लिए',
    json: 'पूरा रन Perfetto के लिए सेव',
    log: 'यह तस्वीर ShiViz के लिए सेव',
    means:
      'Perfetto हर मैसेज को समय के हिसाब से दिखाता है, ShiViz vector clock के हिसाब से। दोनों ये फ़ाइलें सीधे पढ़ते हैं।',
    writing: 'फ़ाइल लिखी जा रही है …',
    failed: 'लिखा नहीं जा सका। एक बार और कोशिश कीजिए।',
  },
  began: {
    hand: (p) => `${fineMoment(p.at)}: किसी ने ${p.who} के फ़ोन पर बटन दबाया। यही है ${p.what}।`,
    workload: (p) => `${fineMoment(p.at)}: ${p.who} ने रिक्वेस्ट भेजी। यही है ${p.what}।`,
    again: (p) => `यह कोशिश ${p.n} है, पिछली को मना किया गया था।`,
    boot: (p) => `${p.place} चालू हुआ।`,
    unknown: 'एक टाइमर पूरा हुआ।',
    timers: {
      election: (p) => `Election timeout: ${p.place} को बहुत देर से leader की ख़बर नहीं मिली।`,
      heartbeat: (p) => `एक टाइमर पूरा हुआ: ${p.place} को heartbeat भेजना था।`,
      gather: (p) => `Timeout: ${p.place} leader को काफ़ी देर ढूँढ चुका था।`,
      call: (p) => `Timeout: ${p.place} दूसरी सर्विस के जवाब का काफ़ी इंतज़ार कर चुका था।`,
      request: (p) => `Timeout: ${p.place} पर एक रिक्वेस्ट leader का काफ़ी इंतज़ार कर चुकी थी।`,
      batch: (p) => `एक टाइमर पूरा हुआ: ${p.place} की घड़ी में अगले बैच का समय हो गया।`,
      policy: (p) => `एक टाइमर पूरा हुआ: ${p.place} ने अपनी policy जाँची।`,
      ship: (p) => `एक टाइमर पूरा हुआ: ${p.place} को learner को log भेजना था।`,
      'health-check': (p) => `एक टाइमर पूरा हुआ: ${p.place} को health check भेजना था।`,
      mine: (p) => `एक टाइमर पूरा हुआ: ${p.place} को block का proof of work मिल गया।`,
      announce: (p) => `एक टाइमर पूरा हुआ: ${p.place} को अपनी height बतानी थी।`,
      propose: (p) => `Timeout: ${p.place} proposal का काफ़ी इंतज़ार कर चुका था।`,
      prevote: (p) => `Timeout: ${p.place} पर prevote समय पर एक जैसे नहीं हुए।`,
      precommit: (p) => `Timeout: ${p.place} पर precommit समय पर एक जैसे नहीं हुए।`,
      gossip: (p) => `एक टाइमर पूरा हुआ: ${p.place} को अपने वोट आगे भेजने थे।`,
      tend: (p) => `एक टाइमर पूरा हुआ: ${p.place} अपने हिस्से में से उन replica को देता है जिनके पास कम है।`,
      hints: (p) => `एक टाइमर पूरा हुआ: ${p.place} रखे हुए hint के hinted handoff की कोशिश करता है।`,
      paxos: (p) => `एक टाइमर पूरा हुआ: ${p.place} बड़े ballot से हारा था, और उसका रैंडम इंतज़ार ख़त्म हुआ।`,
      'anti-entropy': (p) =>
        `एक टाइमर पूरा हुआ: दूसरे replica के साथ anti-entropy की बारी ${p.place} की थी।`,
      operation: (p) => `Timeout: coordinator ${p.place} जवाबों का काफ़ी इंतज़ार कर चुका था।`,
    },
    earlier: (p) => `फिर जो मैसेज अब रखे नहीं हैं: ${count(p.n)}।`,
  },
  delivery: {
    flying: (p) => `रास्ते में है, ${fineMoment(p.due)} पर पहुँचेगा।`,
    waiting: (p) => `${p.to} पहुँच गया, वहाँ इंतज़ार कर रहा है।`,
    delivered: (p) => `${fineMoment(p.at)} पर पहुँचा, ${duration(p.duration)} में।`,
    cut: (p) => `${fineMoment(p.at)} पर खो गया: ${p.cable} कटी हुई थी।`,
    loss: (p) => `${fineMoment(p.at)} पर रास्ते में खो गया।`,
    resent: (p) => `${fineMoment(p.at)} पर रास्ते में खो गया। जवाब न आने पर दोबारा भेजा जाएगा।`,
    down: (p) => `${fineMoment(p.at)} पर ${p.to} पहुँचा, जब वह बंद था।`,
    overload: (p) => `${p.to} ने ${fineMoment(p.at)} पर मना किया: queue भरी थी।`,
    block: (p) => `${fineMoment(p.at)} पर एकतरफ़ा partition में खो गया।`,
    switch: (p) => `देर से, ${fineMoment(p.at)} पर पहुँचा: mode बदल चुका था, इसलिए किसी ने नहीं पढ़ा।`,
  },
  shortDelivery: {
    flying: 'रास्ते में',
    waiting: 'इंतज़ार में',
    delivered: 'पहुँचा',
    cut: 'कटी केबल पर खोया',
    loss: 'खो गया',
    resent: 'खो गया, दोबारा भेजा',
    down: 'पाने वाला बंद था',
    overload: 'queue भरी थी',
    block: 'रोका गया',
    switch: 'देर से पहुँचा',
  },
  payloads: {
    request: (p) => `${p.to} को रिक्वेस्ट: ${p.what}।`,
    reply: (p) => `${p.from} का ${p.to} को जवाब: ${p.reply}।`,
    replyUnknown: (p) => `${p.from} ${p.to} को नहीं बता सकता कि हुआ या नहीं।`,
    forward: (p) => `${p.from} ${p.to} को leader मानता है और आगे भेजता है: ${p.what}।`,
    forwardReply: (p) => `${p.from} का ${p.to} को जवाब “${p.ok ? 'हाँ' : 'नहीं'}” है: ${p.what}।`,
    readIndex: (p) =>
      `ReadIndex: ${p.from} अब भी leader है। Log entry ${p.index} मिलते ही ${p.to} ख़ुद जवाब दे सकता है: ${p.what}।`,
    timeoutNow: (p) => `TimeoutNow: leader ${p.from} ${p.to} से कहता है कि तुरंत election शुरू करे।`,
    notLeader: (p) => `${p.from} ${p.to} को बताता है कि वह leader नहीं। उसने कुछ नहीं किया: ${p.what}।`,
    append: (p) =>
      `AppendEntries: leader ${p.from} (term ${p.term}) ${p.to} को log entry ${p.first === p.last ? p.last : `${p.first} से ${p.last}`} भेजता है: ${p.operationNames}।`,
    heartbeat: (p) =>
      `Heartbeat: ${p.from} ${p.to} को बताता है कि वह अब भी leader है (term ${p.term}) और commit index ${p.committed} है।`,
    snapshot: (p) =>
      `InstallSnapshot: ${p.to} को जो log entry चाहिए, वे ${p.from} के पास अब नहीं हैं, इसलिए वह entry ${p.index} तक का snapshot भेजता है।`,
    appended: (p) => `${p.from} ${p.to} को बताता है कि entry ${p.index} तक दोनों के log मेल खाते हैं।`,
    notAppended: (p) =>
      `${p.from} ${p.to} का AppendEntries नहीं लेता: entry ${p.index} पर उसका log मेल नहीं खाता।`,
    vote: (p) => `RequestVote: candidate ${p.from} (term ${p.term}) ${p.to} से वोट माँगता है।`,
    voted: (p) => `${p.from} ${p.to} को वोट ${p.granted ? 'देता है' : 'नहीं देता'} (term ${p.term})।`,
    preVote: (p) =>
      `PreVote: ${p.from} को leader की ख़बर नहीं है, इसलिए ${p.to} से पूछता है कि वोट मिलेगा या नहीं।`,
    preVoted: (p) => `${p.from} ${p.to} को PreVote ${p.granted ? 'देता है' : 'नहीं देता'}।`,
    healthCheck: (p) => `${p.from} ${p.to} को बताता है कि वह चालू है: यह policy का health check है।`,
    canYouHear: (p) =>
      `${p.from} को leader का पता नहीं, इसलिए probe करता है कि ${p.to} तक पहुँच है या नहीं।`,
    hearYou: (p) => `${p.from} ${p.to} के probe का जवाब देता है।`,
    alive: (p) => `Heartbeat: ${p.from} ${p.to} को बताता है कि वह चालू है।`,
    passOn: (p) => `${p.from} इस key का replica नहीं है, इसलिए ${p.to} को आगे भेजता है: ${p.what}।`,
    readRequest: (p) => `${p.from} ${p.to} से उसका वर्ज़न माँगता है: ${p.what}।`,
    readReply: (p) =>
      p.value === null
        ? `${p.from} ${p.to} को बताता है कि उसके पास कुछ नहीं।`
        : `${p.from} ${p.to} को बताता है कि उसके पास ${nouns.formatAmount(p.value)} है: ${p.version}।`,
    copy: (p) =>
      `${p.from} ${p.to} को write replicate करता है, ${nouns.formatAmount(p.value ?? 0)}: ${p.version}।`,
    hint: (p) =>
      `${p.owner} जवाब नहीं देता, इसलिए ${p.from} उसके लिए ${p.to} के पास hint छोड़ता है, ${nouns.formatAmount(p.value ?? 0)}: ${p.version}।`,
    copied: (p) => `${p.from} ${p.to} को ack भेजता है कि write रख लिया: ${p.what}।`,
    repair: (p) =>
      `Read repair: ${p.from} ने देखा कि ${p.to} stale है, इसलिए उसे नई वैल्यू भेजता है, ${nouns.formatAmount(p.value ?? 0)}: ${p.version}।`,
    repaired: (p) => `${p.from} ${p.to} को read repair का ack भेजता है।`,
    handoff: (p) =>
      `Hinted handoff: ${p.from} ${p.to} को उसके लिए रखे hint सौंपता है: ${p.operationNames}।`,
    handedOff: (p) => `${p.from} को hint मिल गए, अब ${p.to} उन्हें हटा सकता है: ${p.operationNames}।`,
    compare: (p) => `Anti-entropy: ${p.from} ${p.to} से Merkle tree मिलाता है।`,
    exchange: (p) =>
      `Anti-entropy: ${p.from} और ${p.to} का डेटा अलग है, इसलिए ${p.from} अपने वर्ज़न भेजता है: ${p.operationNames}।`,
    entries: { 'no-op': 'अपने term की no-op entry', configuration: 'members की लिस्ट' },
    nothing: 'कुछ नहीं',
  },
});

export const about = (name: ValueKind): SpaceTimeMessages => written(valueNouns[name]);
export const hi = about('rupees');
