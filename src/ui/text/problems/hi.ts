import { formatSimTime, rupees } from '../format.ts';
import type { ProblemMessages } from './en.ts';

const isIt = ({ suggestedValue }: { readonly suggestedValue: string }): string =>
  suggestedValue === '' ? '।' : `; क्या ${suggestedValue} लिखना था?`;

export const hi: ProblemMessages = {
  protocol: {
    syntax: (p) => `Syntax ग़लत है: ${p.detail}।`,
    'no-handler': (p) => `कोड में ${p.detail} नाम का function चाहिए।`,
    unavailable: (p) =>
      `Replica में ${p.detail} नहीं होता। सादे function लिखिए, और node.now, node.setTimer, node.send और node.disk से काम लीजिए।`,
    'shared-variable': (p) =>
      `Shared variable (${p.detail}): एक replica से दूसरे तक सिर्फ़ मैसेज जा सकते हैं। जो बदलता है उसे node.state में रखिए, बाक़ी const में।`,
    exception: (p) => `कोड में error आया: ${p.detail}।`,
    'bad-argument': (p) => `${p.operation} को ग़लत argument मिला: ${p.detail}।`,
    expected: {
      replica: (p) => `Replica का नंबर दीजिए, 0 से ${p.limit} तक, जैसे node.others में से कोई एक।`,
      index: '0 या उससे बड़ी पूरी संख्या दीजिए। सूची में गिनती 0 से शुरू होती है।',
      length: (p) => `जितनी entries रखनी हैं वह गिनती दीजिए, 0 से ${p.limit} तक।`,
      delay: (p) =>
        `0 से ${p.limit} तक मिलीसेकंड दीजिए, छोटा समय पहले: node.setTimer('election', 150, 300)।`,
      timerName:
        "टाइमर का नाम होता है, callback नहीं। node.setTimer('retry', 100) लिखिए, और काम onTimer(node, name) में कीजिए।",
      key: 'request.key दीजिए, या node.keys() में से कोई एक।',
      sameKey: 'Version उसी वॉलेट का होना चाहिए जिसकी रिक्वेस्ट है। node.get(request.key) से शुरू कीजिए।',
      time: 'कोई संख्या दीजिए, जैसे node.now, या इसे छोड़ दीजिए।',
      message: "कोई मैसेज दीजिए, जैसे { type: 'hello' }।",
      request: 'onRequest को जो रिक्वेस्ट मिली थी, वही पूरी और बिना बदले दीजिए।',
      version: 'पूरा version दीजिए, जैसा node.get या node.apply ने लौटाया था।',
    },
    inField: (p) => `${p.fieldPath} को न रखा जा सकता है, न भेजा जा सकता है।`,
    warnings: {
      reset: (p) =>
        `${p.detail} हर इवेंट पर नया बनता है, इसलिए हर बदलाव भूल जाता है। जो बदलता है उसे node.state में रखिए।`,
      'no-sender':
        'दूसरा parameter भेजने वाले का नंबर है, मैसेज नहीं। onMessage(node, from, message) लिखिए।',
      'own-version':
        'कोड version की वैल्यू ख़ुद लिख रहा है। Checker नहीं जान सकता कि उसमें कौन-सी रिक्वेस्ट शामिल हैं, इसलिए सही रक़म भी ग़लत मानी जाती है। Version को node.apply(request, version) से बनाइए।',
      'second-reply':
        'इस replica ने एक रिक्वेस्ट का जवाब दो बार दिया। क्लाइंट वही जवाब लेता है जो पहले पहुँचता है।',
    },
    'bad-declaration': (p) =>
      `raftState सिर्फ़ पढ़ सकता है। उसे role (follower, candidate या leader), term, commitIndex और ऐसा log लौटाना है जिसकी हर entry में term हो। यहाँ यह मिला: ${p.detail}।`,
    'empty-declaration':
      'क्लाइंट को जवाब तो मिले, पर raftState में या तो leader कभी नहीं दिखा, या commit हुई entry। इनके बिना Raft की safety properties जाँची नहीं जा सकतीं। Replica का मौजूदा role, log और commitIndex लौटाइए।',
    'no-declaration':
      'यह कोर्स Raft की safety properties जाँचता है, इसलिए शुरुआती कोड की तरह “export function raftState(node)” होना ज़रूरी है।',
    'not-applied': 'Write के जवाब में वही version दीजिए जो node.apply ने उसके लिए बनाया।',
    'wrong-replica': (p) =>
      `यह रिक्वेस्ट replica ${p.detail} को मिली थी, इसलिए जवाब वहीं से जा सकता है। नतीजा उसे मैसेज में भेजिए।`,
    'not-json': (p) =>
      `State और मैसेज JSON होने चाहिए, और JSON में ${p.detail} नहीं होता। सादे object, array, string और संख्याएँ रखिए।`,
    'endless-loop': (p) =>
      `Endless loop: एक इवेंट में ${p.limit} से ज़्यादा स्टेप लगे। इंतज़ार करना हो तो return कीजिए, और टाइमर या मैसेज आने पर आगे बढ़िए।`,
    recursion: 'Recursion बहुत गहरा हो गया: stack overflow हुआ।',
    memory: (p) => `मेमोरी भर गई: sandbox में ${p.limit} MB हैं।`,
    'too-much-work': (p) =>
      `बहुत ज़्यादा काम: एक replica ने सिमुलेशन के 100 ms में ${p.limit} से ज़्यादा स्टेप चलाए। कहीं हर टाइमर या मैसेज पर लंबा लूप तो नहीं चल रहा?`,
    'message-storm': (p) =>
      `Message storm: एक replica ने एक सेकंड में ${p.limit} मैसेज और टाइमर, या ${p.megabytes} MB, की सीमा पार कर दी। कहीं हर मैसेज से और मैसेज तो नहीं बन रहे?`,
    'too-many-timers': (p) => `एक replica पर ${p.limit} से ज़्यादा टाइमर चल रहे हैं।`,
    'too-large': (p) => `${p.detail} बहुत बड़ा है: इसमें ${p.limit} से ज़्यादा अक्षर हैं।`,
    atLine: (p) => `लाइन ${p.line}: ${p.text}`,
  },
  link: (p) => `यह लिंक नहीं खुल सकता। ${p.reason} आपका रन वैसा ही है।`,
  file: (p) => `यह फ़ाइल नहीं खुल सकती। ${p.reason} आपका रन वैसा ही है।`,
  systemOmitted: (p) => `सिनेरियो अपने सिस्टम के बिना खुला है: उसके डेमो, टेबल और टेक्स्ट नहीं हैं। ${p.reason}`,
  systemPartsOmitted: (p) => `सिस्टम के ये हिस्से छोड़ दिए गए: ${p.parts}। पहली गड़बड़: ${p.reason}`,
  whole: 'पूरी फ़ाइल',
  line: (p) => `लाइन ${p.line}`,
  column: (p) => `लाइन ${p.line}, कॉलम ${p.column}`,
  'not-json': 'टेक्स्ट JSON नहीं है।',
  flaws: {
    empty: 'फ़ाइल ख़ाली है।',
    beginning: (p) => `सिनेरियो { से शुरू होता है, “${p.foundText}” से नहीं।`,
    'cut-off':
      'सब कुछ बंद होने से पहले ही टेक्स्ट ख़त्म हो जाता है: फ़ाइल अधूरी है, या कोई } या ] छूट गया। पूरी फ़ाइल दोबारा कॉपी कीजिए।',
    more: (p) => `सिनेरियो “${p.foundText}” से पहले ख़त्म हो जाता है; आगे का टेक्स्ट हटाइए।`,
    comma: (p) => `“${p.foundText}” से पहले कॉमा छूट गया।`,
    colon: (p) => `“${p.foundText}” से पहले कोलन (:) छूट गया।`,
    closing: (p) => `इस ${p.foundText} से पहले ${p.foundText === '}' ? ']' : '}'} छूट गया।`,
    nothing: (p) => `“${p.foundText}” से पहले कोई वैल्यू या फ़ील्ड छूट गई।`,
    'curly-quotes': 'घुमावदार कोट (“ ”) की जगह सीधे कोट (") लिखिए।',
    'single-quotes': 'सिंगल कोट (\') की जगह डबल कोट (") लिखिए।',
    'doubled-quotes':
      'कोट दो-दो बार हैं, जैसे स्प्रेडशीट में होते हैं। हर "" की जगह " लिखिए, और पूरी लाइन के बाहर के कोट हटाइए।',
    'inner-quotes': (p) =>
      `टेक्स्ट “${p.foundText}” से पहले ख़त्म हो जाता है। टेक्स्ट के अंदर कोट को \\" लिखिए।`,
    'open-quotes': 'इस टेक्स्ट का आख़िरी कोट उसी लाइन में नहीं है।',
    'open-comment': 'यह कमेंट ख़त्म नहीं होता; इसके बाद */ लिखिए।',
    'bare-name': (p) => `${p.foundText} को कोट में लिखिए: "${p.foundText}"।`,
    'bare-unit': 'यूनिट वाला समय कोट में लिखिए, जैसे "15 ms"।',
    number: (p) =>
      `“${p.foundText}” यहाँ नंबर नहीं है। 0.05 या 15000 जैसा लिखिए: पॉइंट के साथ, बीच में कॉमा या स्पेस नहीं, आगे 0 या + नहीं।`,
    word: (p) => `“${p.foundText}” कोई वैल्यू नहीं है। नंबर, कोट में टेक्स्ट, true या false लिखिए।`,
    escape: '\\ से यहाँ स्पेशल कैरेक्टर शुरू होता है। सिर्फ़ \\ के लिए \\\\ लिखिए।',
  },
  'too-busy': (p) => `${p.fieldPath}: इससे हर सेकंड ${p.limit} से ज़्यादा मैसेज बनेंगे, इतना हम नहीं चलाते।`,
  'too-large': (p) => `${p.fieldPath} बहुत बड़ा है; ज़्यादा से ज़्यादा ${p.limitText}।`,
  most: {
    characters: (p) => `${p.limit} अक्षर`,
    items: (p) => `${p.limit} entry`,
    levels: (p) => `${p.limit} ब्रैकेट, एक के अंदर एक`,
    operations: (p) => `एक रन में ${p.limit} read और write`,
    setups: (p) => `variant, strategy, mode और settings के ${p.limit} अलग मेल`,
    here: (p) => `${p.limit} ही`,
  },
  unfit: (p) => `${p.fieldPath} में चाहिए: ${p.expected}${p.received && `; ${p.received} नहीं`}।`,
  expected: {
    atLeast: (p) => `कम से कम ${p.value}`,
    atMost: (p) => `ज़्यादा से ज़्यादा ${p.value}`,
    oneOf: (p) => `इनमें से एक: ${p.allowedValues}`,
    codes: {
      id: 'अक्षर, अंक, ख़ाली जगह, - और _, ज़्यादा से ज़्यादा 40, पहला अक्षर या अंक',
      word: 'अंग्रेज़ी अक्षर, अंक, - और _, ज़्यादा से ज़्यादा 40, पहला अक्षर या अंक',
      key: 'अंग्रेज़ी अक्षर, अंक, -, _ और :, ज़्यादा से ज़्यादा 64, पहला अक्षर या अंक',
      title: 'एक लाइन का टेक्स्ट, ज़्यादा से ज़्यादा 60 अक्षर',
      unreserved: 'constructor, prototype या __proto__ के अलावा कोई नाम',
      line: 'एक लाइन का टेक्स्ट, बिना control character के',
      operand: 'कोई संख्या, या ऐसी reading जिसका नाम ok, declined, failed या unknown न हो',
      whole: 'पूर्ण संख्या',
      µs: 'पूरे माइक्रोसेकंड',
      time: 'us, ms, s, min या h में समय, जैसे "15 ms", या माइक्रोसेकंड की संख्या, जैसे 15000',
      patience: 'समय, जैसे "15 ms", कभी नहीं के लिए 0, या read latency का percentile, जैसे "99p"',
      share: '0 से 1 तक, ज़्यादा से ज़्यादा छह दशमलव',
      level: 'Level, जैसे ONE, QUORUM या ALL, या replica की गिनती',
      'set-path': 'fibres.ID.loss, fibres.ID.extra, hosts.ID.disk या waitingRoom.rate',
      number: 'नंबर',
      string: 'टेक्स्ट',
      boolean: 'true या false',
      Array: 'लिस्ट',
      Object: 'फ़ील्ड का ग्रुप',
    },
  },
  'too-few': (p) => `${p.fieldPath}: कम से कम एक चाहिए।`,
  'unknown-field': (p) => `${p.fieldPath} फ़ील्ड को हम नहीं जानते।`,
  missing: (p) => `${p.fieldPath} नहीं मिला।`,
  duplicate: (p) => `${p.fieldPath}: “${p.id}” दो बार आया है।`,
  whats: {
    calls: 'कॉल',
    applied: 'कॉल',
    notApplied: 'कॉल',
    duplicated: 'कॉल',
    'service-host': 'इस सर्विस का host',
    'timeline-entry': 'timeline की entry',
  },
  'unknown-reference': (p) => `${p.fieldPath}: ${p.entityKind} “${p.id}” यहाँ नहीं है।`,
  choices: (p) => `इनमें से चुनिए: ${p.allowedValues}।`,
  noChoices: 'इस सिनेरियो में एक भी नहीं है।',
  unreachable: (p) => `${p.fieldPath}: “${p.id}” को बाक़ी से कोई केबल नहीं जोड़ती।`,
  endless: (p) =>
    `${p.fieldPath} वापस stage “${p.id}” पर ले जाता है, इसलिए पेमेंट शायद कभी ख़त्म न हो। call दोबारा भेजनी हो तो backoff लिखिए।`,
  'not-served': (p) =>
    `${p.fieldPath}: सर्विस “${p.service}” में “${p.key}” नाम की ऐसी कोई key नहीं है जिस पर ${p.operation} चले।`,
  'bad-layout': (p) =>
    `${p.fieldPath}: "${p.received}" कोई layout नहीं है। कुल गिनती दीजिए, या ${p.places} में हर जगह की: एक जगह 0 से ${p.mostInPlace}, कुल 1 से ${p.mostInAll}।`,
  'fixed-layout': (p) =>
    `${p.fieldPath}: layout सिर्फ़ इन सिनेरियो में बदलता है: ${p.scenarios}। बाक़ी में उनके hosts बदलिए।`,
  'too-many-copies': (p) =>
    `${p.fieldPath}: quorum के लिए ${p.quorumSize} replica चाहिए, पर हैं सिर्फ़ ${p.replicaCount}।`,
  contradicts: (p) => `${p.fieldPath} और ${p.otherField} साथ में नहीं हो सकते।`,
  contradictions: {
    above: (p) => `${p.fieldPath} की वैल्यू ${p.otherField} से ज़्यादा है।`,
    below: (p) => `${p.fieldPath} की वैल्यू ${p.otherField} से कम है।`,
    same: (p) => `${p.fieldPath} और ${p.otherField} एक ही हैं; दो अलग चाहिए।`,
    differ: (p) => `${p.fieldPath} और ${p.otherField} एक ही होने चाहिए।`,
    lengths: (p) => `${p.fieldPath} और ${p.otherField} में entry बराबर होनी चाहिए।`,
    together: (p) => `${p.fieldPath} और ${p.otherField} साथ आते हैं: दोनों लिखिए, या कोई नहीं।`,
    either: (p) => `${p.fieldPath} और ${p.otherField} में से एक ही लिखिए।`,
    'serial-mixed': (p) =>
      `${p.fieldPath} Paxos माँगता है, इसलिए ${p.otherField} का level भी वही होना चाहिए: दोनों SERIAL, या दोनों LOCAL_SERIAL। Read Paxos से तभी जा सकता है जब write भी उसी Paxos से जाएँ।`,
    'serial-sloppy': (p) =>
      `${p.fieldPath} Paxos माँगता है, इसलिए ${p.otherField} "strict" होना चाहिए: दो sloppy quorum हमेशा overlap नहीं करते।`,
    'serial-merging': (p) =>
      `${p.fieldPath} Paxos माँगता है, जो हर write को एक क्रम में रखता है, पर ${p.otherField} में CRDT है, जो उन्हें merge करता है। CRDT को अलग सर्विस दीजिए।`,
    'serial-age': (p) =>
      `${p.fieldPath} Paxos माँगता है, जिसके read staleness नहीं बताते: ${p.otherField} हटा दीजिए।`,
    'serial-switch': (p) =>
      `${p.fieldPath} रन के बीच में Paxos (${p.otherField}) पर स्विच करता है, जब replica पहले से अलग हो सकते हैं। SERIAL और LOCAL_SERIAL शुरू से ही चालू होने चाहिए।`,
    'serial-policy': (p) =>
      `${p.fieldPath} रन के बीच में Paxos शुरू या बंद कर देगा (${p.otherField})। SERIAL और LOCAL_SERIAL पूरे रन के लिए होते हैं, इसलिए policy इन्हें न लगा सकती है, न हटा सकती है।`,
    'no-levels': (p) =>
      `${p.fieldPath} consistency level तय करता है, पर ${p.otherField} Raft चलाता है, जिसमें level नहीं होते: हर write को majority चाहिए। यह entry बंद कीजिए, या tunable mode लीजिए।`,
    'not-local': (p) =>
      `${p.fieldPath} सिर्फ़ local read पर लागू होता है। ${p.otherField} को "local" कीजिए, या यह सेटिंग हटा दीजिए।`,
    'no-voters': (p) =>
      `${p.fieldPath} voter बदलता है, पर ${p.otherField} के प्रोटोकॉल में voter होते ही नहीं। यह entry बंद कीजिए, या cp mode लीजिए।`,
    'wallets-only': (p) =>
      `${p.fieldPath} में जो mode है, उसमें सिर्फ़ वॉलेट रहते हैं। ${p.otherField} से बाक़ी तरह का डेटा हटाइए, या दूसरा mode चुनिए।`,
    'nobody-keeps': (p) =>
      `${p.fieldPath} में "outside" है, और क्लाइंट ${p.otherField} में हर मशीन से पूछते हैं: replica बनने के लिए कोई मशीन नहीं बचती।`,
  },
  other: (p) => `${p.fieldPath} सही नहीं है।`,
  doubts: {
    'too-fast': (p) =>
      `${p.fromPlace}–${p.toPlace}, ${p.distance}: फ़ाइबर में एक तरफ़ कम से कम ${p.minLatency} लगते हैं${isIt(p)}`,
    'no-time': (p) =>
      `${p.configuredTime} में जवाब नहीं आ सकता: round trip में कम से कम ${p.minLatency} लगते हैं${isIt(p)}`,
    'no-leader': (p) =>
      `${p.configuredTime} में leader नहीं चुना जा सकता: majority तक round trip में कम से कम ${p.minLatency} लगते हैं${isIt(p)}`,
    exchanged: (p) =>
      `${p.fromPlace} से ${p.toPlace} की दूरी ${p.distance} बनती है; क्या उसके lat और lon आपस में बदल गए हैं?`,
    'too-short': (p) => `पूरा रन ${p.configuredTime} का है${isIt(p)}`,
    'in-vain': (p) =>
      `${p.configuredTime} पर हर केबल रिपेयर हो जाती है, पहली रिक्वेस्ट से भी पहले${isIt(p)}`,
    'too-soon': (p) => `यह शुरू होने के ${p.configuredTime} बाद है${isIt(p)}`,
    'heals-early': (p) => `${p.fibre} यहाँ रिपेयर होती है, पर कटती बाद में है, ${p.configuredTime} पर।`,
    'unused-text': (p) =>
      `टेक्स्ट “${p.offendingName}” कहीं इस्तेमाल नहीं होता, इसलिए कभी नहीं दिखेगा। क्या key ग़लत लिखी है?`,
    'needs-setting': (p) =>
      `“${p.offendingName}” का कोई असर नहीं होता: इसके लिए ${p.relatedSetting} चाहिए।`,
    overridden: (p) => `${p.relatedSetting} के साथ “${p.offendingName}” का कोई असर नहीं होता।`,
    'unused-host': (p) => `Host “${p.offendingName}” किसी सर्विस में नहीं है, इसलिए उस पर कुछ नहीं चलता।`,
    'starts-late': (p) =>
      `ये रिक्वेस्ट ${p.configuredTime} पर शुरू होती हैं, जब सिनेरियो का समय पूरा हो चुका होता है।`,
    'money-text': (p) =>
      `टेक्स्ट “${p.offendingName}” का कोई असर नहीं होता: इस key में पैसे हैं, जो हमेशा रुपये में दिखते हैं। Key का kind बदलिए, जैसे counter, या unit count के साथ ledger।`,
    'unknown-name': (p) =>
      `इस वाक्य में “${p.offendingName}” की जगह कुछ नहीं भरता; यह जैसा लिखा है वैसा ही दिखेगा।`,
    twice: (p) => `“${p.offendingName}” यहाँ दो बार है, अलग-अलग वैल्यू के साथ; आख़िरी वाली मानी गई।`,
    'no-regions': (p) =>
      `बिना “region” वाली साइटें एक ही डेटा सेंटर गिनी जाती हैं, इसलिए ${p.offendingName} उन सबके replica साथ गिनता है। हर साइट को “region” दीजिए।`,
  },
  doubted: (p) =>
    p.otherWarningCount === '0'
      ? `${p.firstWarning} “${p.editorLabel}” में यह फ़ील्ड दिखेगी।`
      : `${p.firstWarning} “${p.editorLabel}” में यह दिखेगी; ऐसी और फ़ील्ड: ${p.otherWarningCount}।`,
  newWallet: (p) => `नया रन शुरू हुआ है, वॉलेट में ${rupees(p.balance)} हैं।`,
  otherWallet: (p) => `रन ${rupees(p.balance)} से दोबारा चला है, इसलिए किसी पेमेंट का नतीजा बदल सकता है।`,
  putAside: 'आपका पिछला रन “मेरा काम” में है।',
  tooManyInterventions: (p) =>
    `यह नहीं हुआ: एक रन में ज़्यादा से ज़्यादा ${p.interventions} ख़राबियाँ और रिक्वेस्ट आती हैं। कुछ को Undo कीजिए, या फिर से शुरू कीजिए।`,
  outOfLimits: (p) => `यह नहीं हुआ। ${p.reason}`,
  cutShort: (p) =>
    `यह रन सिर्फ़ सीमा तक खुला है: ${p.interventions} ख़राबियाँ और रिक्वेस्ट, या ${p.minutes} मिनट।`,
  address: (p) => `पते में “${p.name}” लिखा है, पर यहाँ ऐसा कुछ नहीं है। देख लीजिए कि पता पूरा कॉपी हुआ है।`,
  skipped: (p) =>
    `${p.requestCount === 1 ? '1 रिक्वेस्ट नहीं भेजी गई:' : `${p.requestCount} रिक्वेस्ट नहीं भेजी गईं। पहली:`} ${p.clientName} की, ${p.time} पर। क्लाइंट एक बार में एक ही जवाब का इंतज़ार करता है, इसलिए रिक्वेस्ट बाद में भेजिए, या दूसरे क्लाइंट से।`,
  interventions: {
    'already-so': (p) =>
      `${p.time} पर “${p.interventionKind}” का कोई असर नहीं होता: जो यह माँगता है, वह पहले से ही है।`,
    'nothing-to-undo': (p) =>
      `${p.time} पर “${p.interventionKind}” का कोई असर नहीं होता: जिस ख़राबी को यह हटाता, वह उस समय है ही नहीं।`,
    'no-replica': (p) =>
      `${p.time} पर “${p.interventionKind}” का कोई असर नहीं होता: ${p.hosts} पर कोई सर्विस नहीं चलती।`,
    'not-running': (p) =>
      `${p.time} पर “${p.interventionKind}” का कोई असर नहीं होता: उस समय ${p.hosts} पर कुछ नहीं चल रहा।`,
    'not-raft': (p) =>
      `${p.time} पर “${p.interventionKind}” का कोई असर नहीं होता: voter या leader सिर्फ़ Raft (CP) में बदलते हैं, और उस समय यह सर्विस Raft नहीं चला रही।`,
    'no-leader': (p) =>
      `${p.time} पर “${p.interventionKind}” का कोई असर नहीं होता: उस समय कोई leader ही नहीं है जो काम सौंपे।`,
    'no-message': (p) =>
      `${p.time} पर “${p.interventionKind}” का कोई असर नहीं होता: ऐसा कोई मैसेज रास्ते में नहीं है।`,
    aborted: (p) =>
      `${p.time} पर “${p.interventionKind}” बीच में छोड़ दिया गया: ${p.hosts} election timeout के अंदर जवाब देकर leader के log तक नहीं पहुँचा।`,
    unfinished: (p) =>
      `${p.time} पर “${p.interventionKind}” अब तक लागू नहीं हुआ: इसके लिए quorum वाला leader चाहिए, और हर नए voter के पास पूरा log।`,
    'quorum-lost': (p) =>
      `${p.time} पर “${p.interventionKind}” से सर्विस रुक गई: बदलाव पूरा होने से पहले ${p.hosts} से संपर्क टूट गया, और नए voter quorum नहीं बना पाते। पुराने voter ठीक हैं, पर उन पर लौटना Raft में सुरक्षित नहीं है। ${p.hosts} को वापस लाइए, या takeover कीजिए।`,
  },
  moreWarnings: (p) => `ऐसी और चेतावनियाँ: ${p.warningCount}।`,
  olderEngine: 'यह रन बनने के बाद इंजन बदल गया है, इसलिए इसके आँकड़े अलग आ सकते हैं।',
  newerEngine: {
    made: 'यह रन नए इंजन से बना था।',
    same: 'यहाँ भी बिल्कुल वैसा ही चला।',
    replayed: (p) =>
      `यहाँ दोबारा चलाने पर: ${p.violationAt === null ? 'कोई violation नहीं' : `पहला violation ${formatSimTime(p.violationAt)} पर`}` +
      (p.violationAt === null && p.originalViolationAt === null
        ? ', पहले भी नहीं था।'
        : ` (पहले ${p.originalViolationAt === null ? 'कोई नहीं' : `${formatSimTime(p.originalViolationAt)} पर`} था)।`),
  },
  'not-a-link': 'यह हमारा लिंक नहीं लगता।',
  'unknown-version': 'यह इस पेज के नए version से बना है।',
  damaged: 'यह ख़राब या अधूरा पहुँचा है।',
};
