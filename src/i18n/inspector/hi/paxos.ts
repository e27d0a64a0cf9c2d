import type { PaxosWords } from '../en/paxos.ts';

export const paxos: PaxosWords = {
  log: {
    prepared: (p) =>
      `Prepare: ${p.place} Paxos शुरू करता है, और हर replica से ballot ${p.ballot} का promise माँगता है: ${p.what}।`,
    preparedAgain: (p) =>
      `Prepare: ${p.place} बड़े ballot ${p.ballot} के साथ फिर कोशिश करता है: ${p.what}।`,
    promised: (p) =>
      `Promise: majority (${p.majority}) ${p.place} से वादा करती है कि ${p.ballot} से छोटा ballot accept नहीं करेगी।`,
    finishing: (p) =>
      `${p.place} को एक proposal मिलता है जो accept हुआ है, पर commit नहीं: ${p.version}। हो सकता है वह चुना जा चुका हो, इसलिए ${p.place} पहले उसे पूरा करता है।`,
    recognised: (p) =>
      `${p.place} देखता है कि इस रिक्वेस्ट का फ़ैसला हो चुका है, इसलिए इसे दोबारा apply नहीं करता: ${p.what}।`,
    proposed: (p) =>
      `Read: सबसे नया वर्ज़न है ${p.read}। Propose: ${p.place} उसी के आधार पर ballot ${p.ballot} का proposal भेजता है: ${p.what}।`,
    proposedEmpty: (p) =>
      `Read: सबसे नया वर्ज़न है ${p.read}। Propose: ${p.place} को कुछ लिखना नहीं है (${p.what}), क्योंकि यह सिर्फ़ read है या decline होगा। उसका ख़ाली proposal छोटे ballot वाले अधूरे proposal को रोक देता है।`,
    chosen: (p) =>
      `Accepted: majority (${p.majority}) ने accept किया, इसलिए यह proposal चुना गया: ${p.version}। ${p.place} Commit भेजता है।`,
    partlyAccepted: (p) =>
      `Reject: ${p.place} का ballot ${p.ballot} सिर्फ़ minority ने accept किया; बाक़ी ${p.higher} को promise दे चुके हैं। कोई दूसरा proposer इसे अब भी पूरा कर सकता है, इसलिए नतीजा पता नहीं: ${p.what}।`,
    lost: (p) =>
      `Reject: ${p.place} का ballot ${p.ballot} हार गया, क्योंकि बड़े ballot ${p.higher} को promise मिल चुका है। जीतने वाला वैल्यू बदल सकता है, इसलिए ${p.place} रैंडम देर रुककर शुरू से कोशिश करेगा: ${p.what}।`,
  },
  messages: {
    'paxos-prepare': (p) =>
      `Prepare: ${p.from} ${p.to} से ballot ${p.ballot} का promise माँगता है: ${p.what}।`,
    'paxos-promise': (p) =>
      `Promise: ${p.from} ${p.to} से वादा करता है कि ${p.ballot} से छोटा ballot accept नहीं करेगा, और बताता है कि पिछली बार क्या accept किया था।`,
    'paxos-reject': (p) =>
      `Reject: ${p.from} ${p.to} का ballot ${p.ballot} नहीं मानता, क्योंकि वह बड़े ballot ${p.higher} को promise दे चुका है।`,
    'paxos-read': (p) => `Read: ${p.from} ${p.to} से उसका वर्ज़न माँगता है: ${p.what}।`,
    'paxos-read-reply': (p) => `${p.from} ${p.to} को अपना वर्ज़न बताता है: ${p.version}।`,
    'paxos-propose': (p) =>
      `Propose: ${p.from} ${p.to} से ballot ${p.ballot} का proposal accept करने को कहता है: ${p.version}।`,
    'paxos-accepted': (p) =>
      `Accepted: ${p.from} ${p.to} को बताता है कि ballot ${p.ballot} का proposal उसकी डिस्क पर है।`,
    'paxos-commit': (p) => `Commit: ${p.from} ${p.to} से चुना हुआ वर्ज़न रखने को कहता है: ${p.version}।`,
    'paxos-commit-ack': (p) => `${p.from} ${p.to} को Commit का ack भेजता है।`,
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
    round: 'राउंड',
    waiting: (p) => `${p.round}: ${p.need} में से ${p.have} जवाब`,
    backOff: 'बड़े ballot से हारा; रैंडम देर रुककर फिर कोशिश करेगा',
  },
  modelCard: {
    rounds:
      'हर key का अपना Paxos (Lamport, “Paxos Made Simple”), Cassandra के lightweight transaction के चार राउंड में: Prepare, Read, Propose, Commit। हर राउंड majority का इंतज़ार करता है',
    local: 'LOCAL_SERIAL: हर रीजन अपना अलग Paxos चलाता है; रीजनों के बीच last write wins चलता है',
    empty:
      'SERIAL read या decline हुआ पेमेंट पहले accept हो चुका proposal पूरा करता है, फिर ख़ाली proposal भेजता है (CASSANDRA-12126)',
    durable: 'Ballot, promise और accept किए हुए proposal भेजने से पहले डिस्क पर sync होते हैं',
    backOff: 'हारने वाला proposer रैंडम देर रुकता है, और timeout तक कोशिश करता रहता है',
    partialAccept:
      'अगर proposal को सिर्फ़ minority accept करे, तो coordinator कोशिश छोड़ देता है, और नतीजा पता नहीं चलता',
    retries:
      'Proposal में हर क्लाइंट का आख़िरी नतीजा होता है, ताकि retry idempotent रहे; Cassandra में ऐसा नहीं होता',
    leftOut: 'Cassandra का Paxos v2, जिसमें कम राउंड लगते हैं, और उन्हीं key पर साधारण write',
  },
};
