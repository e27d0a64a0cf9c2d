import { count, simTimeToMillis } from '../../format.ts';
import type { EventLogMessages } from '../en/feed.ts';
import { lostWriteCauseText } from '../lost-cause/hi.ts';
import { valueNounsFor, MONEY_NOUNS } from '../../datatypes/hi.ts';
import type { ValueSubject } from '../../datatypes/record.ts';
import type { ValueNounsHi } from '../../datatypes/hi.ts';

const eventLogMessages = (nouns: ValueNounsHi): EventLogMessages => ({
  lostCause: lostWriteCauseText,
  means: 'सबसे नया ऊपर, स्क्रीन वाले पल तक। उस पल पर जाने के लिए लाइन दबाइए। देखने से कुछ नहीं बदलता।',
  onScreen: 'स्क्रीन पर',
  backTo: (p) => `${simTimeToMillis(p.time)} पर वापस`,
  newer: (p) => `${count(p.eventCount)} नए इवेंट दिखाइए`,
  none: 'अभी कुछ नहीं हुआ।',
  noneOf: 'इस तरह का अब तक कुछ नहीं।',
  letGo: (p) => `पुराने इवेंट हटा दिए गए; सबसे नए ${count(p.retainedCount)} रखे हैं।`,
  times: (p) => `${count(p.repeatCount)} बार`,
  until: (p) => `${simTimeToMillis(p.endTime)} तक`,
  place: 'जगह',
  everywhere: 'सब जगह',
  show: 'क्या दिखाना है',
  kinds: {
    votes: 'Elections',
    copies: 'Replication',
    answers: 'जवाब',
    repairs: 'रिपेयर',
    faults: 'Faults',
    verdicts: 'फ़ैसले',
  },
  whose: {
    pay: (p) => `${p.clientName} का ${nouns.changeName('pay', p.amount)}`,
    check: (p) => `${p.clientName} का read`,
    add: (p) => `${p.clientName} का ${nouns.changeName('add', p.amount)}`,
    write: (p) =>
      nouns === MONEY_NOUNS
        ? `${p.clientName} की ${nouns.formatAmount(p.amount)} की entry`
        : `${p.clientName} का ${nouns.changeName('write', p.amount)}`,
    crowd: 'बैकग्राउंड क्लाइंट की रिक्वेस्ट',
    noOp: 'अपने term की no-op entry',
    brought: 'एक replica की पिछले mode वाली वैल्यू',
    initial: `शुरुआती ${nouns.valueNoun}`,
    unnamed: 'एक रिक्वेस्ट',
  },
  events: {
    'became-pre-candidate': (p) => `${p.places} को leader से कोई ख़बर नहीं मिली, इसलिए PreVote शुरू हुआ।`,
    'became-candidate': (p) => `${p.place} candidate बनकर वोट माँगता है (term ${p.term})।`,
    promoted: (p) => `${p.place} को बिना वोट के leader बनाया गया (term ${p.term})।`,
    'became-leader': (p) =>
      `${p.place} ${p.totalReplicas} में से ${p.votes} वोट पाकर leader बना (term ${p.term})।`,
    'stepped-down': {
      'higher-term': (p) => `${p.place} अब leader नहीं: नया term शुरू हो गया।`,
      'lost-majority': (p) => `${p.place} अब leader नहीं: majority से संपर्क टूट गया।`,
      transfer: (p) => `${p.place} अब leader नहीं: उसने leadership सौंप दी।`,
      takeover: (p) => `${p.place} takeover की वजह से अब leader नहीं रहा।`,
      removed: (p) => `${p.place} अब leader नहीं: वह voting member नहीं रहा।`,
    },
    'lost-leader': (p) =>
      `Election timeout: ${p.places} को leader, ${p.peerName}, से कोई ख़बर नहीं मिली।`,
    'granted-vote': (p) =>
      `${p.places} ${p.peerName} को वोट ${p.isPlural ? 'देते हैं' : 'देता है'} (term ${p.term})।`,
    'refused-vote': {
      'old-term': (p) =>
        `${p.places} ${p.peerName} को वोट नहीं ${p.isPlural ? 'देते' : 'देता'}: वह term बीत चुका।`,
      'already-voted': (p) =>
        `${p.places} ${p.peerName} को वोट नहीं ${p.isPlural ? 'देते' : 'देता'}: इस term का वोट पहले ही दिया जा चुका है।`,
      'log-behind': (p) =>
        `${p.places} ${p.peerName} को वोट नहीं ${p.isPlural ? 'देते' : 'देता'}: candidate का log पीछे है।`,
      'hears-leader': (p) =>
        `${p.places} ${p.peerName} को वोट नहीं ${p.isPlural ? 'देते' : 'देता'}: leader से ख़बर मिल रही है।`,
    },
    appended: (p) => `${p.place} log entry ${p.logIndex} जोड़ता है: ${p.operationName}।`,
    transfer: {
      began: (p) => `${p.place} leadership ${p.peerName} को सौंपना शुरू करता है।`,
      aborted: (p) => `${p.place} ${p.peerName} को leadership सौंपने की कोशिश छोड़ देता है।`,
    },
    'took-over': (p) =>
      `Takeover: ${p.place} log entry ${p.logIndex} तक सब कुछ committed मान लेता है। अब voter हैं: ${p.peerNames}।`,
    rejoined: (p) =>
      `${p.place} को takeover का पता चलता है, और वह ${p.peerName} का snapshot ले लेता है (log entry ${p.logIndex})। जो write उसमें नहीं हैं, उनका rollback हो जाता है।`,
    'changed-members': (p) =>
      p.joint
        ? `${p.place} joint consensus से membership बदलना शुरू करता है। नए member: ${p.peerNames} (log entry ${p.logIndex})।`
        : `${p.place} नई membership लिखता है: ${p.peerNames} (log entry ${p.logIndex})।`,
    committed: (p) =>
      `Log entry ${p.logIndex} majority के पास है, इसलिए ${p.place} उसे commit करता है।`,
    'refused-entries': {
      'old-term': (p) => `${p.place} ऐसे leader की entry नहीं लेता जिसका term बीत चुका।`,
      gap: (p) => `${p.place} के पास ${p.logIndex} तक की log entry पूरी नहीं हैं, इसलिए वह उन्हें माँगता है।`,
      conflict: (p) =>
        `${p.place} बताता है कि उसकी log entry ${p.logIndex} leader की entry से अलग है।`,
    },
    truncated: (p) =>
      p.firstIndex === p.lastIndex
        ? `${p.place} अपनी log entry ${p.firstIndex} हटा देता है: leader की entry अलग है।`
        : `${p.place} अपनी log entry ${p.firstIndex} से ${p.lastIndex} हटा देता है: leader की entry अलग हैं।`,
    compacted: (p) => `${p.place} ${p.logIndex} से पहले की entry की जगह एक snapshot रखता है।`,
    'sent-snapshot': (p) =>
      `${p.peerName} को जो entry चाहिए, वे ${p.place} के पास अब नहीं: वह entry ${p.logIndex} तक का snapshot भेजता है।`,
    'installed-snapshot': (p) =>
      `${p.place} entry ${p.logIndex} तक सब कुछ leader के snapshot से ले लेता है।`,
    'read-index': (p) =>
      `ReadIndex: ${p.place} जवाब देने से पहले पक्का करता है कि वह अब भी leader है: ${p.operationName} (entry ${p.logIndex} तक)।`,
    'leased-read': (p) =>
      `Lease read: ${p.place} बिना पूछे जवाब देता है, क्योंकि अभी कोई और leader चुना नहीं जा सकता: ${p.operationName} (log entry ${p.logIndex} तक)।`,
    'follower-read': (p) =>
      `Follower read: ${p.place} ख़ुद जवाब देता है: ${p.operationName}। Leader ने log entry ${p.logIndex} तक कन्फ़र्म किया है।`,
    'local-read': (p) =>
      `Local read: ${p.place} किसी से पूछे बिना, log entry ${p.logIndex} से जवाब देता है: ${p.operationName}। जवाब stale हो सकता है।`,
    forwarded: (p) => `${p.place} अपने leader, ${p.peerName}, को भेजता है: ${p.operationName}।`,
    gathering: (p) =>
      `${p.place} को leader का पता नहीं, इसलिए सबसे पूछता है: ${p.totalReplicas} में से ${p.reachableCount} replica तक पहुँच है, majority के लिए ${p.quorumSize} चाहिए।`,
    refused: {
      noLeader: (p) => `${p.place} ने मना किया: ${p.operationName}। कोई leader नहीं मिला।`,
      other: (p) => `${p.place} ने मना किया: ${p.operationName}।`,
    },
    'duplicate-answered': (p) =>
      `${p.place} यह पहले ही लागू कर चुका है, इसलिए retry को वही जवाब देता है: ${p.operationName}।`,
    calls: {
      unnamed: 'रिक्वेस्ट',
      asks: (p) => `${p.place} ${p.calleeName} को “${p.action}” की कॉल भेजता है: ${p.operationName}।`,
      again: (p) =>
        `${p.place} उसी idempotency key के साथ ${p.calleeName} को “${p.action}” की कॉल फिर भेजता है: ${p.operationName}।`,
      cannot: (p) => `${p.calleeName} अभी ${p.place} को हाँ या ना नहीं कह सकता: ${p.operationName}।`,
      yes: (p) => `${p.place} को ${p.calleeName} से हाँ मिली: ${p.operationName}।`,
      no: (p) => `${p.place} को ${p.calleeName} से ना मिली: ${p.operationName}।`,
      silent: (p) =>
        `${p.place} को ${p.calleeName} से जवाब नहीं मिला, इसलिए नतीजा पता नहीं: ${p.operationName}।`,
      breaker: {
        open: (p) => `Circuit breaker open: ${p.place} ${p.calleeName} वाली हर रिक्वेस्ट मना करता है।`,
        'half-open': (p) =>
          `Circuit breaker half-open: ${p.place} एक रिक्वेस्ट से ${p.calleeName} को आज़माता है।`,
        closed: (p) =>
          `Circuit breaker closed: ${p.calleeName} ने जवाब दिया, ${p.place} फिर सब रिक्वेस्ट लेता है।`,
      },
    },
    coordinated: {
      read: (p) => `Coordinator ${p.place} ${p.peerNames} से उनका वर्ज़न माँगता है: ${p.operationName}।`,
      readAlone: (p) => `Coordinator ${p.place} सिर्फ़ अपना लोकल वर्ज़न पढ़ता है: ${p.operationName}।`,
      write: (p) => `Coordinator ${p.place} ${p.peerNames} को write भेजता है: ${p.operationName}।`,
      writeAlone: (p) =>
        `Coordinator ${p.place} write सिर्फ़ अपने पास रखता है, क्योंकि कोई और replica चालू नहीं दिखता: ${p.operationName}।`,
    },
    unavailable: (p) =>
      `Quorum नहीं है: ${p.place} को ${p.quorumSize} चालू replica चाहिए, पर गिनती ${p.reachableCount} है। मना किया: ${p.operationName}।`,
    acknowledged: {
      others: (p) => `${p.place} का quorum पूरा हुआ (${p.peerNames}): ${p.operationName}।`,
      alone: (p) => `${p.place} को किसी और replica की ज़रूरत नहीं: ${p.operationName}।`,
    },
    'timed-out': (p) =>
      `${p.place} पर quorum के इंतज़ार में timeout हुआ (मिले जवाब: ${p.replyCount}): ${p.operationName}।`,
    'hint-stored': (p) => `${p.place} ${p.peerNames} के लिए hint रखता है: ${p.operationName}।`,
    'hint-handed-off': (p) =>
      `Hinted handoff: ${p.place} ${p.peerName} को ${count(p.hintCount)} hint सौंपता है।`,
    'no-hint': (p) =>
      `${p.place} ${p.peerNames} के लिए hint नहीं रखता, क्योंकि hint window बीत चुकी है: ${p.operationName}।`,
    'read-repaired': (p) =>
      `Read repair: ${p.place} को stale वर्ज़न मिला, इसलिए ${p.peerNames} को नया वर्ज़न भेजता है: ${p.operationName}।`,
    superseded: (p) =>
      `${p.places} पर last write wins। रखा: ${p.winningVersion}। हटाया: ${p.discardedVersion}।`,
    'anti-entropy-round': (p) =>
      `Anti-entropy: ${p.places} दूसरे replica से Merkle tree ${p.isPlural ? 'मिलाते हैं' : 'मिलाता है'}।`,
    'anti-entropy-found-difference': (p) =>
      `Anti-entropy: ${p.place} और ${p.peerName} की ${count(p.differingKeyCount)} key में फ़र्क़ है। दोनों एक-दूसरे को अपने वर्ज़न भेजते हैं।`,
    suspected: (p) => `${p.place} को ${p.peerNames} से heartbeat नहीं मिला, इसलिए उन्हें बंद मान लिया।`,
    'alive-again': (p) => `${p.place} को ${p.peerNames} से फिर ख़बर मिली।`,
    cut: (p) => `केबल कटी: ${p.cables}।`,
    policy: {
      changed: (p) =>
        p.observedCondition === ''
          ? `Policy: ${p.place} ${p.action}।`
          : `Policy: ${p.place} ने देखा कि ${p.observedCondition}। अब वह ${p.action}।`,
      load: (p) => `हर सेकंड ${count(p.requestsPerSecond)} रिक्वेस्ट आ रही हैं`,
      late: (p) => `${p.percent}% जवाबों में देर हो रही है`,
      silent: (p) => `${p.peerNames} से कोई मैसेज नहीं आ रहा`,
      noneSilent: 'कोई replica चुप नहीं है',
      level: (p) => `${p.level} पर चलता है`,
      refuses: 'अपने क्लाइंट को मना करता है',
      members: (p) => `${p.peerNames} को voter बनाने को कहता है`,
      takesOver: 'takeover करता है',
      returns: 'सर्विस की अपनी सेटिंग पर लौटता है',
    },
    healed: (p) => `केबल रिपेयर हुई: ${p.cables}।`,
    switched: (p) => `Mode बदलकर ${p.mode} हुआ।`,
    died: {
      cut: (p) => `${p.messageName}: कटी केबल पर गुम (${p.cables})।`,
      loss: (p) => `${p.messageName}: रास्ते में गुम।`,
      resent: (p) => `${p.messageName}: रास्ते में गुम, दोबारा भेजना होगा।`,
      down: (p) => `${p.messageName}: ${p.receiver} बंद मिला।`,
      overload: (p) => `${p.messageName}: ${p.receiver} ने मना किया, क्योंकि queue भरी थी।`,
      block: (p) => `${p.messageName}: एकतरफ़ा partition में गुम।`,
      switch: (p) => `${p.messageName}: पहुँचने में देर हुई, mode बदल चुका था।`,
    },
    touched: {
      drop: (p) => `${p.messageName}: intervention से ड्रॉप किया गया।`,
      double: (p) => `${p.messageName}: intervention से दो बार भेजा गया।`,
      hold: (p) => `${p.messageName}: intervention से रोका गया।`,
      release: (p) => `${p.messageName}: रोक हटी।`,
    },
    messages: {
      request: (p) => `रिक्वेस्ट, ${p.operationName}`,
      copy: (p) => `Replication, ${p.operationName}`,
      vote: (p) => `Probe, ${p.operationName}`,
      answer: (p) => `जवाब, ${p.operationName}`,
      beat: (p) => `Heartbeat, ${p.operationName}`,
      repair: (p) => `रिपेयर, ${p.operationName}`,
    },
    background: {
      request: 'एक रिक्वेस्ट',
      copy: 'Replication का मैसेज',
      vote: 'वोट की रिक्वेस्ट',
      answer: 'एक जवाब',
      beat: 'एक heartbeat',
      repair: 'रिपेयर का मैसेज',
    },
    crashed: (p) =>
      p.lostWriteCount === 0
        ? `${p.place} क्रैश हुआ। मेमोरी मिट गई, डिस्क बची है।`
        : `${p.place} fsync से पहले क्रैश हुआ। जो नए रिकॉर्ड डिस्क तक नहीं पहुँचे: ${count(p.lostWriteCount)}।`,
    restarted: (p) => `${p.place} फिर चालू हुआ; डेटा डिस्क से रिकवर हुआ।`,
    invoked: {
      check: (p) =>
        `${p.clientName} का read, ${p.place} पर: ${nouns === MONEY_NOUNS ? 'बैलेंस कितना' : 'अभी क्या'} है?`,
      write: (p) => `${p.clientName} की रिक्वेस्ट, ${p.place} पर: ${p.request}।`,
      crowdPays: (p) => `क्लाइंट की रिक्वेस्ट, ${p.place} पर: ${nouns.changeSingular}।`,
      crowdChecks: (p) =>
        `क्लाइंट का read, ${p.place} पर: ${nouns === MONEY_NOUNS ? 'बैलेंस कितना' : 'अभी क्या'} है?`,
    },
    answered: {
      namedClient: (p) => `${p.clientName} को बताया गया: ${p.reply}।`,
      nothing: (p) => `${p.clientName} की रिक्वेस्ट timeout हुई: काम हुआ या नहीं, पता नहीं।`,
      crowd: (p) => `${p.place} के क्लाइंट को बताया गया: ${p.reply}।`,
      crowdNothing: (p) => `${p.place} के क्लाइंट की रिक्वेस्ट timeout हुईं।`,
    },
    'write-lost': (p) =>
      `Lost write: ${p.clientName} का ${nouns.changeName('pay', p.amount)} कन्फ़र्म हुआ था, पर अब किसी replica के पास नहीं है। ${p.cause}`,
    reunited: 'सारे replica converge हो गए।',
  },
});

/**
 * Returns the event log's messages, worded for the kind of value that the run stores, such as
 * money.
 */
export const forValueKind = (subject: ValueSubject): EventLogMessages =>
  eventLogMessages(valueNounsFor(subject));
