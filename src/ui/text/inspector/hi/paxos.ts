import type { PaxosWords } from '../en/paxos.ts';

export const paxosText: PaxosWords = {
  log: {
    prepared: (p) =>
      `Prepare: ${p.proposerName} Paxos शुरू करता है, और हर replica से ballot ${p.ballot} का promise माँगता है: ${p.operationName}।`,
    preparedAgain: (p) =>
      `Prepare: ${p.proposerName} बड़े ballot ${p.ballot} के साथ फिर कोशिश करता है: ${p.operationName}।`,
    promised: (p) =>
      `Promise: majority (${p.promiserNames}) ${p.proposerName} से वादा करती है कि ${p.ballot} से छोटा ballot accept नहीं करेगी।`,
    finishing: (p) =>
      `${p.proposerName} को एक proposal मिलता है जो accept हुआ है, पर commit नहीं: ${p.version}। हो सकता है वह चुना जा चुका हो, इसलिए ${p.proposerName} पहले उसे पूरा करता है।`,
    recognised: (p) =>
      `${p.proposerName} देखता है कि इस रिक्वेस्ट का फ़ैसला हो चुका है, इसलिए इसे दोबारा apply नहीं करता: ${p.operationName}।`,
    proposed: (p) =>
      `Read: सबसे नया वर्ज़न है ${p.latestVersion}। Propose: ${p.proposerName} उसी के आधार पर ballot ${p.ballot} का proposal भेजता है: ${p.operationName}।`,
    proposedEmpty: (p) =>
      `Read: सबसे नया वर्ज़न है ${p.latestVersion}। Propose: ${p.proposerName} को कुछ लिखना नहीं है (${p.operationName}), क्योंकि यह सिर्फ़ read है या decline होगा। उसका ख़ाली proposal छोटे ballot वाले अधूरे proposal को रोक देता है।`,
    chosen: (p) =>
      `Accepted: majority (${p.acceptorNames}) ने accept किया, इसलिए यह proposal चुना गया: ${p.version}। ${p.proposerName} Commit भेजता है।`,
    partlyAccepted: (p) =>
      `Reject: ${p.proposerName} का ballot ${p.ballot} सिर्फ़ minority ने accept किया; बाक़ी ${p.higherBallot} को promise दे चुके हैं। कोई दूसरा proposer इसे अब भी पूरा कर सकता है, इसलिए नतीजा पता नहीं: ${p.operationName}।`,
    lost: (p) =>
      `Reject: ${p.proposerName} का ballot ${p.ballot} हार गया, क्योंकि बड़े ballot ${p.higherBallot} को promise मिल चुका है। जीतने वाला वैल्यू बदल सकता है, इसलिए ${p.proposerName} रैंडम देर रुककर शुरू से कोशिश करेगा: ${p.operationName}।`,
  },
  messages: {
    'paxos-prepare': (p) =>
      `Prepare: ${p.sender} ${p.receiver} से ballot ${p.ballot} का promise माँगता है: ${p.operationName}।`,
    'paxos-promise': (p) =>
      `Promise: ${p.sender} ${p.receiver} से वादा करता है कि ${p.ballot} से छोटा ballot accept नहीं करेगा, और बताता है कि पिछली बार क्या accept किया था।`,
    'paxos-reject': (p) =>
      `Reject: ${p.sender} ${p.receiver} का ballot ${p.ballot} नहीं मानता, क्योंकि वह बड़े ballot ${p.higherBallot} को promise दे चुका है।`,
    'paxos-read': (p) => `Read: ${p.sender} ${p.receiver} से उसका वर्ज़न माँगता है: ${p.operationName}।`,
    'paxos-read-reply': (p) => `${p.sender} ${p.receiver} को अपना वर्ज़न बताता है: ${p.version}।`,
    'paxos-propose': (p) =>
      `Propose: ${p.sender} ${p.receiver} से ballot ${p.ballot} का proposal accept करने को कहता है: ${p.version}।`,
    'paxos-accepted': (p) =>
      `Accepted: ${p.sender} ${p.receiver} को बताता है कि ballot ${p.ballot} का proposal उसकी डिस्क पर है।`,
    'paxos-commit': (p) =>
      `Commit: ${p.sender} ${p.receiver} से चुना हुआ वर्ज़न रखने को कहता है: ${p.version}।`,
    'paxos-commit-ack': (p) => `${p.sender} ${p.receiver} को Commit का ack भेजता है।`,
  },
  emptyProposal: 'ख़ाली proposal',
  inspector: {
    acceptor: 'Paxos: promise और accept किए हुए ballot',
    acceptorMeans:
      'Ballot एक कोशिश का नंबर है: proposer की घड़ी (ms में), फिर बिंदु, फिर proposer का नंबर। बड़ा ballot जीतता है। यह replica जिस ballot को promise दे चुका है, उससे छोटा हर ballot reject करता है, और उस proposer को फिर से शुरू करना पड़ता है।',
    promised: 'Promise दिया',
    accepted: 'Accept किया',
    proposal: 'Proposal',
    none: 'कोई नहीं',
    empty: 'ख़ाली',
    proposer: 'Paxos: जिन रिक्वेस्ट का यह proposer है',
    request: 'रिक्वेस्ट',
    ballot: 'Ballot',
    round: 'Round',
    waiting: (p) => `${p.phaseName}: ${p.quorumSize} में से ${p.replyCount} जवाब`,
    backOff: 'बड़े ballot से हारा; रैंडम देर रुककर फिर कोशिश करेगा',
  },
  modelCard: {
    rounds:
      'हर key का अपना Paxos (Lamport, “Paxos Made Simple”), Cassandra के lightweight transaction के चार round में: Prepare, Read, Propose, Commit। हर round majority का इंतज़ार करता है',
    local: 'LOCAL_SERIAL: हर region अपना अलग Paxos चलाता है; region के बीच last write wins चलता है',
    empty:
      'SERIAL read या decline हुआ पेमेंट पहले accept हो चुका proposal पूरा करता है, फिर ख़ाली proposal भेजता है (CASSANDRA-12126)',
    durable: 'Ballot, promise और accept किए हुए proposal भेजने से पहले डिस्क पर sync होते हैं',
    backOff: 'हारने वाला proposer रैंडम देर रुकता है, और timeout तक कोशिश करता रहता है',
    partialAccept:
      'अगर proposal को सिर्फ़ minority accept करे, तो coordinator कोशिश छोड़ देता है, और नतीजा पता नहीं चलता',
    retries:
      'Proposal में हर क्लाइंट का आख़िरी नतीजा होता है, ताकि retry idempotent रहे; Cassandra में ऐसा नहीं होता',
    leftOut: 'Cassandra का Paxos v2, जिसमें कम round लगते हैं, और उन्हीं key पर साधारण write',
  },
};
