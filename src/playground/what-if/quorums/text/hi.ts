import { count, duration } from '../../../../ui/text/format.ts';
import { spellOutNumber, withQuorumLocation } from '../../../../ui/text/grammar/hi.ts';
import type { TunableMessages } from './en.ts';

const quorums = (p: { writeQuorum: string; readQuorum: string }): string =>
  `Write ${p.writeQuorum} का इंतज़ार करता है, read ${p.readQuorum} से पूछता है`;

export const hi: TunableMessages = {
  whatIf: {
    tabs: { 'r-and-w': 'R और W', replicas: 'Replica', safeguards: 'Safeguard', more: 'और' },
    replaying: 'आपका रन दोबारा चल रहा है',
    replayed: 'रीप्ले पूरे हुए। अब उनके नतीजे पढ़ सकते हैं।',
    failed: 'रीप्ले रुक गया। यह टैब दोबारा खोलिए।',
  },
  tabs: {
    sliders: 'यह सिस्टम',
    tunable: 'Quorum',
    elections: 'टाइम-आउट',
    crowd: 'सर्विस का समय',
    switch: 'बीच में mode बदलिए',
    mistakes: 'Bug डालिए',
    model: 'मॉडल की सीमाएँ',
  },
  notOn: (p) =>
    `अभी mode ${p.mode} है। अगर यहाँ कोई नंबर बदलेंगे, तो वही रिक्वेस्ट और कट Tunable mode में फिर चलेंगे।`,
  locked: 'इस सिस्टम का mode तय है: यह हमेशा majority quorum से चलता है, इसलिए R और W नहीं बदल सकते।',
  elections: {
    lead: 'Election timeout छोटा हो तो नया leader जल्दी मिलता है, पर धीमे leader को भी बंद समझा जा सकता है। Heartbeat को इससे काफ़ी कम रखिए।',
    timeout: 'Election timeout की अवधि',
    timeoutMeans: 'follower कितनी देर leader का इंतज़ार करे',
    range: (p) => `${duration(p.minTimeout)} से ${duration(p.maxTimeout)}`,
    heartbeat: 'Heartbeat का अंतराल',
    heartbeatMeans: 'leader कितनी देर में अपनी ख़बर दे',
    replays: 'बदलने पर रन शुरू से दोबारा चलता है। आपकी की हुई ख़राबियों के समय leader वही रहता है।',
    leaderless: 'कितनी देर leader नहीं था',
    stillLeaderless: (p) => `अब तक ${duration(p.duration)}`,
    notRaft: 'इस mode में leader नहीं होता। ये सेटिंग CP में लगती हैं।',
  },
  presetsTitle: 'पाँच replica के लिए preset',
  presets: {
    profiles: {
      name: 'प्रोफ़ाइल',
      guarantee:
        'अगर घड़ियाँ मिलती हों, तो read को सबसे नया acknowledged write मिलता है। पेमेंट के लिए अक्सर इसकी सलाह दी जाती है, पर यह सुरक्षित नहीं: दो पेमेंट एक ही बैलेंस से शुरू हो सकते हैं।',
    },
    feeds: {
      name: 'फ़ीड',
      guarantee:
        'Acknowledged write दो replica पर होता है। Quorum overlap नहीं करते, इसलिए stale read हो सकता है।',
    },
    logs: {
      name: 'लॉग',
      guarantee:
        'कोई भी replica अकेले जवाब देता है, partition में भी। Stale read हो सकता है, और write खो सकते हैं।',
    },
    payments: {
      name: 'पेमेंट',
      guarantee:
        'Conditional write: कोई पेमेंट खोता नहीं, और दो पेमेंट एक ही बैलेंस से शुरू नहीं होते। Read को हर पक्का हुआ पेमेंट दिखता है, पर timeout वाला पेमेंट बाद में आ सकता है। Minority मना करती है, और व्यस्त वॉलेट के पेमेंट timeout हो सकते हैं।',
    },
  },
  replicationFactor: { anywhere: 'हर key के replica (N)', 'every-region': 'हर region में replica' },
  replicasOfKey: (p) => `हर key के अपने N replica होते हैं। नीचे “${p.key}” की बात है।`,
  policy:
    'यह तभी सच है जब policy कुछ न करे। इस सर्विस में policy है, इसलिए replica किसी और level पर हो सकते हैं या मना कर सकते हैं।',
  numbers:
    'QUORUM जैसा consistency level replica की गिनती के साथ बदलता है। Tunable में − या + दबाने पर वह नंबर बन जाता है।',
  replays: 'नंबर बदलने पर वही रिक्वेस्ट और कट शुरू से फिर चलते हैं, इसलिए अब तक मिले जवाब बदल सकते हैं।',
  waits: (p) => withQuorumLocation(`${count(p.need)} replica`, p.where),
  asks: (p) => withQuorumLocation(count(p.need), p.where),
  shares: (p) => {
    const some = `${spellOutNumber(p.overlapSize)} replica`;
    const shared = { every: 'हर replica', just: some, atLeast: `कम से कम ${some}` }[
      p.overlapQualifier
    ];
    return `${quorums(p)}: ${shared} पर overlap पक्का है।`;
  },
  sharesAtHome: (p) =>
    `${quorums(p)}: एक ही region में कम से कम ${spellOutNumber(p.overlapSize)} replica पर overlap पक्का है; अलग region के बीच पक्का नहीं।`,
  misses: (p) => `${quorums(p)}: quorum का overlap पक्का नहीं।`,
  standInsMiss: (p) =>
    `${quorums(p)}: sloppy quorum में write कोई fallback ले सकता है, इसलिए overlap पक्का नहीं।`,
  serial: {
    SERIAL:
      'SERIAL linearizable है: हर read और write Paxos से होकर जाता है, इसलिए दो पेमेंट कभी एक ही बैलेंस से शुरू नहीं होते।',
    LOCAL_SERIAL:
      'LOCAL_SERIAL हर region में अलग Paxos चलाता है। यह तभी linearizable है जब key को एक ही region इस्तेमाल करे: दो region के पेमेंट एक ही बैलेंस से शुरू हो सकते हैं।',
    writes: {
      SERIAL:
        'Write Paxos से होकर जाते हैं, इसलिए दो पेमेंट कभी एक ही बैलेंस से शुरू नहीं होते। Read में Paxos नहीं लगता।',
      LOCAL_SERIAL:
        'Write हर region के अलग Paxos से जाते हैं, इसलिए दो region के पेमेंट एक ही बैलेंस से शुरू हो सकते हैं। Read में Paxos नहीं लगता।',
    },
    rounds:
      'Write में चार round trip लगते हैं और SERIAL read में तीन; दूसरी रिक्वेस्ट से टकराने पर फिर से शुरू करना पड़ सकता है। साधारण read में एक ही लगता है, और वह किसी से नहीं टकराता।',
    fixed:
      'Paxos हमेशा strict quorum लेता है, उसे read repair नहीं चाहिए, और उसके timestamp ballot से आते हैं।',
  },
  notYet: 'सिर्फ़ overlap से linearizability नहीं मिलती:',
  notEven: 'अगर overlap होता, तब भी linearizability पक्की नहीं होती:',
  seeRun: 'वह रन देखिए जिसमें यह टूटती है।',
  watch:
    'Partition नहीं है, और read repair जवाब के बाद होता है। मीरा का पेमेंट सब replica तक पहुँचने से पहले ही दोनों काउंटर बैलेंस देखते हैं।',
  comeBack: 'ब्राउज़र का बैक बटन इस रन को वापस लाता है।',

  whileCut: 'Network partition के दौरान',
  noticed: 'पता चलने के बाद से',
  ifCut: {
    'island-city': 'अगर साउथ मुंबई कट जाए',
    'western-suburbs': 'अगर वेस्टर्न सबर्ब कट जाए',
    'navi-mumbai': 'अगर नवी मुंबई कट जाए',
  },
  ifCutOther: (p) => `अगर ${p.cutName} कट जाए`,
  cutLine: (p) => `${p.conditionText}: ${p.sideAbilitiesText}।`,
  others: 'बाक़ी सब',
  goesRound: 'मैसेज दूसरे रास्ते से जाते हैं, इसलिए partition नहीं होता',
  side: (p) =>
    p.fallbackCount === 0
      ? `${p.sideName} (${p.totalReplicas} में से ${p.replicaCount})`
      : `${p.sideName} (${p.totalReplicas} में से ${p.replicaCount}, और ${p.fallbackCount} fallback)`,
  can: (p) => {
    const verb = p.isPlural ? 'सकते हैं' : 'सकता है';
    if (p.allowedOperations === 'neither') return `${p.sideNames} न write कर ${verb}, न read`;
    if (p.allowedOperations === 'read') return `${p.sideNames} सिर्फ़ read कर ${verb}, write नहीं`;
    if (p.allowedOperations === 'write') return `${p.sideNames} सिर्फ़ write कर ${verb}, read नहीं`;
    return `${p.sideNames} ${p.isRepeatedPhrase ? 'दोनों' : 'write और read दोनों'} कर ${verb}`;
  },
  payNeedsBoth: 'पेमेंट पहले read करता है, फिर write: उसे दोनों quorum चाहिए।',
  storiesPart: 'अगर एक से ज़्यादा हिस्से पेमेंट लें, तो replica diverge हो सकते हैं।',
  tooFew: (p) =>
    `जिस तरफ़ ${count(p.writeQuorum)} से कम replica हों, वहाँ write नहीं होता; जहाँ ${count(p.readQuorum)} से कम हों, वहाँ read नहीं होता।`,

  stands: 'replica ऑफ़लाइन हो, तो कौन गिना जाए',
  quorumTerm: 'Quorum का प्रकार',
  strict: 'सिर्फ़ key के अपने replica',
  strictTerm: 'Strict quorum',
  sloppy: 'fallback मशीनें भी',
  sloppyTerm: 'Sloppy quorum',
  sloppyIdle:
    'यहाँ हर मशीन पहले से replica है, fallback के लिए कोई नहीं बची: sloppy और strict का नतीजा एक ही है।',
  repair: 'जब read को stale replica मिले',
  repairTerm: 'Read repair',
  repairs: {
    off: 'बंद',
    async: 'Async: पहले जवाब, फिर repair',
    blocking: 'Blocking: पहले repair, फिर जवाब',
  },
  every: (p) => `हर ${duration(p.interval)} पर`,
  stamp: 'timestamp किसकी घड़ी से लगे',
  stampTerm: 'Last write wins',
  stamps: { coordinator: 'Coordinator की', client: 'क्लाइंट की' },
  stampMeans: {
    coordinator:
      'Coordinator वह replica है जो write लेता है। वह उस key के हर देखे हुए वर्ज़न से बाद का timestamp लगाता है, इसलिए clock skew में भी write उन वर्ज़न की जगह ले लेता है।',
    client:
      'Clock skew में पीछे चलती घड़ी का write पुरानी वैल्यू से भी हार सकता है। यहाँ क्लाइंट की घड़ी वही मानी गई है जो उसके replica की है।',
  },
  patience: 'नाम वाले फ़ोन के timeout और retry',
  deadline: 'फ़ोन जवाब का कितना इंतज़ार करे',
  deadlineTerm: 'Timeout',
  retries: 'मना होने पर, timeout के अंदर',
  retriesTerm: 'Retry',
  atMost: (p) => `ज़्यादा से ज़्यादा ${duration(p.maxDuration)}`,
  times: (p) => (p.retryCount === 0 ? 'कभी नहीं' : `${count(p.retryCount)} बार`),
  differs: 'हर फ़ोन पर अलग',
  byHand: (p) => `आपने सेट किया है। Mode का डिफ़ॉल्ट: ${p.defaultValue}।`,
  asShipped: (p) => `यह असली सिस्टम का डिफ़ॉल्ट है। हमारा: ${p.defaultValue}।`,
  byService: (p) => `इस सर्विस ने सेट किया है। Mode का डिफ़ॉल्ट: ${p.defaultValue}।`,
  reset: 'Mode के डिफ़ॉल्ट लगाइए',
  upkeep: 'Sloppy quorum, repair और घड़ियाँ',
};
