import type { CardMessages } from './en.ts';

export const hi: CardMessages = {
  card: {
    title: 'CAP समझिए',
    properties: 'तीन शब्द',
    theorem: 'थ्योरम',
    letters: {
      C: [
        'Consistency',
        'Linearizability: जैसे एक ही कॉपी हो। Write कन्फ़र्म होने के बाद किसी read को पुरानी वैल्यू नहीं मिलती।',
      ],
      A: ['Availability', 'हर चालू replica हर रिक्वेस्ट का जवाब देता है। एरर को जवाब नहीं माना जाता।'],
      P: [
        'Partition tolerance',
        'गारंटी network partition में भी टिकती है, जब एक replica के मैसेज दूसरे तक नहीं पहुँचते।',
      ],
    },
    choice: 'Partition के दौरान C या A में से एक ही बच सकता है।',
    terms: [
      ['CP', 'सही जवाब, वरना मना। जो replica quorum तक न पहुँचे, वह availability छोड़ देता है।'],
      ['AP', 'जवाब ज़रूर। Read stale हो सकता है, और टकराने वाले write या तो मर्ज होते हैं या खो जाते हैं।'],
      [
        'CA क्यों नहीं होता',
        'यह “तीन में से दो चुनिए” नहीं है। Partition बिना चुने होता है, और तब “CA” सिस्टम को भी C या A छोड़ना पड़ता है।',
      ],
      [
        'PACELC',
        'अगर Partition हो: Availability या Consistency। Else (वरना): Latency या Consistency। नेटवर्क ठीक हो, तब भी दूसरे replica के इंतज़ार में समय लगता है।',
      ],
      ['यह ACID वाला C नहीं है', 'उस C का मतलब है कि ट्रांज़ैक्शन डेटा के invariant नहीं तोड़ता।'],
    ],
    who: 'किसने क्या चुना',
    whoMeans:
      'चुनाव कंपनी का नहीं, हर तरह के डेटा का होता है। जो आम तौर पर बताया जाता है, यह उसका सरल रूप है; इनमें से किसी से हमारा संबंध नहीं।',
    chose: {
      upi: ['UPI', 'पैसे के लिए CP। अगर नतीजा पता न हो, तो पेंडिंग।'],
      paytm: ['Paytm का वॉलेट, अपने दौर में', 'एक सीमा तक AP; उसके आगे मना करता है।'],
      irctc: ['ट्रेन की सीट', 'सीट के लिए CP, समय-सारणी के लिए AP।'],
      whatsapp: ['WhatsApp', 'स्टेटस दोस्तों को बाद में दिखता है, पर लगाने वाले को तुरंत: read-your-writes।'],
      delivery: ['मैप पर राइडर', 'AP, last write wins के साथ: सबसे नई लोकेशन रहती है।'],
      flipkart: ['ऑनलाइन दुकान', 'कार्ट के लिए AP। आख़िरी पीस और पेमेंट के लिए CP।'],
      trains: [
        'स्टेशन का बोर्ड',
        'AP, या bounded staleness: पुराना समय भी काम का है, अगर दिखे कि कितना पुराना है।',
      ],
      merging: ['लाइक और साझा लिस्ट', 'AP, CRDT के साथ, जो हर write को merge करते हैं।'],
      bank: [
        'बैंक की दूसरी साइट',
        'Synchronous replication में कोई पेमेंट नहीं खोता; asynchronous तेज़ है, पर उसमें खो सकता है।',
      ],
      'cassandra-india': [
        'Cassandra',
        'हर request का अपना consistency level, और conditional write के लिए Paxos।',
      ],
      edge: [
        'Edge cache',
        'Read जल्दी मिलते हैं, पर stale हो सकते हैं; पेमेंट वॉलेट के home region तक जाता है।',
      ],
      ledgers: [
        'Blockchain',
        'Proof of work available रहता है और fork हो जाता है; वोटिंग वाली chain रुक जाती है।',
      ],
    },
    mine: 'मेरे डेटा के लिए कौन सा?',
    ask: [
      'ग़लत जवाब की क़ीमत क्या है?',
      'जवाब न मिलने की क़ीमत क्या है?',
      'क्या टकराने वाले write बाद में मर्ज हो सकते हैं?',
    ],
  },
  interview: {
    title: 'इंटरव्यू के लिए',
    means: 'बारह सवाल, हर जवाब 30 सेकंड का',
    yourself: 'पहले ख़ुद बोलिए',
    left: (p) => `बोलिए। सेकंड बाक़ी: ${p.secondsLeft}`,
    ours: 'हमारा जवाब',
    show: 'चलाकर दिखाइए',
    inSystems: 'सिस्टम में देखिए:',
    questions: {
      example: [
        'CAP को उदाहरण से समझाइए।',
        'पाँच स्टेशन बोर्ड एक समय-सारणी के replica हैं। Network partition दो को अलग कर देता है, फिर ट्रेन लेट होती है। Majority अब भी सही जवाब दे सकती है। बाक़ी दो अगर “रुकिए” कहें, तो सिस्टम linearizable रहता है: यह CP है। अगर पुराना समय दिखाएँ, तो stale read होगा: यह AP है। CAP की availability हर चालू replica से जवाब माँगती है, इसलिए दोनों की गारंटी नहीं मिल सकती।',
      ],
      shop: [
        'ऑनलाइन दुकान के लिए CP या AP?',
        'फ़ैसला हर ऑपरेशन का अलग होता है। पेमेंट और स्टॉक के आख़िरी पीस पर invariant हैं, इसलिए वहाँ atomic check-and-write चाहिए, जैसे consensus से; partition में छोटा हिस्सा मना करेगा। कार्ट, सर्च और रिव्यू AP रहेंगे: stale read सस्ता पड़ता है और कार्ट मर्ज हो जाते हैं, भले हटाया हुआ सामान लौट आए। देखना यह है कि मना करना ज़्यादा महँगा है या ग़लत हाँ कहना।',
      ],
      eventual: [
        'Eventual consistency में मुश्किल क्या है?',
        'गारंटी सिर्फ़ इतनी है कि write रुकने पर replica converge होंगे; कब और किस वैल्यू पर, यह तय नहीं। अपना ही write शायद न दिखे। Last write wins concurrent write चुपचाप मिटा देता है, और clock skew में बाद वाले भी। इसलिए read-your-writes के लिए sticky session, टकराव पकड़ने के लिए vector clock, मर्ज के लिए CRDT, और anti-entropy चाहिए। “ओवरड्राफ़्ट न हो” जैसा invariant फिर भी coordination माँगता है।',
      ],
      both: [
        'क्या C और A दोनों मिल सकते हैं?',
        'जब तक कुछ फ़ेल न हो, हाँ। पर गारंटी नहीं मिलती: partition रोका नहीं जा सकता, इसलिए “CA” कोई विकल्प नहीं है। crash से भी availability टूटती है: अगर पाँच में से तीन replica बंद हों, तो बाक़ी दो बिना quorum के मना करेंगे, क्योंकि उन्हें crash और partition एक जैसे दिखते हैं। अकेला नोड बंद या पहुँच से बाहर हो, तो किसी को जवाब नहीं मिलता।',
      ],
      acid: [
        'क्या यह ACID वाला C है?',
        'नहीं। CAP का C linearizability है: एक ऑब्जेक्ट के ऑपरेशन असली समय के हिसाब से एक क्रम में बैठते हैं, जैसे एक ही कॉपी हो। ACID का C कहता है कि ट्रांज़ैक्शन ऐप्लिकेशन के invariant नहीं तोड़ता। ACID का I ज़्यादा क़रीब है: serializability पूरे ट्रांज़ैक्शनों को क्रम देती है, पर असली समय की शर्त के बिना। यह शर्त जोड़ दें, तो strict serializability है। Stale read सारे invariant निभाकर भी linearizability तोड़ सकता है।',
      ],
      cassandra: [
        'क्या Cassandra AP है?',
        'डिफ़ॉल्ट AP है, पर हर रिक्वेस्ट का अपना consistency level है। ONE पर replica वाला हर हिस्सा जवाब देता है, भले stale हो। QUORUM पर छोटे हिस्से को एरर मिलते हैं, फिर भी यह linearizable नहीं: last write wins घड़ी पर भरोसा करता है। दो read-then-write पेमेंट वही बैलेंस पढ़कर दोनों सफल हो सकते हैं। Lightweight transaction (LWT) Paxos चलाकर इसे रोकता है; LOCAL_SERIAL पर सिर्फ़ एक डेटा सेंटर के अंदर।',
      ],
      overlap: [
        'क्या R + W > N से strong consistency मिलती है?',
        'सिर्फ़ इससे नहीं। Read और write के quorum overlap करते हैं, इसलिए read आख़िरी पूरे हुए write तक पहुँचता है। पर अगर write अधूरा हो और पढ़ने वाला write-back न करे, तो एक read को नई और अगले को पुरानी वैल्यू मिल सकती है। Sloppy quorum overlap तोड़ देता है, और clock skew में last write wins ग़लत वैल्यू चुनता है। और quorum लॉक नहीं है: compare-and-set के लिए consensus चाहिए।',
      ],
      pacelc: [
        'PACELC में नया क्या है?',
        'ठीक चलते नेटवर्क का trade-off। अगर Partition हो: Availability या Consistency; Else: Latency या Consistency। Linearizable write quorum तक round trip का इंतज़ार करता है; सिर्फ़ पास वाले replica से पूछना तेज़ है, पर stale read मिल सकता है। Partition कभी-कभी होता है, जबकि यह latency हर write पर लगती है। Abadi के हिसाब से Dynamo और Cassandra डिफ़ॉल्ट में PA/EL हैं, और HBase और VoltDB PC/EC।',
      ],
      timeout: [
        'पेमेंट timeout हो गया। अब क्या?',
        'नतीजा unknown है, फ़ेल नहीं: शायद रिक्वेस्ट खोई, शायद सिर्फ़ जवाब, या commit बाद में हो। स्टेटस पूछना चाहिए, या उसी idempotency key से retry करना चाहिए, exponential backoff और jitter के साथ। सर्वर key और डेबिट एक ही ट्रांज़ैक्शन में लिखता है, इसलिए retry को पहला नतीजा मिलता है और पैसे दोबारा नहीं कटते। जब तक इससे या reconciliation से पता न चले, ग्राहक को पेंडिंग दिखता है।',
      ],
      failures: [
        'पाँच replica कितनी ख़राबियाँ झेल सकते हैं?',
        'Raft या Paxos में दो crash: 2f + 1 replica f crash झेलते हैं। Commit और election को majority चाहिए, यानी तीन। कोई भी दो majority overlap करती हैं, इसलिए committed write नहीं खोता। अगर majority पूरे क्लस्टर की जगह सिर्फ़ पहुँच वाले replica में गिनी जाए, तो दोनों हिस्से leader चुन सकते हैं: यह split brain है। चार replica एक ही crash झेलते हैं। Byzantine fault के लिए 3f + 1 चाहिए।',
      ],
      spanner: [
        'क्या Spanner, या परफ़ेक्ट नेटवर्क, CAP को हरा देता है?',
        'नहीं; परफ़ेक्ट नेटवर्क होता ही नहीं। Partition में Spanner consistency चुनता है: write को Paxos की majority चाहिए, इसलिए छोटा हिस्सा commit नहीं कर सकता। Google के निजी नेटवर्क में partition कम होते हैं, पर नामुमकिन नहीं। अच्छा uptime CAP की availability नहीं है; वह हर चालू replica से जवाब माँगती है। TrueTime घड़ी की अनिश्चितता सीमित करके ट्रांज़ैक्शनों को असली समय का क्रम देता है; partition के पार मैसेज नहीं पहुँचाता।',
      ],
      proof: [
        'बोर्ड पर साबित कीजिए।',
        'मान लीजिए C और A दोनों हैं। दो replica में ₹500 हैं, और बीच का हर मैसेज खो जाता है। पहले पर ₹100 लिखा जाता है; availability के लिए उसे कन्फ़र्म करना होगा। फिर दूसरे को read का जवाब देना होगा। उसके लिए यह रन बिना write वाले रन जैसा है, इसलिए वह ₹500 बताता है। Linearizability टूट गई। बचने के लिए write या read को मना करना पड़ेगा, और तब availability टूटेगी।',
      ],
    },
  },
  hall: {
    present: 'दिखाइए',
    presentHint: 'फ़ुल स्क्रीन, हल्का रंग, बड़े अक्षर। क्लिकर से चलाइए।',
    subject: 'क्या दिखाना है',
    current: 'जो अभी खुला है',
    opening: 'इंट्रो',
    openingHint: 'एक वॉलेट, एक partition',
    talk: 'सवालों वाला लेक्चर',
    plan: 'लेक्चर का प्लान, जवाबों के साथ',
    notes: 'हैंडआउट और प्लान',
    own: 'आपका अपना पाठ',
    intro: 'CAP: पहले तीन शब्द',
    replicas: 'डेटाबेस कई मशीनों पर चलता है। हर मशीन पर एक replica है: डेटा की एक कॉपी।',
    begin: 'क्या डेटाबेस तीनों की गारंटी दे सकता है?',
    minutes: (p) => `${p.minutes} मिनट`,
    how: 'हर सवाल स्क्रीन पर नंबर वाले विकल्पों के साथ आता है। हाथ उठवाइए, और चाहें तो जीतने वाले विकल्प का नंबर दबाइए। नतीजा दिखाने और आगे बढ़ने के लिए क्लिकर काफ़ी है।',
    before:
      'HTTPS या localhost पर पेज क्लास से पहले एक बार खोल लीजिए, फिर वह बिना नेटवर्क के चलेगा; सादे HTTP पर ऐसा नहीं होता। अपनी शीट प्रिंट कीजिए; वह प्रोजेक्टर पर कभी नहीं आती।',
    start: 'प्रोजेक्टर पर शुरू कीजिए',
    print: 'हैंडआउट प्रिंट कीजिए',
    printOwn: 'टीचर की शीट प्रिंट कीजिए',
    columns: {
      minutes: 'मिनट',
      wall: 'स्क्रीन पर',
      ask: 'दबाने से पहले पूछिए',
      expect: 'क्लास कहेगी',
      after: 'फिर',
    },
    rows: {
      intro: [
        'C, A और P',
        'क्या डेटाबेस तीनों की गारंटी दे सकता है?',
        'कोई भी दो',
        'यह अंदाज़ा याद रखिए। अभी परखेंगे।',
      ],
      cut: ['Partition', 'साउथ अलग हो गया। पेमेंट अब कहाँ होगा?', 'कहीं नहीं', 'पाँच में से तीन majority हैं।'],
      pay: ['CP: आशा का पेमेंट', 'पैसे पूरे हैं। पेमेंट होगा?', 'हाँ', 'CP availability छोड़ देता है।'],
      repair: [
        'AP, फिर रिपेयर',
        '₹500 में से ₹700 गए। क्या बचेगा?',
        'माइनस ₹200',
        'Last write wins: आशा का डेबिट मिट गया। ₹400 का नुक़सान दुकान या बैंक का हुआ।',
      ],
      likes: ['लाइक', 'कितने लाइक खो जाएँगे?', 'दो शहरों के सारे', 'एक भी नहीं: CRDT सबको मर्ज करता है।'],
      pending: [
        'पेंडिंग',
        'फ़ोन पर फिर पेंडिंग है। रवि को क्या दिखेगा?',
        '₹600, पहले की तरह',
        'timeout का मतलब unknown है, फ़ेल नहीं।',
      ],
      sunny: [
        'PACELC',
        'Partition नहीं है। CP पेमेंट में कितना समय लगेगा?',
        'पहले जितना',
        'Latency ज़ोर से पढ़िए, और रुकिए।',
      ],
      lose: ['पहला काम, जोड़ी में', 'AP में एक पेमेंट ग़ायब करवाइए।', '', 'एक जोड़ी अपना लिंक दिखाए।'],
      levels: [
        'दूसरा काम, जोड़ी में',
        'साउथ के लिए कौन से W और R चाहिए?',
        '',
        'दूसरी जोड़ी अपना लिंक दिखाए।',
      ],
      beat: ['प्रमाण: दो छात्र, पीठ से पीठ', 'दिल्ली, आपका जवाब क्या है?', '₹500', 'और अगर पेमेंट हुआ होता?'],
      card: [
        'कार्ड',
        'आपकी ऐप में किस डेटा को CP चाहिए, किसे AP?',
        '',
        '“कोई भी दो” पर लौटिए: CA होता ही नहीं।',
      ],
    },
  },
  handout: {
    title: 'CAP: पहले अंदाज़ा, फिर नतीजा',
    print: 'हैंडआउट प्रिंट कीजिए',
    map: 'Replica और उनकी केबल; कटी केबल टूटी लाइन से बनी हैं।',
    question: 'सवाल',
    guess: 'मेरा अंदाज़ा',
    run: 'रन में',
    why: 'क्यों',
    tasks: 'ख़ुद कीजिए',
    notes: 'टीचर की शीट',
    working: 'जवाब निकाले जा रहे हैं …',
    answers: 'जवाब, जैसे रन में आए',
    proof: (p) => `seed ${p.seed} · hash ${p.traceHash}`,
    failed: 'इस डिवाइस पर जवाब निकल नहीं पाए।',
    back: 'CAP: याद रखने की बातें',
    theorem: [
      'थ्योरम (Gilbert और Lynch, 2002)',
      'जिस asynchronous नेटवर्क में मैसेज खो सकते हैं, उसमें कोई read/write डेटा ऑब्जेक्ट हर execution में availability और atomic (linearizable) consistency, दोनों की गारंटी नहीं दे सकता।',
    ],
    sketch: [
      'प्रमाण',
      'दो replica के बीच partition कीजिए। पहले को write कन्फ़र्म करना होगा, और दूसरे को उसके बाद read का जवाब देना होगा। उसे write की ख़बर नहीं, इसलिए वह पुरानी वैल्यू देगा। किसी भी रिक्वेस्ट को मना करने से availability टूटेगी।',
    ],
    terms: [
      ['Replica', 'उन नोड में से एक, जिनमें हर एक उसी डेटा की एक कॉपी रखता है।'],
      ['Linearizability', 'हर ऑपरेशन अपनी रिक्वेस्ट और जवाब के बीच किसी एक पल में लागू होता दिखता है।'],
      [
        'Quorum',
        'जितने replica का जवाब ज़रूरी है: read के लिए N में से R, write के लिए W। अगर R + W > N हो, तो दोनों overlap करते हैं; सिर्फ़ इससे linearizability नहीं मिलती।',
      ],
      ['Stale read', 'ऐसा read जिसमें उससे पहले पूरा हो चुका write नहीं दिखता।'],
      ['Eventual consistency', 'अगर write रुक जाएँ, तो सब replica एक ही वैल्यू पर आ जाते हैं।'],
      ['Last write wins (LWW)', 'टकराव में सबसे नए timestamp वाला write रहता है। बाक़ी खो जाते हैं।'],
      [
        'CRDT',
        'Conflict-free replicated data type: वही अपडेट किसी भी क्रम में मिलें, हर replica की स्थिति एक ही बनती है।',
      ],
      ['Split brain', 'Partition के दोनों हिस्से एक-दूसरे से अनजान write लेते हैं।'],
    ],
    databases: {
      title: 'असली डेटाबेस, Abadi (2012) के हिसाब से',
      columns: ['PACELC', 'Partition में', 'वरना', 'डेटाबेस'],
      PA: 'available रहता है',
      PC: 'availability छोड़ता है',
      EL: 'कम latency',
      EC: 'consistency',
      note: 'यह तब के वर्ज़न और डिफ़ॉल्ट सेटिंग की बात है। कोई प्रोडक्ट पूरा CP या AP नहीं होता: यह सेटिंग और रिक्वेस्ट पर निर्भर है।',
    },
    reading: 'आगे पढ़िए',
  },
};
