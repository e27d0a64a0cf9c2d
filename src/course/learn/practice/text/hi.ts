import { list, rupees } from '../../../../ui/text/format.ts';
import type { PracticeMessages } from './en.ts';

const are = (count: number): string => `${count} ${count === 1 ? 'है' : 'हैं'}`;
const replicas = (count: number): string => `${count} replica ${count === 1 ? 'है' : 'हैं'}`;

export const hi: PracticeMessages = {
  page: {
    title: 'प्रैक्टिस',
    lead: 'बताइए क्या होगा, फिर मैप पर देखिए।',
    start: 'दस सवाल शुरू कीजिए',
    reached: 'सवाल उन्हीं पाठों से आएँगे जहाँ तक आपकी पढ़ाई पहुँची है।',
    wholeCourse: 'पूरे कोर्स से दस सवाल',
    resume: 'अपना सेट जारी रखिए',
    due: (p) =>
      p.count === 1
        ? 'एक टॉपिक में ग़लती हुई थी। शुरुआत उसी से होगी।'
        : `${p.count} टॉपिक में ग़लती हुई थी। शुरुआत उन्हीं से होगी।`,
    linked: (p) => `यह सेट ${p.number} है। इस लिंक से सबको यही दस सवाल मिलेंगे।`,
    damaged: 'इस लिंक में सेट का नंबर ठीक नहीं है, इसलिए नए सवाल मिलेंगे।',
    failed: 'यह सवाल simulate नहीं हो सका। पेज दोबारा लोड करके देखिए।',
    forClass: 'क्लास के लिए',
    forClassMeans: 'एक सेट में पूरी क्लास के सवाल एक जैसे होते हैं।',
    send: 'दस सवालों का सेट भेजिए',
    tryIt: 'यह सेट ख़ुद हल कीजिए',
    interview: 'इंटरव्यू के लिए',
    interviewMeans: 'अब यही बातें अपने शब्दों में कहिए।',
    toInterview: 'इंटरव्यू के सवाल',
  },
  sitting: {
    position: (p) => `सवाल ${p.number} / ${p.total}`,
    again: (p) => `दूसरा मौक़ा ${p.number} / ${p.total}`,
    leave: 'सवालों से बाहर जाइए',
    skip: 'नतीजा दिखाइए',
    replay: 'फिर से देखिए',
    next: 'आगे',
    right: (p) => `आपने सही कहा: ${p.answer}`,
    youSaid: (p) => `आपने कहा: ${p.answer}`,
    answer: (p) => `सही उत्तर: ${p.answer}`,
    see: (p) => `${p.setting} देखिए`,
    lesson: (p) => `अध्याय ${p.number} · ${p.title}`,
    yourRun: (p) => `आपने ${p.answer} चुना। नतीजा मैप पर देखिए।`,
    otherRun: (p) => `अब मैप पर ${p.answer} का नतीजा है।`,
    further: (p) => `इसका पाठ (अध्याय ${p.number}) अभी बाक़ी है। अंदाज़ा लगाइए।`,
  },
  end: {
    score: (p) => `${p.total} में से ${p.right} जवाब सही ${p.right === 1 ? 'रहा' : 'रहे'}।`,
    set: (p) => `सेट ${p.number}`,
    retries: (p) => {
      if (p.total === 1)
        return p.right === 1 ? 'दूसरी बार यह सवाल सही हुआ।' : 'यह सवाल दूसरी बार भी ग़लत हुआ।';
      return p.right === 0
        ? 'दूसरे मौक़े में कोई जवाब सही नहीं रहा।'
        : `दूसरे मौक़े में ${p.total} में से ${p.right} जवाब सही ${p.right === 1 ? 'रहा' : 'रहे'}।`;
    },
    perfect: 'हर सेट में नए सवाल मिलते हैं।',
    comesBack: (p) =>
      `जहाँ ग़लती हुई, अगला सेट वहीं से शुरू होगा। उससे पहले ${p.count === 1 ? 'यह' : 'ये'} पाठ पढ़ लीजिए:`,
    more: 'दस और सवाल',
    marks: { right: 'सही', wrong: 'ग़लत' },
    threeMore: 'तीन और सवाल',
    revisit: 'आगे बढ़ने से पहले यह दोबारा देख लीजिए:',
  },
  modes: {
    cp: 'कभी ग़लत नहीं',
    ap: 'जवाब ज़रूर',
    letters: 'Read को R replica चाहिए, पेमेंट को R और W दोनों।',
    tunable: (p) => `Tunable: N = 5, R = ${p.read}, W = ${p.write}`,
    mode: 'Mode आप चुनिए',
    quorums: 'Tunable: R और W आप चुनिए',
  },
  tags: {
    crashed: 'बंद है',
    stale: (p) => `पुराने ${rupees(p.amount)} दिखे`,
    paidLost: (p) => `${rupees(p.amount)} का पेमेंट मिटा`,
    likesLost: (p) => `${p.amount} लाइक मिटे`,
    refused: 'मना हुआ',
    declined: 'बैलेंस कम है',
    paid: (p) => `${rupees(p.amount)} दिए`,
    sees: (p) => `${rupees(p.amount)} दिखे`,
    likes: (p) => `+${p.amount} लाइक`,
    seats: 'सीट मिली',
    passes: 'मैसेज गुज़रते हैं',
    reach: (p) => `पहुँच में ${p.size} replica`,
    before: (p) => `रिपेयर से पहले यहाँ ${p.value}`,
    overspent: (p) => `${rupees(p.initial)} में से ${rupees(p.spent)} ख़र्च`,
    soldTwice: 'एक सीट दो बार बिकी',
    initials: { asha: 'आ', ravi: 'रवि' },
    pending: 'पेंडिंग',
  },
  options: {
    only: (p) => `सिर्फ़ ${p.who} का`,
    both: 'दोनों का',
    neither: 'किसी का नहीं',
  },
  requestOptions: {
    only: (p) => `सिर्फ़ ${p.who} की`,
    both: 'दोनों की',
    neither: 'किसी की नहीं',
  },
  sides: {
    apart: (p) =>
      `${p.first} की तरफ़ ${replicas(p.firstSize)}, और ${p.second} की तरफ़ ${p.secondSize}।`,
    together: (p) => `${p.first} और ${p.second} एक ही तरफ़ हैं, और वहाँ ${replicas(p.firstSize)}।`,
  },
  majority: {
    story: 'नेटवर्क कटा है। आशा और रवि एक ही वॉलेट से एक-एक पेमेंट भेजेंगे।',
    prompt: 'किसका पेमेंट होगा?',
    why: 'CP में पेमेंट को majority चाहिए, यानी 5 में से 3 replica।',
  },
  quorum: {
    story: (p) => `नेटवर्क कटा हुआ है। ${p.reader} को बैलेंस देखना है, और ${p.payer} को पेमेंट करना है।`,
    prompt: 'किसकी रिक्वेस्ट पूरी होगी?',
    read: (p) =>
      `Read के लिए ${p.read} replica चाहिए, ${p.size < p.read ? 'पर' : 'और'} ${p.reader} के पास ${are(p.size)}।`,
    pay: (p) =>
      `पेमेंट को R और W दोनों पूरे चाहिए, यानी ${p.need} replica, ${p.size < p.need ? 'पर' : 'और'} ${p.payer} के पास ${are(p.size)}।`,
  },
  crash: {
    story: (p) =>
      `${list(p.down, 'और')} बंद ${p.down.length === 1 ? 'है' : 'हैं'}${p.cutOff[0] ? `, और ${p.cutOff[0]} का replica बाक़ियों से कट गया है` : ''}।`,
    prompt: (p) => `क्या ${p.payer} का पेमेंट होगा?`,
    yes: 'हाँ, होगा',
    no: 'नहीं होगा',
    why: (p) =>
      `CP को 5 में से 3 की majority चाहिए। ${p.crashed === 1 ? 'एक replica बंद हो' : `${p.crashed} replica बंद हों`}, तब भी 3 ही चाहिए। ${p.payer} की पहुँच में ${p.running} चालू replica हैं।`,
  },
  timeout: {
    pays: (p) => `${p.payer} ने ${rupees(p.amount)} भेजे।`,
    prompt: 'पैसों का क्या होगा?',
    debits: ['नहीं कटेंगे', 'एक बार कटेंगे', 'दो बार कटेंगे'],
    unknown: 'फ़ोन यह नहीं जान सकता: timeout का मतलब है “पता नहीं”।',
    early: {
      story: 'पेमेंट leader तक पहुँचने से पहले नेटवर्क कट गया। फ़ोन पर पेंडिंग है।',
      why: 'पेमेंट leader तक पहुँचा ही नहीं।',
    },
    late: {
      story: 'पेमेंट leader को मिला, जिसके पास majority है। फिर नेटवर्क कटा, और फ़ोन पर पेंडिंग है।',
      why: 'Majority ने पेमेंट लिख लिया था। सिर्फ़ जवाब खोया।',
    },
    same: {
      story: 'पैसे कटे, पर जवाब कट में खो गया। फ़ोन उसी id से retry करेगा।',
      why: 'Leader ने id पहचानकर सिर्फ़ जवाब दोहराया। यही idempotency है।',
    },
    new: {
      story: 'पैसे कटे, पर जवाब कट में खो गया। फ़ोन नई id से retry करेगा।',
      why: 'Leader के लिए नई id यानी नया पेमेंट। Retry उसी id से हो, तभी सुरक्षित है।',
    },
  },
  latency: {
    story: 'कोई केबल नहीं कटी है। आशा और रवि एक-एक पेमेंट भेजेंगे।',
    prompt: 'किसे कम इंतज़ार करना पड़ेगा?',
    sooner: (p) => `${p.who} को`,
    same: 'लगभग बराबर',
    cp: (p) => `CP में हर write पहले leader के पास जाता है, और ${p.who} का replica ख़ुद leader है।`,
    ap: 'AP में पास वाला replica तुरंत हाँ कह देता है, और बाक़ी replica का इंतज़ार नहीं करता।',
    waits: (p) =>
      `${p.first} को ${p.firstMs}\u00a0ms लगे, और ${p.second} को ${p.secondMs}\u00a0ms। यहाँ केबल 25 गुना धीमी हैं।`,
    within: (p) => `दोनों को ${p.waitMs}\u00a0ms के अंदर जवाब मिल गया।`,
  },
  read: {
    story: (p) =>
      `नेटवर्क कटा हुआ है। पहले ${p.payer} के फ़ोन से ${rupees(p.amount)} भेजे जाएँगे, फिर ${p.reader} को बैलेंस देखना है।`,
    prompt: (p) => `${p.reader} को क्या दिखेगा?`,
    error: 'मना होगा',
    stale: (p) =>
      `${p.payer} का पेमेंट दूसरी तरफ़ नहीं पहुँचा। AP में ${p.reader} के replica ने फिर भी जवाब दिया, और पुराने ${rupees(p.initial)} बताए। यह stale read है।`,
    fresh: (p) =>
      `दोनों एक ही तरफ़ हैं। इसलिए ${p.payer} का कन्फ़र्म हुआ पेमेंट ${p.reader} के replica तक पहुँच चुका था।`,
    unpaid: (p) =>
      `${p.payer} की तरफ़ majority नहीं है, इसलिए CP ने पेमेंट से मना कर दिया। सही बैलेंस अब भी ${rupees(p.initial)} ही है।`,
    refused: (p) =>
      `${p.reader} की तरफ़ majority नहीं है, इसलिए वहाँ ताज़ा बैलेंस का पता नहीं चल सकता। CP अंदाज़ा लगाने के बजाय मना कर देता है।`,
    hasMajority: (p) => `${p.reader} की तरफ़ majority है, इसलिए मना नहीं हुआ।`,
    neverRefuses: 'AP में नेटवर्क कटने से मना नहीं होता।',
  },
  overlap: {
    story: (p) =>
      `कोई भी केबल कट सकती है। ${p.payer} का पेमेंट कन्फ़र्म होने के बाद ${p.reader} को बैलेंस देखना है।`,
    prompt: (p) => `क्या ${p.reader} को पुराना बैलेंस दिख सकता है?`,
    can: 'हाँ, दिख सकता है',
    cannot: 'नहीं, कभी नहीं',
    apart: (p) =>
      `पेमेंट ${p.write} replica तक पहुँचा। ${p.reader} ने ${p.write === 4 ? 'पाँचवें' : `${p.read} दूसरे`} replica से बैलेंस पढ़ा, जहाँ पेमेंट पहुँचा नहीं था। R + W = ${p.sum} है, जो N = 5 से ज़्यादा नहीं।`,
    shared: (p) =>
      `R + W = ${p.sum} है, जो N = 5 से ज़्यादा है। इसलिए कोई भी R replica लीजिए, एक में पेमेंट ज़रूर होगा। यहाँ ${p.reader} को R से कम replica मिले, तो मना हुआ।`,
  },
  race: {
    atOnce: (p) =>
      `वॉलेट में ${rupees(p.initial)} हैं। आशा और रवि एक ही पल में ${rupees(p.amount)}-\u2060${rupees(p.amount)} का पेमेंट भेजेंगे।`,
    inTurn: (p) =>
      `वॉलेट में ${rupees(p.initial)} हैं। आशा और रवि बारी-बारी से ${rupees(p.amount)}-\u2060${rupees(p.amount)} का पेमेंट भेजेंगे।`,
    prompt: 'कितने पेमेंट कन्फ़र्म होंगे?',
    one: 'सिर्फ़ एक',
    both: 'दोनों',
    noLock: (p) =>
      `दोनों को बैलेंस ${rupees(p.initial)} दिखा, इसलिए दोनों ने नया बैलेंस ${rupees(p.left)} लिखा। R + W > N इसे नहीं रोकता, क्योंकि quorum कोई lock नहीं है।`,
    ordered: (p) =>
      `CP में leader दोनों पेमेंट का क्रम तय करता है। दूसरे की बारी आई तो सिर्फ़ ${rupees(p.left)} बचे थे, इसलिए वह नहीं हुआ।`,
    overlap: (p) =>
      `R + W > N है, इसलिए दूसरे पेमेंट के read को पहला पेमेंट दिख गया। सिर्फ़ ${rupees(p.left)} बचे थे, तो दूसरा पेमेंट नहीं हुआ।`,
  },
  repair: {
    story: (p) =>
      `दो पेमेंट होंगे: पहले ${p.first} का ${rupees(p.firstAmount)}, फिर ${p.second} का ${rupees(p.secondAmount)}। उसके बाद केबल रिपेयर होंगी।`,
    prompt: 'किसका पेमेंट कन्फ़र्म होकर भी मिट जाएगा?',
    promptAfterRepair: 'रिपेयर के बाद किसका पेमेंट मिट जाएगा?',
    of: (p) => `${p.who} का`,
    overwritten: (p) =>
      `कट के समय दोनों अलग-अलग तरफ़ थे। Last write wins से ${p.second} का बाद वाला बैलेंस, ${rupees(p.left)}, बचा। उसमें ${p.first} का पेमेंट शामिल नहीं था।`,
    builtOn: (p) =>
      `कट के समय दोनों एक ही तरफ़ थे, इसलिए ${p.second} को ${p.first} के पेमेंट के बाद बचे ${rupees(p.initial - p.firstAmount)} दिखे। दूसरा पेमेंट उसी में से हुआ: ${p.initial - p.firstAmount} − ${p.secondAmount} = ${p.left}।`,
    refused: (p) =>
      `${p.payer} की तरफ़ majority नहीं थी, इसलिए CP ने वह पेमेंट नहीं लिया। वह कन्फ़र्म ही नहीं हुआ, तो कुछ मिटा भी नहीं।`,
    noSum: 'रिपेयर पर दोनों तरफ़ के बदलाव जोड़े नहीं गए।',
  },
  clock: {
    story: (p) =>
      `${p.who} के replica की घड़ी ${p.minutes} मिनट आगे है। दो पेमेंट होंगे: पहले ${p.first} का ${rupees(p.firstAmount)}, उसके तुरंत बाद ${p.second} का ${rupees(p.secondAmount)}।`,
    prompt: 'रिपेयर पर last write wins से बैलेंस कितना होगा?',
    earlierWins: (p) =>
      `Last write wins में timestamp देखा जाता है। ${p.first} का पेमेंट पहले हुआ, पर घड़ी आगे होने से वही नया माना गया। ${p.second} का पेमेंट मिट गया।`,
    laterWins: (p) =>
      `Last write wins में timestamp देखा जाता है। ${p.second} का पेमेंट बाद में हुआ और उसके replica की घड़ी भी आगे थी, इसलिए वही बचा।`,
  },
  merge: {
    stored: {
      merge: 'पोस्ट के लाइक CRDT counter में रखे हैं।',
      'last-writer': 'इस पोस्ट के लाइक पर last write wins लागू है।',
    },
    story: (p) =>
      `पहले ${p.first} की तरफ़ ${p.firstLikes} लाइक आएँगे, फिर ${p.second} की तरफ़ ${p.secondLikes}।`,
    prompt: 'केबल रिपेयर होने पर कुल कितने लाइक होंगे?',
    likes: (p) => `${p.count} लाइक`,
    added: (p) =>
      `CRDT counter हर replica के लाइक अलग गिनता है, और फिर उन्हें जोड़ देता है: ${p.initial} + ${p.firstLikes} + ${p.secondLikes} = ${p.count}। कोई लाइक नहीं खोया।`,
    overwritten: (p) =>
      `Last write wins से बाद वाली गिनती बची: ${p.initial} + ${p.secondLikes} = ${p.count}। कट के समय ${p.first} की तरफ़ आए ${p.firstLikes} लाइक मिट गए।`,
  },
  survive: {
    story: (p) =>
      `${p.payer} का पेमेंट होना ही चाहिए। उसके बाद ${p.reader} को भले ही मना हो, पर पुराना बैलेंस नहीं दिखना चाहिए।`,
    prompt: 'R और W कितने रखें?',
    option: (p) => `R\u00a0=\u00a0${p.read}, W\u00a0=\u00a0${p.write}`,
    refused: (p) =>
      `पेमेंट को R और W दोनों पूरे चाहिए, यानी ${p.need} replica। ${p.payer} के पास ${are(p.size)}, इसलिए पेमेंट नहीं हुआ।`,
    stale: (p) =>
      `R = ${p.read} था, तो ${p.reader} वाले हिस्से ने अकेले जवाब दे दिया। वहाँ पेमेंट नहीं पहुँचा था, इसलिए पुराना बैलेंस दिखा।`,
    safe: (p) =>
      `${p.payer} की तरफ़ ${p.size} replica हैं, जो R और W दोनों के लिए काफ़ी हैं। ${p.reader} की तरफ़ ${are(p.rest)}, यानी R से कम, इसलिए पुराना बैलेंस दिखाने की जगह मना हुआ।`,
    whyRight: (p) =>
      `तब ${p.payer} की तरफ़ R और W दोनों पूरे होते हैं। ${p.reader} की तरफ़ R पूरा नहीं होता, तो पुराना बैलेंस नहीं दिखता।`,
  },
  product: {
    prompt: 'इसके लिए कौन-सा mode ठीक है?',
    wallet: {
      story: 'आपको एक वॉलेट बनाना है। नेटवर्क कटने पर भी बैलेंस से ज़्यादा पैसा ख़र्च नहीं होना चाहिए।',
      cp: (p) =>
        `CP में बैलेंस से ज़्यादा ख़र्च नहीं हुआ। इसकी क़ीमत: ${p.who} की तरफ़ majority नहीं है, इसलिए उसका पेमेंट नहीं हो सका।`,
      ap: (p) =>
        `AP में दोनों पेमेंट कन्फ़र्म हुए। इसकी क़ीमत: ${rupees(p.initial)} के वॉलेट से ${rupees(p.spent)} ख़र्च हो गए।`,
      whyRight: 'CP में सिर्फ़ majority वाली तरफ़ पेमेंट होता है, इसलिए वही पैसा दो बार ख़र्च नहीं होता।',
    },
    seats: {
      story:
        'आपको ट्रेन के टिकट बेचने हैं, और एक ही सीट बची है। नेटवर्क कटने पर भी वह दो बार नहीं बिकनी चाहिए।',
      cp: (p) =>
        `CP में सीट एक ही बार बिकी। इसकी क़ीमत: ${p.who} की तरफ़ majority नहीं है, इसलिए रिपेयर तक वहाँ बुकिंग बंद रहेगी।`,
      ap: () =>
        'AP में दोनों को जवाब मिला। इसकी क़ीमत: दोनों तरफ़ सीट ख़ाली दिखी, और एक ही सीट दो बार बिक गई।',
      whyRight: 'CP में सिर्फ़ majority वाली तरफ़ बुकिंग होती है, इसलिए सीट एक ही बार बिकती है।',
    },
    feed: {
      story:
        'आपकी सोशल फ़ीड के लाइक CRDT counter में रखे हैं। हर लाइक दर्ज होना चाहिए, भले ही गिनती कुछ देर पुरानी दिखे।',
      cp: (p) =>
        `CP में लाइक को भी majority चाहिए। ${p.who} की तरफ़ majority नहीं है, इसलिए उसका लाइक दर्ज नहीं हुआ।`,
      ap: () =>
        'AP में दोनों लाइक दर्ज हुए। ये CRDT counter में हैं, इसलिए रिपेयर पर जुड़ जाएँगे। इसकी क़ीमत: तब तक दोनों तरफ़ गिनती कम दिखेगी।',
      whyRight: 'AP में दोनों तरफ़ लाइक दर्ज होते हैं, और रिपेयर पर CRDT counter उन्हें जोड़ देता है।',
    },
    metro: {
      story:
        'आशा और रवि का मेट्रो किराया एक ही वॉलेट से कटता है। गेट हर बार खुलना चाहिए, भले ही कभी-कभार किराया न कटे।',
      cp: (p) =>
        `CP में किराये का नुक़सान नहीं हुआ। इसकी क़ीमत: ${p.who} की तरफ़ majority नहीं है, इसलिए वहाँ गेट नहीं खुला।`,
      ap: (p) =>
        `AP में दोनों गेट खुले। इसकी क़ीमत: कुल किराया ${rupees(p.spent)} था, पर रिपेयर के बाद वॉलेट से सिर्फ़ ${rupees(p.initial - p.left)} कटे।`,
      whyRight: 'AP बिना majority के भी जवाब देता है, इसलिए दोनों गेट खुलते हैं।',
    },
  },
};
