import type { en } from './en.ts';

const RAFT =
  'स्रोत: Ongaro और Ousterhout, “In Search of an Understandable Consensus Algorithm” (2014)';

export const hi: typeof en = {
  proof: {
    title: 'CAP का प्रूफ़',
    aim: 'दो रन, जिनमें एक replica फ़र्क़ नहीं कर सकता',
    credit:
      'स्रोत: Gilbert और Lynch, “Brewer’s Conjecture and the Feasibility of Consistent, Available, Partition-Tolerant Web Services” (2002), theorem 1',
    cut: 'Replica G1 और G2, दोनों के पास 0 है। Network partition में उनके बीच का हर मैसेज खो जाता है। दो रन की तुलना कीजिए।',
    write:
      'सिर्फ़ पहले रन में एक क्लाइंट 1 लिखता है। Available रहने के लिए G1 को उसे कन्फ़र्म करना पड़ेगा, चाहे G2 को पता न चले।',
    read: 'G2 को दोनों रन में वही read मिलता है, और कुछ नहीं, इसलिए जवाब भी वही है। पहले रन में 0 stale है; दूसरे में वही 0 सही है।',
    theorem:
      'कटा replica नहीं जानता कि कहीं और write हुआ या नहीं: अंदाज़ा लगाए, या चुप रहे। Partition में कोई algorithm linearizability और availability, दोनों की गारंटी नहीं दे सकता।',
  },
  'match-result': {
    title: 'मैच का नतीजा',
    aim: 'ऐलिस को स्कोर मिल गया, बाद में पूछने वाले बॉब को नहीं',
    credit:
      'स्रोत: Kleppmann, “Please stop calling databases CP or AP” (2015)। फ़र्क़: यहाँ leader एक follower के जवाब के बाद ही कन्फ़र्म करता है',
    whistle:
      'फ़ाइनल 1–0 पर ख़त्म हुआ, और रेफ़री ने यह leader पर लिखा। बाक़ी replicas, यानी followers, उससे कॉपी करते हैं। एक पीछे है।',
    alice:
      'ऐलिस पेज रीलोड करती है, और उसके follower के पास नतीजा है। मान लीजिए वह बॉब को बोलकर बता देती है: यह सिस्टम के बाहर हुआ, इसलिए इसका तीर नहीं है।',
    bob: 'उसके बाद बॉब रीलोड करता है। उसके follower पर मैच अब भी 0–0 पर चल रहा है। बाद वाले read को पुरानी वैल्यू मिली: यह linearizable नहीं है।',
    tooLate:
      'अब इस follower को भी स्कोर मिल गया, यानी replicas eventually consistent हैं। कोई केबल नहीं कटी: पीछे चल रहे follower से पढ़ना ही काफ़ी था।',
    afterwards:
      'पीछे चल रहे follower के read बिना partition भी linearizable नहीं होते: एक को नई वैल्यू दिखने के बाद दूसरे को पुरानी मिल सकती है।',
  },
  'strict-quorum': {
    title: 'Quorum के बाद भी पुरानी वैल्यू',
    aim: 'Strict quorum जो linearizable नहीं है, और write-back',
    credit:
      'स्रोत: Kleppmann, “Designing Data-Intensive Applications” (2017), figure 9-6। Write-back: Attiya, Bar-Noy और Dolev (1995)',
    write:
      'N = 3, W = 3, R = 2: quorums overlap करते हैं। पुरानी वैल्यू 0 है, नई 1। नई अभी पहले replica तक ही पहुँची; बाक़ी दो मैसेज धीमे हैं।',
    alice:
      'Write अभी रास्ते में है। ऐलिस पहले दो replica से पूछती है: एक के पास नई वैल्यू है, एक के पास पुरानी। वह नई लेती है।',
    bob: 'बॉब के दोनों replica के पास पुरानी वैल्यू है। ऐलिस को नई मिलने के बाद बॉब को पुरानी मिली: यह linearizable नहीं है।',
    writeBack:
      'अब ऐलिस का read पहले दूसरे replica में भी नई वैल्यू लिखता है, फिर जवाब देता है। इसे write-back, या blocking read repair, कहते हैं।',
    bobAgain:
      'नई वैल्यू अब दो replica पर थी, इसलिए बॉब को भी मिली: यह linearizable है। क़ीमत: हर read को एक और round trip लगा।',
    afterwards:
      'सिर्फ़ R + W > N से linearizability नहीं मिलती। जवाब से पहले read को अपनी वैल्यू इतने replica तक पहुँचानी होती है कि कोई अगला read उससे न चूके।',
  },
  election: {
    title: 'Raft का election',
    aim: 'Timeout, candidate, और majority का आख़िरी वोट',
    credit: `${RAFT}, section 5.2`,
    heartbeats:
      'BKC term 1 का leader है। Term यानी एक election से अगले तक का दौर। उसकी heartbeat से followers का टाइमर फिर शुरू होता है।',
    crash: 'BKC क्रैश हो जाता है। Heartbeats रुक जाती हैं, और चारों टाइमर घटने लगते हैं।',
    candidate:
      'जिस follower का टाइमर पहले ख़त्म होता है, वह candidate बनता है। वह term 2 शुरू करके ख़ुद को वोट देता है, और बाक़ियों से वोट माँगता है।',
    majority:
      'एक term में हर replica का एक वोट होता है। पाँच में से तीसरा वोट आ गया: यह majority है, और candidate अब leader है।',
    afterwards:
      'Raft में leader को majority के वोट चाहिए, और हर replica एक term में एक ही वोट देता है। इसलिए एक term में दो leader नहीं बन सकते।',
  },
  'split-vote': {
    title: 'Split vote: वोट बँट गए',
    aim: 'दो candidates, और majority किसी के पास नहीं',
    credit: `${RAFT}, section 5.2`,
    two: 'BKC बंद है। अंधेरी और वर्ली के टाइमर एक साथ ख़त्म होते हैं, और दोनों candidate बनकर वोट माँगते हैं। हर election से नया term शुरू होता है; यह term 1 है।',
    split:
      'वाशी और नरीमन पॉइंट उसे वोट देते हैं जो पहले माँगता है। दोनों को दो-दो वोट मिले, पर चाहिए तीन थे: term 1 का कोई leader नहीं बना।',
    again:
      'Timeouts random होते हैं, इसलिए दोबारा बराबरी कम ही होती है। एक replica का टाइमर काफ़ी पहले ख़त्म होता है, और वह term 2 जीत लेता है।',
    afterwards:
      'Raft में वोट बँटने से सिर्फ़ देर होती है, डेटा नहीं बिगड़ता: नए term में फिर election होता है। Random timeouts से ऐसा शायद ही बार-बार होता है।',
  },
  'two-leaders': {
    title: 'दो leaders',
    aim: 'Write दोनों लेते हैं, commit एक ही कर सकता है',
    credit: `${RAFT}, extended version, section 5.1, 5.3 और 8। पेपर की तरह यहाँ भी leader ख़ुद नहीं हटता`,
    cut: 'वर्ली term 1 का leader है; हर election से नया term शुरू होता है। नेटवर्क कटने पर उसके पास एक ही follower है, और कोई उसे हटने को नहीं कहता।',
    oneLeader: 'Leader छोटे हिस्से में रह गया',
    elected:
      'बाक़ी तीन को वर्ली के मैसेज नहीं मिलते, तो वे term 2 के लिए BKC को चुनते हैं। वर्ली को इसकी ख़बर नहीं। अब दो leader हैं।',
    twoAtOnce: 'दोनों हिस्सों का अपना-अपना leader है',
    writes:
      'दोनों leader एक-एक पेमेंट लिखते हैं। रवि का पेमेंट तीन replica तक पहुँचा, तो commit यानी पक्का हो गया। आशा का दो तक ही पहुँचा, इसलिए वह इंतज़ार में है।',
    oneCommits: 'Leader दो, पर commit एक ही कर सकता है',
    replaced:
      'रिपेयर के बाद वर्ली बड़ा term देखकर हट जाता है, और BKC का डेटा लेता है। आशा का पेमेंट हटा दिया जाता है। वह कभी कन्फ़र्म नहीं हुआ था, इसलिए कोई वादा नहीं टूटा।',
    repaired: 'रिपेयर के बाद बड़ा term जीतता है',
    afterwards:
      'इस प्रोटोकॉल, Raft, में अलग term के दो leader हो सकते हैं। पुराना कुछ नया commit नहीं करता, और बड़ा term देखकर हट जाता है।',
  },
  'figure-8': {
    title: 'Raft का figure 8',
    aim: 'Majority तक पहुँची entry भी overwrite हो जाती है',
    credit: `${RAFT}, figure 8। यहाँ हर entry नए leader का no-op है`,
    a: '(a) हर election से नया term शुरू होता है; term 2 का leader S1 है। वह अपने log में दूसरी जगह (index 2) पर entry लिखता है, जो सिर्फ़ S2 तक पहुँचती है।',
    b: '(b) S1 क्रैश होता है। S5 को S3 और S4 वोट देते हैं; वह term 3 जीतकर index 2 पर दूसरी entry लिखता है।',
    c: '(c) S5 क्रैश होता है। S1 लौटकर term 4 जीतता है, और अपनी पुरानी entry S3 को भेजता है। Entry majority पर है, फिर भी committed नहीं है।',
    d: '(d) S1 क्रैश होता है। S5 term 5 जीतता है: उसकी आख़िरी entry का term वोटरों से नया है। वह S2, S3 और लौटे हुए S1 पर index 2 overwrite करता है; S1 का index 3 भी मिट जाता है।',
    rule: 'इसलिए leader replicas गिनकर सिर्फ़ अपने term की entries commit करता है। अगर term 4 की entry majority तक पहुँचती, तो S5 जीत नहीं पाता।',
    afterwards:
      'Raft में majority तक पहुँची हर entry committed नहीं होती। Leader पुराने term की entries तभी commit करता है, जब उसके अपने term की entry majority तक पहुँचे।',
  },
};

const judgedRead = (old: string, newest: string) => ({
  ask: 'बॉब को क्या मिलेगा, और linearizability बचेगी या टूटेगी?',
  fresh: `${newest}; बचेगी`,
  allowed: `${old}; बचेगी`,
  violation: `${old}; टूटेगी`,
});

const BOB_READS = {
  ask: 'बॉब को क्या दिखेगा?',
  zero: 'पुराना 0',
  one: 'नया 1',
  nothing: 'कोई जवाब नहीं',
};

export const guidedSceneText = {
  'match-result-guided': {
    ...hi['match-result'],
    ...judgedRead('0–0', '1–0'),
    bobBefore: 'बॉब ने ऐलिस से स्कोर सुन लिया। अब वह रीलोड करता है, और उसका read replica 3 पर जाता है।',
    tooLateBefore: 'रेफ़री स्कोर दोबारा नहीं लिखेगा।',
    askLater: 'थोड़ी देर बाद replica 3 पर क्या होगा?',
    staysOld: 'वही पुराना स्कोर',
    catchesUp: 'नया स्कोर',
  },
  'election-guided': {
    ...hi.election,
    majorityBefore: 'BKC बंद है, इसलिए उसका वोट नहीं आएगा।',
    ask: 'क्या candidate leader बन पाएगा?',
    needsAll: 'नहीं, सबके वोट चाहिए',
    needsMost: 'हाँ, BKC के बिना भी',
  },
  'two-leaders-guided': {
    ...hi['two-leaders'],
    writesBefore: 'आशा पुराने leader वर्ली से पेमेंट करेगी, और रवि नए leader BKC से।',
    ask: 'किसका पेमेंट कन्फ़र्म होगा?',
    both: 'दोनों का',
    neither: 'किसी का नहीं',
    ravi: 'सिर्फ़ रवि का',
  },
  'strict-quorum-guided': {
    ...hi['strict-quorum'],
    ...judgedRead('पुरानी', 'नई'),
    bobBefore: 'ऐलिस नई वैल्यू पढ़ चुकी है। उसके बाद बॉब replica 2 और 3 से पूछता है।',
    bobAgainBefore: 'बॉब फिर replica 2 और 3 से पूछता है, इस बार ऐलिस के write-back के बाद।',
  },
  'proof-guided': {
    ...hi.proof,
    ...BOB_READS,
    readBefore: 'Write वाले रन में अब बॉब G2 से पूछता है। Mode AP है।',
  },
};
