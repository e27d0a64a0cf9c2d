import { count, duration, simTimeToMillis } from '../../../../../ui/text/format.ts';
import type { SpaceTimeMessages } from './en.ts';
import { valueNounsFor } from '../../../../../ui/text/datatypes/hi.ts';
import type { ValueSubject } from '../../../../../ui/text/datatypes/record.ts';
import type { ValueNounsHi } from '../../../../../ui/text/datatypes/hi.ts';

const spaceTimeMessages = (nouns: ValueNounsHi): SpaceTimeMessages => ({
  means: 'किसी मैसेज या रिक्वेस्ट को दबाइए, या arrow keys चलाइए, और उसकी वजह देखिए।',
  subject: 'Diagram किस बारे में है',
  subjects: { latest: 'जो अभी हुआ', chosen: 'चुनी हुई रिक्वेस्ट', election: 'पिछला election' },
  options: { times: 'पैमाने पर', logs: 'Logs', all: 'सारे मैसेज', table: 'टेबल' },
  farther: 'ज़ूम घटाइए',
  nearer: 'ज़ूम बढ़ाइए',
  wide: 'बड़ा',
  between: (p) => `${p.sender} से ${p.receiver}`,
  headers: { when: 'कब', what: 'क्या' },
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
    hand: (p) =>
      `${simTimeToMillis(p.startedAt)}: किसी ने ${p.clientName} के फ़ोन पर बटन दबाया। यही है ${p.operationName}।`,
    workload: (p) =>
      `${simTimeToMillis(p.startedAt)}: ${p.clientName} ने रिक्वेस्ट भेजी। यही है ${p.operationName}।`,
    again: (p) => `यह कोशिश ${p.attemptNumber} है, पिछली को मना किया गया था।`,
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
    earlier: (p) => `फिर जो मैसेज अब रखे नहीं हैं: ${count(p.messageCount)}।`,
  },
  delivery: {
    flying: (p) => `रास्ते में है, ${simTimeToMillis(p.dueAt)} पर पहुँचेगा।`,
    waiting: (p) => `${p.receiver} पहुँच गया, वहाँ इंतज़ार कर रहा है।`,
    delivered: (p) => `${simTimeToMillis(p.deliveredAt)} पर पहुँचा, ${duration(p.latency)} में।`,
    cut: (p) => `${simTimeToMillis(p.lostAt)} पर खो गया: ${p.cable} कटी हुई थी।`,
    loss: (p) => `${simTimeToMillis(p.lostAt)} पर रास्ते में खो गया।`,
    resent: (p) => `${simTimeToMillis(p.lostAt)} पर रास्ते में खो गया। जवाब न आने पर दोबारा भेजा जाएगा।`,
    down: (p) => `${simTimeToMillis(p.lostAt)} पर ${p.receiver} पहुँचा, जब वह बंद था।`,
    overload: (p) => `${p.receiver} ने ${simTimeToMillis(p.lostAt)} पर मना किया: queue भरी थी।`,
    block: (p) => `${simTimeToMillis(p.lostAt)} पर एकतरफ़ा partition में खो गया।`,
    switch: (p) =>
      `देर से, ${simTimeToMillis(p.lostAt)} पर पहुँचा: mode बदल चुका था, इसलिए किसी ने नहीं पढ़ा।`,
  },
  payloads: {
    request: (p) => `${p.receiver} को रिक्वेस्ट: ${p.operationName}।`,
    reply: (p) => `${p.sender} का ${p.receiver} को जवाब: ${p.reply}।`,
    tooLate: 'क्लाइंट इस जवाब का इंतज़ार छोड़ चुका है।',
    statusCheck: (p) => `${p.sender} का फ़ोन ${p.receiver} से स्टेटस पूछता है: ${p.operationName}।`,
    callOff: (p) =>
      `रिक्वेस्ट ${p.receiver} तक नहीं पहुँची, इसलिए ${p.sender} का फ़ोन उसे कैंसल करने को कहता है: ${p.operationName}।`,
    replyUnknown: (p) => `${p.sender} ${p.receiver} को नहीं बता सकता कि हुआ या नहीं।`,
    forward: (p) => `${p.sender} ${p.receiver} को leader मानता है और आगे भेजता है: ${p.operationName}।`,
    forwardReply: (p) =>
      `${p.sender} का ${p.receiver} को जवाब “${p.ok ? 'हाँ' : 'नहीं'}” है: ${p.operationName}।`,
    readIndex: (p) =>
      `ReadIndex: ${p.sender} अब भी leader है। Log entry ${p.logIndex} मिलते ही ${p.receiver} ख़ुद जवाब दे सकता है: ${p.operationName}।`,
    timeoutNow: (p) =>
      `TimeoutNow: leader ${p.sender} ${p.receiver} से कहता है कि तुरंत election शुरू करे।`,
    notLeader: (p) =>
      `${p.sender} ${p.receiver} को बताता है कि वह leader नहीं। उसने कुछ नहीं किया: ${p.operationName}।`,
    append: (p) =>
      `AppendEntries: leader ${p.sender} (term ${p.term}) ${p.receiver} को log entry ${p.firstIndex === p.lastIndex ? p.lastIndex : `${p.firstIndex} से ${p.lastIndex}`} भेजता है: ${p.operationNames}।`,
    heartbeat: (p) =>
      `Heartbeat: ${p.sender} ${p.receiver} को बताता है कि वह अब भी leader है (term ${p.term}) और commit index ${p.commitIndex} है।`,
    snapshot: (p) =>
      `InstallSnapshot: ${p.receiver} को जो log entry चाहिए, वे ${p.sender} के पास अब नहीं हैं, इसलिए वह entry ${p.logIndex} तक का snapshot भेजता है।`,
    appended: (p) =>
      `${p.sender} ${p.receiver} को बताता है कि entry ${p.logIndex} तक दोनों के log मेल खाते हैं।`,
    notAppended: (p) =>
      `${p.sender} ${p.receiver} का AppendEntries नहीं लेता: entry ${p.logIndex} पर उसका log मेल नहीं खाता।`,
    vote: (p) => `RequestVote: candidate ${p.sender} (term ${p.term}) ${p.receiver} से वोट माँगता है।`,
    voted: (p) =>
      `${p.sender} ${p.receiver} को वोट ${p.granted ? 'देता है' : 'नहीं देता'} (term ${p.term})।`,
    preVote: (p) =>
      `PreVote: ${p.sender} को leader की ख़बर नहीं है, इसलिए ${p.receiver} से पूछता है कि वोट मिलेगा या नहीं।`,
    preVoted: (p) => `${p.sender} ${p.receiver} को PreVote ${p.granted ? 'देता है' : 'नहीं देता'}।`,
    healthCheck: (p) =>
      `${p.sender} ${p.receiver} को बताता है कि वह चालू है: यह policy का health check है।`,
    canYouHear: (p) =>
      `${p.sender} को leader का पता नहीं, इसलिए probe करता है कि ${p.receiver} तक पहुँच है या नहीं।`,
    hearYou: (p) => `${p.sender} ${p.receiver} के probe का जवाब देता है।`,
    alive: (p) => `Heartbeat: ${p.sender} ${p.receiver} को बताता है कि वह चालू है।`,
    passOn: (p) =>
      `${p.sender} इस key का replica नहीं है, इसलिए ${p.receiver} को आगे भेजता है: ${p.operationName}।`,
    readRequest: (p) => `${p.sender} ${p.receiver} से उसका वर्ज़न माँगता है: ${p.operationName}।`,
    readReply: (p) =>
      p.value === null
        ? `${p.sender} ${p.receiver} को बताता है कि उसके पास कुछ नहीं।`
        : `${p.sender} ${p.receiver} को बताता है कि उसके पास ${nouns.formatAmount(p.value)} है: ${p.version}।`,
    copy: (p) =>
      `${p.sender} ${p.receiver} को write replicate करता है, ${nouns.formatAmount(p.value ?? 0)}: ${p.version}।`,
    hint: (p) =>
      `${p.intendedReplica} जवाब नहीं देता, इसलिए ${p.sender} उसके लिए ${p.receiver} के पास hint छोड़ता है, ${nouns.formatAmount(p.value ?? 0)}: ${p.version}।`,
    copied: (p) => `${p.sender} ${p.receiver} को ack भेजता है कि write रख लिया: ${p.operationName}।`,
    repair: (p) =>
      `Read repair: ${p.sender} ने देखा कि ${p.receiver} stale है, इसलिए उसे नई वैल्यू भेजता है, ${nouns.formatAmount(p.value ?? 0)}: ${p.version}।`,
    repaired: (p) => `${p.sender} ${p.receiver} को read repair का ack भेजता है।`,
    handoff: (p) =>
      `Hinted handoff: ${p.sender} ${p.receiver} को उसके लिए रखे hint सौंपता है: ${p.operationNames}।`,
    handedOff: (p) =>
      `${p.sender} को hint मिल गए, अब ${p.receiver} उन्हें हटा सकता है: ${p.operationNames}।`,
    compare: (p) => `Anti-entropy: ${p.sender} ${p.receiver} से Merkle tree मिलाता है।`,
    exchange: (p) =>
      `Anti-entropy: ${p.sender} और ${p.receiver} का डेटा अलग है, इसलिए ${p.sender} अपने वर्ज़न भेजता है: ${p.operationNames}।`,
    entries: { 'no-op': 'अपने term की no-op entry', configuration: 'members की लिस्ट' },
    nothing: 'कुछ नहीं',
  },
});

/** Returns the messages, worded for the kind of value that the run stores, such as rupees. */
export const forValueKind = (subject: ValueSubject): SpaceTimeMessages =>
  spaceTimeMessages(valueNounsFor(subject));
export const hi = forValueKind('rupees');
