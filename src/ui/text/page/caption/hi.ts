import { list, count, duration, rupees } from '../../format.ts';
import { readQuorumText, writeQuorumText } from './quorums.ts';
import type { SidesWithoutQuorum } from './quorums.ts';
import { spellOutNumber } from '../../grammar/hi.ts';
import type { CaptionMessages } from './en.ts';

const holds = ({ sideName, sizes }: SidesWithoutQuorum): string =>
  `नेटवर्क कटा है। ${sideName ?? 'एक हिस्से'} में ${list(sizes.map(String), 'या')} replica ${sizes.at(-1) === 1 ? 'है' : 'हैं'}`;

export const hi: CaptionMessages = {
  fault: {
    partition: 'नेटवर्क कटा है।',
    crashed: (p) => `${p.names} क्रैश हो ${p.isPlural ? 'गए' : 'गया'}।`,
    paused: (p) => `${p.names} ${p.isPlural ? 'रुके हैं' : 'रुका है'}।`,
    cannotSend: (p) => `${p.names} के मैसेज नहीं जाते।`,
    cannotReceive: (p) => `${p.names} को मैसेज नहीं मिलते।`,
    isolated: (p) => `${p.names} के मैसेज न आते हैं, न जाते।`,
    blockedAmong: (p) => `${p.names} के बीच कुछ मैसेज रुके हैं।`,
    stranded: (p) => `${p.names} का किसी replica से संपर्क नहीं।`,
    cutFromClients: (p) => `${p.names} तक क्लाइंट नहीं पहुँचते।`,
    cut: (p) => `${spellOutNumber(p.cableCount)} केबल कटी ${p.cableCount === 1 ? 'है' : 'हैं'}।`,
    storm: (p) => `${spellOutNumber(p.cableCount)} केबल पर तूफ़ान है।`,
    lossy: (p) => `${spellOutNumber(p.cableCount)} केबल पर मैसेज खो रहे हैं।`,
    slow: (p) => `${spellOutNumber(p.cableCount)} केबल धीमी ${p.cableCount === 1 ? 'है' : 'हैं'}।`,
    slowDisk: (p) => `${p.names} की डिस्क धीमी है।`,
    wrongClock: (p) => `${p.names} की घड़ी ग़लत है।`,
  },
  quorumSides: {
    enough: (p) =>
      `Network partition: हर तरफ़ read (${readQuorumText(p)}) और write (${writeQuorumText(p)}), दोनों के लिए काफ़ी replica हैं।`,
    lacksWrite: (p) =>
      `${holds(p)}: read (${readQuorumText(p)}) के लिए काफ़ी, पर write (${writeQuorumText(p)}) के लिए कम।`,
    lacksRead: (p) => `${holds(p)}: read (${readQuorumText(p)}) के लिए कम, और पेमेंट पहले read करता है।`,
    lacksBoth: (p) =>
      `${holds(p)}: read (${readQuorumText(p)}) और write (${writeQuorumText(p)}), दोनों के लिए कम।`,
  },
  shortage: {
    missedHeartbeats: (p) => `${p.names} को heartbeat नहीं मिले, तो leader को बंद मान लिया।`,
    tooSlow: (p) => `${p.names} को quorum का जवाब समय पर नहीं मिलता।`,
    fewReplicas: (p) => `डेटा सिर्फ़ ${p.names} के पास है; बाक़ी मशीनें रिक्वेस्ट आगे भेजती हैं।`,
    standIns: 'Sloppy quorum: जो replica न मिले, उसकी जगह दूसरी मशीन जवाब देती है।',
    needs: (p) => `यहाँ ${p.kind} को ${p.total} में से ${p.need} चाहिए।`,
    noSide: (p) => `किसी तरफ़ ${p.kind} के लिए ${p.total} में से ${p.need} नहीं बचे।`,
    hearEachOther: (p) => (p.have < 2 ? 'कोई दो आपस में नहीं जुड़े।' : `${p.have} से ज़्यादा आपस में नहीं जुड़े।`),
    noLeader: (p) => `${p.names} का leader से संपर्क नहीं।`,
    noPrimary: 'Write लेने को कोई primary नहीं बचा।',
    noQuorum: (p) => `${p.names} के पास quorum नहीं।`,
    noWriteQuorum: (p) => `${p.names} के पास write के लिए quorum नहीं।`,
  },
  headline: {
    oneWallet: (p) => `एक वॉलेट, ${p.replicaCount} replica।`,
    sharedWallet: (p) => `${p.clients} ग्राहक, एक वॉलेट, ${p.replicaCount} replica।`,
    busiest: (p) => `${p.walletCount} में से सबसे व्यस्त वॉलेट।`,
    oneOf: (p) => `मैप पर ${p.walletCount} में से एक वॉलेट है।`,
    lag: 'Replication lag से stale read।',
    lostToLag: 'Replication lag से पेमेंट खो गए।',
    race: 'Quorum कोई lock नहीं है।',
    anomalies: 'कुछ जवाब ग़लत मिले।',
    contended: 'Contention से रिक्वेस्ट timeout।',
    overloaded: 'ओवरलोड: रिक्वेस्ट मना हो रही हैं।',
    rareHeartbeats: 'Heartbeat का अंतराल बहुत लंबा है।',
    partition: 'नेटवर्क कट गया है।',
    balances: (p) => `एक वॉलेट, ${spellOutNumber(p.balanceCount)} बैलेंस।`,
    majority: 'जवाब सिर्फ़ majority देती है।',
    primary: 'Write सिर्फ़ primary लेता है।',
    quorum: 'Quorum नहीं, तो जवाब नहीं।',
    nobody: 'किसी तरफ़ जवाब नहीं मिलेगा।',
    allPay: 'हर तरफ़ read भी, पेमेंट भी।',
    onePays: (p) => `Read और पेमेंट सिर्फ़ ${p.sideName} में।`,
    oneReads: (p) => `Read सिर्फ़ ${p.sideName} में; पेमेंट बंद।`,
    cannotRead: (p) => `${p.sideName} में read नहीं, तो पेमेंट भी नहीं।`,
    cannotPay: (p) => `${p.sideName} में read चालू, पेमेंट बंद।`,
    onlyReads: 'Read चालू, पेमेंट बंद।',
    someOnlyRead: 'कुछ replica पर सिर्फ़ read चलेंगे।',
    votedTwice: (p) => `Term ${p.term}: ${p.name} ने दो वोट दिए।`,
    splitBrain: 'एक से ज़्यादा leader हैं।',
    down: (p) => `${spellOutNumber(p.downCount)} replica बंद ${p.downCount === 1 ? 'है' : 'हैं'}।`,
    restGoOn: (p) => `${spellOutNumber(p.downCount)} replica बंद, बाक़ी चल रहे हैं।`,
    tooFew: 'जवाब देने के लिए replica कम हैं।',
    stranded: 'क्लाइंट का संपर्क कट गया।',
    oneWay: 'मैसेज एक ही तरफ़ पहुँचते हैं।',
    unheard: 'कुछ मैसेज नहीं पहुँच रहे।',
    rerouted: 'रास्ता लंबा हुआ, partition नहीं।',
    rough: 'नेटवर्क का भरोसा नहीं।',
    skew: 'Replica की घड़ी ग़लत चल रही है।',
    disk: 'Replica की डिस्क धीमी है।',
    fewReplicas: 'हर मशीन replica नहीं है।',
    severalFaults: 'एक साथ कई ख़राबियाँ हैं।',
    nobodyAnswered: 'किसी को जवाब नहीं मिल रहा।',
    someCannotAnswer: 'कुछ replica जवाब नहीं दे पा रहे।',
    leaderDown: 'Leader बंद हो गया।',
    leaderCutOff: 'Leader majority से कट गया।',
    noLeader: 'अभी कोई leader नहीं है।',
    'pre-vote': 'Election timeout हो गया।',
    rivals: 'कई candidate वोट माँग रहे हैं।',
    vote: (p) => `${p.name} वोट माँग रहा है।`,
    elected: (p) => `${p.name} नया leader है।`,
    repaired: 'ख़राबी ठीक हो गई।',
    lost: (p) => `रिपेयर हुआ, पर ${count(p.lostWriteCount)} पेमेंट ग़ायब।`,
    stillApart: 'रिपेयर हुआ, पर replica अभी अलग हैं।',
    someWrong: (p) =>
      `रिपेयर हुआ। ${count(p.wrongAnswerCount)} जवाब ग़लत ${p.wrongAnswerCount === 1 ? 'था' : 'थे'}।`,
    noneWrong: 'रिपेयर हुआ। कोई जवाब ग़लत नहीं था।',
  },
  miss: {
    otherLeader: (p) => `यहाँ leader ${p.leader} था, ${p.host} नहीं।`,
    notYetLeader: (p) => `यहाँ कोई leader नहीं था, ${p.host} भी नहीं।`,
    noStop: 'यहाँ पेमेंट उस पड़ाव पर नहीं था।',
    absent: (p) => `एक ख़राबी नहीं हुई: यहाँ ${p.host} नहीं है।`,
  },
  unanswered: {
    paid: (p) => `जवाब नहीं मिला, पर ${p.clientName} के ${rupees(p.amount)} कट गए।`,
    dropped: (p) => `${p.clientName} के ${rupees(p.amount)} नहीं कटे।`,
    open: (p) => `${p.clientName} के ${rupees(p.amount)} का फ़ैसला बाक़ी है।`,
    uncounted: 'पेमेंट ख़राबी से पहले का है, इसलिए गिना नहीं गया।',
    why: {
      committed: (p) =>
        `${p.host} ने commit कर दिया, पर जवाब समय पर नहीं पहुँचा। Commit हुई entry हर election में बचती है।`,
      inherited: (p) => `Entry ${p.host} के पास थी। उसने election जीता और entry commit कर दी।`,
      spread: 'Timeout होने पर write rollback नहीं होता। यह write हर चालू replica तक पहुँच गया।',
      declined: 'रिक्वेस्ट timeout हुई। Entry commit हुई, पर बैलेंस कम था, इसलिए पेमेंट नहीं हुआ।',
      'never-stored': 'रिक्वेस्ट timeout हुई, और किसी replica ने उसे दर्ज नहीं किया।',
      outvoted: (p) =>
        `जवाब नहीं आया। Entry ${p.names} के पास थी; ${p.host} उसके बिना election जीता, इसलिए entry हट गई।`,
      overwritten: (p) => `जवाब नहीं आया। Write ${p.names} के पास था, पर एक नए write ने उसे मिटा दिया।`,
      inLog: (p) =>
        `जवाब नहीं आया। Entry ${p.names} के पास है; कोई leader commit करे, तभी वह गिनी जाएगी।`,
      held: (p) =>
        `जवाब नहीं आया। Write ${p.names} के पास है और rollback नहीं होगा: या तो फैलेगा, या मिट जाएगा।`,
    },
  },
  caption: {
    contendedReads:
      'एक वॉलेट के SERIAL read एक-दूसरे का Paxos round तोड़ देते हैं। R में संख्या चुनिए: साधारण read नहीं टकराते।',
    contendedWrites: 'एक वॉलेट के पेमेंट एक-दूसरे का Paxos round तोड़ देते हैं, और समय निकल जाता है।',
    overloaded: 'Replica जितना निपटा सकता है उससे ज़्यादा काम आ रहा है, इसलिए उसकी queue भर गई।',
    rareHeartbeats: (p) =>
      `Leader हर ${duration(p.heartbeat)} में heartbeat भेजता है, पर follower का timeout ${duration(p.minTimeout)} में ही हो सकता है।`,
    someOnlyRead:
      'Network partition: जहाँ सिर्फ़ read quorum है, वहाँ write मना हैं और read stale हो सकते हैं।',
    otherWallets: 'हर हिस्सा अकेले जवाब देता है। इस रन का ट्रैफ़िक दूसरे वॉलेट पर है, जो मैप पर नहीं हैं।',
    replicas: (p) => `${spellOutNumber(p.replicaCount)} replica`,
    unheard: (p) => `${p.sender} के मैसेज ${p.receiver} तक नहीं पहुँचते।`,
    suspected: 'जिसके मैसेज नहीं आते, replica उसे write नहीं भेजता।',
    unanswered: 'कुछ रिक्वेस्ट मना हुईं या timeout हुईं।',
    wrong: 'कुछ जवाब ग़लत मिले।',
    allUnanswered: 'तब से किसी रिक्वेस्ट को जवाब नहीं मिला।',
    onlyReplica:
      'Replica एक ही है, और उससे संपर्क नहीं। यह CAP trade-off नहीं है: कोई भी mode जवाब नहीं दे पाता।',
    unansweredAndWrong: 'कुछ मना या timeout हुईं, कुछ जवाब ग़लत मिले।',
    lagGoesOn: 'Replication lag से anomaly अब भी होती हैं।',
    paidFromStale: (p) =>
      `${p.clientName} के ${rupees(p.amount)} उस ${rupees(p.startBalance)} के बैलेंस से कटे, जिसमें एक कन्फ़र्म पेमेंट गिना ही नहीं गया था।`,
    lostUpdate: (p) => `Lost update हुआ: ${p.explanation}`,
    overspent: (p) =>
      `वॉलेट में ${rupees(p.available)} थे, और ${p.payments} ख़र्च हुए। हर पेमेंट कन्फ़र्म हुआ था।`,
    waiting: (p) =>
      `${duration(p.minTimeout)} से ${duration(p.maxTimeout)} तक heartbeat न मिले, तो follower election शुरू करता है।`,
    'pre-vote': (p) =>
      `Leader की ख़बर न मिले, तो follower पहले पूछता है कि ${p.need} वोट मिलेंगे या नहीं (PreVote)।`,
    rivals: (p) =>
      `Term ${p.term}: किसी को ${p.need} वोट न मिलें (split vote), तो अगले timeout पर नया term शुरू होगा।`,
    vote: (p) =>
      `Term ${p.term} का election: majority के लिए ${p.need} वोट चाहिए, अब तक ${p.votes} ${p.votes === 1 ? 'मिला' : 'मिले'}।`,
    elected: (p) => `इसने ${p.need} वोट से term ${p.term} जीता।`,
    noDetour: 'रास्ता केबल कटने पर बदलता है, ख़राब होने पर नहीं।',
    promoted: 'इसे बिना वोट के promote किया गया।',
    leaderless: (p) => `${duration(p.duration)} तक रिक्वेस्ट लेने को leader नहीं था।`,
    pausedLeader: (p) => `${p.name} रुका है, और ख़ुद को अब भी leader मानता है।`,
    votedTwice: (p) =>
      `${p.name} अपना वोट भूल गया। अब ${p.names} दोनों उसे गिन सकते हैं, इसलिए एक term में दो leader बन सकते हैं।`,
    catchingUp: 'Replica फिर जुड़ गए हैं, पर अभी सबकी वैल्यू एक नहीं हुई।',
    lostByClock:
      'Last write wins में timestamp देखा जाता है। अगर घड़ी ग़लत हो, तो पुराना write नए को हरा सकता है।',
    lastWriteWins: 'Last write wins: सबसे नए बैलेंस ने बाक़ी बैलेंस मिटा दिए।',
    toDownReplica: (p) =>
      `${p.isAdditional ? 'इसके अलावा ' : ''}${count(p.requestCount)} रिक्वेस्ट को replica बंद मिला।`,
    price: (p) => `${p.during}: ${p.share} को जवाब मिला${p.counts}।`,
  },
};
