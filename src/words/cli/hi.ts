/** What the command line says, in Hindi. */
import type { CliMessages } from './en.ts';

export const hi: CliMessages = {
  unknownReason: 'वजह पता नहीं',
  usage: {
    noCommand: (p) => `"${p.name}" नाम की कोई कमांड नहीं है; ये हैं: ${p.known}।`,
    oneScenario: (p) => `एक बार में एक ही सिनेरियो: ${p.given}।`,
    whatToSimulate: (p) => `क्या सिमुलेट करना है? ${p.usage}`,
    recordsOneRun: '--history और --trace एक ही रन रिकॉर्ड करते हैं: --runs हटा दीजिए।',
    printsOnly: (p) => `--print-scenario से कुछ चलता नहीं है: ${p.option} हटा दीजिए।`,
    printsSystem:
      '--print एक सिस्टम प्रिंट करता है, कुछ चलाता नहीं: सिस्टम का नाम दीजिए, और --runs या --from मत लगाइए।',
    noClaims: (p) =>
      `${p.path} में जाँचने के लिए कोई claim नहीं है; इसकी readings simulate --json से मिलेंगी।`,
    unknownOption: (p) => `"${p.option}" नाम का कोई ऑप्शन नहीं है।`,
    wantsValue: (p) => `${p.option} के साथ वैल्यू भी दीजिए।`,
    wantsNoValue: (p) => `${p.option} कोई वैल्यू नहीं लेता।`,
    oneOf: (p) => `${p.option} इनमें से एक होता है: ${p.allowed}; "${p.given}" नहीं।`,
    whole: (p) => `${p.option}: ${p.min} से ${p.max} तक की पूर्ण संख्या होती है, "${p.given}" नहीं।`,
    until: (p) => `--until एक समय है, जैसे 60s या 500ms, ज़्यादा से ज़्यादा 86400s; "${p.given}" नहीं।`,
    setting: (p) => `--set का रूप path=value है, "${p.given}" नहीं।`,
    rows: (p) => `--only में पंक्तियों के नाम आते हैं: ${p.known}; "${p.given}" नहीं।`,
    cannotWrite: (p) => `${p.option} ${p.path} में लिख नहीं पाया (${p.reason})।`,
    cannotRead: (p) => `${p.path} पढ़ी नहीं जा सकी (${p.reason})।`,
    whatToCheck: (p) => `क्या जाँचना है? ${p.usage}`,
    oneFile: (p) => `एक बार में एक ही फ़ाइल: ${p.given}।`,
    noFile: (p) => `"${p.path}" नाम की कोई फ़ाइल नहीं है।`,
    nothingCalled: (p) =>
      `"${p.what}" नाम का न सिनेरियो है, न फ़ाइल, न लिंक; --list से बने-बनाए सिनेरियो देखिए।`,
  },
  commands: {
    serve: 'पेज को इसी कंप्यूटर पर चलाती है, और उसका पता बताती है।',
    simulate: 'सिनेरियो, सेव किया हुआ रन या लिंक चलाती है।',
    check: 'रिकॉर्ड की हुई हिस्ट्री की consistency जाँचती है।',
    swarm: 'रैंडम सिस्टम और ख़राबियों में टूटी हुई guarantee ढूँढती है।',
    systems: 'बने-बनाए सिस्टम के दावे नापकर देखती है।',
    schema: 'सिनेरियो फ़ाइलों का JSON Schema छापती है।',
  },
  serve: {
    at: (p) => `CAP Local यहाँ चल रहा है: ${p.address} (रोकने के लिए Ctrl+C)`,
    onlyHere: 'यह सिर्फ़ इसी कंप्यूटर पर खुलेगा। इसी नेटवर्क के फ़ोन पर खोलने के लिए --host 0.0.0.0 जोड़िए।',
    network: 'इसी नेटवर्क के दूसरे डिवाइस पर यह पता खोलिए:',
    firstShared: 'लिंक और QR कोड में पहला पता जाता है। अगर दूसरा पता देना हो, तो पेज उसी पते पर खोलिए।',
    noNetwork:
      'कोई नेटवर्क नहीं मिला, इसलिए अभी यह किसी और डिवाइस पर नहीं खुलेगा। Wi-Fi से जुड़िए; फिर लिंक और QR कोड में वही पता आएगा।',
    taken: (p) => `पोर्ट ${p.port} ख़ाली नहीं है। --port से दूसरा चुनिए, या --port 0 से कोई भी ख़ाली पोर्ट।`,
    forbidden: (p) =>
      `इस कंप्यूटर पर आपको पोर्ट ${p.port} की इजाज़त नहीं है। --port से 1024 या उससे ऊपर का चुनिए।`,
    cannotListen: (p) =>
      `"${p.host}" पर पेज नहीं चल पाया (${p.reason})। --host में इसी कंप्यूटर का पता दीजिए।`,
    noPage: (p) => `${p.folder} में पेज नहीं मिला। दोबारा इंस्टॉल कीजिए।`,
    notOpened: 'ब्राउज़र नहीं खुल पाया। पता ख़ुद खोल लीजिए।',
    stray: (p) => `"${p.given}" समझ नहीं आया; चलाने का तरीक़ा --help में है।`,
  },
  warnings: {
    line: (p) => `ध्यान दीजिए: ${p.text}`,
    more: (p) => `ऐसी और फ़ील्ड: ${p.n}।`,
    notSwitchable: (p) => `--mode ${p.mode} से कुछ नहीं बदलता: कोई सर्विस "switchable" नहीं है।`,
    ownLevels: (p) =>
      `--mode ${p.mode} सर्विस की अपनी वैल्यू नहीं बदलता: ${p.fields}। इन्हें सिर्फ़ --set बदलता है।`,
    seedNotPrinted: (p) => `सिनेरियो फ़ाइल में seed नहीं होता। इसे --seed ${p.seed} के साथ चलाइए।`,
    leftOut: (p) => `${p.end} s के बाद के intervention नहीं चले: ${p.n}। --until ${p.last}s से सब चलेंगे।`,
  },
  list: (p) => `${p.seconds} s, ${p.places} जगह, ${p.clients} क्लाइंट`,
  check: {
    notRead: (p) =>
      p.all === '1' ? p.what : `जो हिस्ट्री पढ़ी नहीं जा सकी: ${p.all} में से ${p.count}। पहली: ${p.what}`,
  },
  swarm: {
    result: (p) =>
      `${p.seconds} s में ${p.runs} बार चलाया: ${p.safety} बार safety टूटी, ${p.liveness} बार liveness टूटी (सिस्टम संभल नहीं पाया)`,
    first: (p) => `seed ${p.seed} में ${p.promise} टूटता है: ${p.text}`,
    otherProtocol: (p) => `${p.bug} ${p.protocol} का bug है: --protocol हटा दीजिए।`,
    found: (p) => `seed ${p.seed} पर मिला, ${p.n} बार चलाने पर`,
    never: (p) => `${p.n} बार चलाया, नहीं मिला`,
    without: (p) =>
      p.broken === 0
        ? `इसके बिना ${p.n} बार चलाया, कोई guarantee नहीं टूटी`
        : `इसके बिना ${p.n} में से ${p.broken} बार कोई guarantee टूटी`,
    noLink: 'यह रन लिंक के लिए बहुत बड़ा है।',
  },
  systems: {
    holds: 'ठीक',
    fails: 'नहीं',
    range: (p) => `${p.least} से ${p.most}`,
    onAverage: (p) => `औसत ${p.range}`,
    claimed: (p) => `दावा ${p.range}`,
    measured: (p) => `नापा ${p.mean} (${p.least} से ${p.most}), ${p.runs} में से ${p.within} बार रेंज में`,
  },
  findings: {
    more: (p) => `${p.n} और`,
    reasons: 'वजह',
    money: 'पैसा',
    conserved: 'हिसाब सही',
    made: (p) => `हिसाब ग़लत: ${p.sum} हवा से बन गए`,
    gone: (p) => `हिसाब ग़लत: ${p.sum} ग़ायब हैं`,
    onAccounts: (p) => `खातों में पहले ${p.atFirst}, अब ${p.now}`,
    onTheWay: (p) => `${p.sum} रास्ते में`,
    paidOut: (p) => `${p.sum} दुकानों को गए`,
    saga: 'saga',
    noIsolation: 'saga में isolation नहीं होता',
    spentCredit: (p) =>
      `${p.account} ने ${p.sum} उस क्रेडिट से ख़र्च किए जो बाद में रद्द हुआ; अब बैलेंस ${p.balance}`,
    invariants: 'invariants',
    noBreach: 'कोई नहीं टूटा',
    breached: (p) =>
      `${p.name} टूटा (${p.by}), ${p.promised ? 'जबकि guarantee थी' : 'guarantee नहीं थी'}`,
    leader: 'leader',
    leaderIs: (p) => `${p.changes} बार बदला; ${p.ms} ms कोई leader नहीं था`,
    differs: 'अब भी अलग',
    differences: {
      retries: 'retry किया गया write यहाँ एक ही बार लागू होता है; असली सिस्टम में दोबारा लागू होता है',
    },
    skipped: (p) =>
      `क्लाइंट एक समय पर एक ही जवाब का इंतज़ार करता है, इसलिए ${p.n} रिक्वेस्ट नहीं गईं: ${p.requests}। इन्हें बाद में भेजिए, या दूसरे क्लाइंट से।`,
    request: (p) => `${p.at} s पर ${p.client} का ${p.request} (${p.key})`,
    full: (p) => `साइज़ की लिमिट आ गई: ${p.keys}।`,
    fullKey: (p) => `${p.key} में ${p.limit} एंट्री तक ही आती हैं, ${p.failed} और write फ़ेल हुए`,
    inRuns: (p) => `ऐसा ${p.runs} बार हुआ, पहली बार seed ${p.seed} पर: ${p.text}`,
    shareIgnored: (p) => `${p.path}: "join" जब तक "merge" न हो, "share" से कोई रोक नहीं लगती।`,
  },
  report: {
    run: 'रन',
    runIs: (p) => `${p.scenario}, ${p.mode}, seed ${p.seed}`,
    defaults: 'डिफ़ॉल्ट',
    asShipped: 'etcd, Cassandra और Dynamo के असली डिफ़ॉल्ट',
    asShippedExcept: (p) =>
      `etcd, Cassandra और Dynamo के असली डिफ़ॉल्ट; सिनेरियो की अपनी वैल्यू: ${p.own}`,
    time: 'समय',
    timeIs: (p) => `${p.seconds} s का सिमुलेशन ${p.wall} ms में`,
    events: 'इवेंट',
    eventsAre: (p) => `${p.count}, ट्रेस ${p.hash}`,
    operations: 'ऑपरेशन',
    operationsAre: (p) =>
      `${p.all}: ok ${p.ok}, declined ${p.declined}, failed ${p.failed}, unknown ${p.unknown}`,
    answered: 'availability',
    nothingAsked: 'कोई रिक्वेस्ट नहीं आई',
    story: 'consistency',
    verdicts: {
      none: 'जाँचने के लिए कोई ऑपरेशन नहीं हुआ',
      noRegisters: 'linearizability की जाँच नहीं हुई: कोई ऑपरेशन register पर नहीं था',
      ok: 'linearizable (जैसे एक ही कॉपी हो)',
      okInPart: (p) => `सिर्फ़ register पर linearizable (ऑपरेशन: ${p.n})`,
      violated: (p) => `linearizable नहीं: ${p.count} violation`,
      unknown: 'फ़ैसला नहीं हुआ',
    },
    unchecked: 'जाँच नहीं हुई',
    uncheckedAre: (p) => `CRDT या पेमेंट पर ${p.n} ऑपरेशन; ये key register नहीं हैं (${p.keys})`,
    stale: 'stale reads',
    staleAre: (p) => `${p.reads}; lost writes: ${p.lost}`,
    agree: 'convergence',
    agreeAfter: (p) => `रिपेयर के ${p.millis} ms बाद replica converge हुए`,
    agreeSince: (p) => `${p.seconds} s तक के हर write पर replica मेल खाते हैं`,
    agreeNot: 'नेटवर्क ठीक था, फिर भी replica आख़िर तक अलग रहे',
    agreeNotYet: 'फ़ैसला नहीं हुआ: रन किसी ख़राबी के दौरान, या उसके तुरंत बाद ख़त्म हो गया',
    read: 'read latency',
    write: 'write latency',
    latency: (p) => `p50 ${p.median}, p99 ${p.p99}`,
    messages: 'मैसेज',
    messagesAre: (p) => `${p.sent} भेजे, ${p.delivered} पहुँचे, ${p.lost} खो गए`,
    link: 'लिंक',
    noLink: 'लिंक के लिए बहुत बड़ा',
    runs: (p) => `${p.scenario}, ${p.mode}: ${p.runs} बार चलाया`,
  },
};
