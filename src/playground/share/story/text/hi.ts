import { count, plural, rupees } from '../../../../ui/text/format.ts';
import type { StoryMessages } from './en.ts';

export const hi: StoryMessages = {
  shared: 'किसी ने आपको एक simulation भेजा है।',
  show: 'दिखाइए, क्या हुआ',
  explore: 'ख़ुद चलाकर देखिए',
  banner: (p) => `${p.setting}: ${p.result}।`,
  settings: {
    partition: 'साझा वॉलेट और network partition',
    crash: 'साझा वॉलेट और क्रैश',
    fault: 'साझा वॉलेट और ख़राबी',
    partitions: 'साझा वॉलेट और कई network partition',
    crashes: 'साझा वॉलेट और कई क्रैश',
    both: 'साझा वॉलेट, एक network partition और एक क्रैश',
    faults: 'साझा वॉलेट और कई ख़राबियाँ',
    none: 'साझा वॉलेट, बिना किसी ख़राबी के',
  },
  blame: {
    some: (p) => `${p.result}, कुछ दूसरी वजह से`,
    none: (p) => `${p.result}, पर वजह दूसरी थी`,
  },
  results: {
    lost: (p) => `${count(p.count)} पेमेंट ग़ायब`,
    failed: (p) =>
      `${count(p.count)} रिक्वेस्ट फ़ेल${p.downCount > 0 ? `, इनमें ${count(p.downCount)} बंद replica पर` : ''}`,
    wrong: (p) => `${count(p.count)} जवाब ग़लत`,
    someFailed: 'कुछ रिक्वेस्ट फ़ेल हुईं',
    someWrong: 'कुछ जवाब ग़लत मिले',
    fine: 'कुछ नहीं बिगड़ा',
  },
  title: 'क्या हुआ था',
  replayTitle: (p) => `${p.mode} में दोबारा`,
  backToRun: 'पहले वाले रन पर लौटिए',
  by: (p) => `${p.time} तक:`,
  outcomeAt: (p) => `नतीजा, ${p.time} पर`,
  leave: 'स्टेप बंद कीजिए',
  skip: 'आगे बढ़िए',
  measuring: 'रन दोबारा चल रहा है …',
  notMeasured: 'रन दोबारा नहीं चल पाया। फिर कोशिश कीजिए।',
  leads: {
    start: 'इस simulation की शुरुआत',
    otherModes: 'वही रिक्वेस्ट और ख़राबियाँ, दूसरे mode में',
  },
  customers: (p) => `${count(p.customerCount)} ग्राहक एक ही वॉलेट से पेमेंट करते रहते हैं।`,
  relatives: (p) => `${count(p.relativeCount)} रिश्तेदार एक ही वॉलेट का बैलेंस देखते रहते हैं।`,
  people: {
    answered: 'जवाब मिला',
    right: 'सही जवाब',
    at: (p) => `${p.time} पर रिश्तेदार`,
    counted: (p) => `${p.time} पर ${p.clause}।`,
  },
  phones: (p) => `${p.names} का एक ही वॉलेट है।`,
  alsoPhones: (p) => `${p.names} का वॉलेट भी यही है।`,
  idlePhones: (p) => `इस रन में ${p.names} की कोई रिक्वेस्ट नहीं है।`,
  replicas: (p) => `मैप पर वॉलेट के ${p.replicaCount} replica हैं; हर replica बैलेंस की एक कॉपी है।`,
  modes: {
    voted: (p) =>
      `${p.mode} mode में consistency पहले आती है: एक replica leader होता है, और हर जवाब पर उसकी और majority की हामी चाहिए।`,
    alone: (p) =>
      `${p.mode} mode में availability पहले आती है: हर replica ख़ुद जवाब देता है, चाहे कटा हो या उसका डेटा पुराना हो।`,
    quorums: (p) =>
      `${p.mode} mode में यह चुना जाता है कि कितने replica का जवाब ज़रूरी है (quorum): read के लिए ${p.read} (R), write के लिए ${p.write} (W)।`,
    levels: (p) => `Mode ${p.mode} है (${p.levels})।`,
    changed: (p) => `Mode है ${p.mode}, इसलिए जवाब ग़लत हो सकता है।`,
  },
  skipped: (p) => `यहाँ ${plural(p.skippedCount, 'घटना छोड़ी है', 'घटनाएँ छोड़ी हैं')}।`,
  earlier: (p) => `इससे पहले, ${p.time} पर: ${p.event}`,
  events: {
    cut: (p) => `${plural(p.cableCount, 'केबल कट गई', 'केबल कट गईं')}।`,
    heal: (p) => `${plural(p.cableCount, 'केबल जुड़ गई', 'केबल जुड़ गईं')}।`,
    crash: (p) => `${p.names} क्रैश ${p.isPlural ? 'हुए' : 'हुआ'}।`,
    pause: (p) => `${p.names} pause ${p.isPlural ? 'हुए' : 'हुआ'}।`,
    restart: (p) => `${p.names} फिर चालू ${p.isPlural ? 'हुए' : 'हुआ'}।`,
    resume: (p) => `${p.names} फिर चलने ${p.isPlural ? 'लगे' : 'लगा'}।`,
    switch: (p) => `Mode बदलकर ${p.mode} हुआ।`,
    leaderCrash: (p) => `Leader ${p.name} क्रैश हुआ।`,
    election: 'बाक़ी replica चुनाव करते हैं।',
    repairAll: 'सारी ख़राबियाँ ठीक हुईं।',
    other: (p) => `${p.phrase}।`,
  },
  lost: (p) => `${plural(p.lostCount, 'कन्फ़र्म पेमेंट ग़ायब हुआ', 'कन्फ़र्म पेमेंट ग़ायब हुए')}।`,
  wrong: (p) => `${plural(p.wrongCount, 'जवाब ग़लत मिला', 'जवाब ग़लत मिले')}।`,
  shouldBe: (p) => `${p.time} तक के सारे कन्फ़र्म पेमेंट गिनें, तो बैलेंस ${rupees(p.balance)} होता।`,
  inElection: (p) =>
    `Leader बदलते समय ${plural(p.otherCount, 'और रिक्वेस्ट फ़ेल हुई', 'और रिक्वेस्ट फ़ेल हुईं')}।`,
  notInAvailability: 'Availability में ये रिक्वेस्ट नहीं गिनी जातीं: वह सिर्फ़ चालू replicas की होती है।',
  early: (p) =>
    `${p.names} में शुरू के ${p.time} में ${plural(p.failedCount, 'रिक्वेस्ट फ़ेल हुई', 'रिक्वेस्ट फ़ेल हुईं')}; तब replica पता लगा रहे थे कि किस तक पहुँच बची है।`,
  otherViolations:
    'बाक़ी violations ऐसे जवाब हैं जो एक अकेला वॉलेट कभी नहीं देता, जैसे एक ही बैलेंस से दो पेमेंट कटना।',
  cities: (p) => `ये ${p.cityCount} शहरों में हैं।`,
  heartbeats: 'Leader बाक़ी replica (followers) को बताता रहता है कि वह चालू है; यही heartbeat है।',
  unrepaired: 'रन ख़त्म होने तक ख़राबी बनी हुई है।',
  theorem:
    'यही CAP theorem है: network partition में कोई भी mode ऐसा नहीं, जो सबको जवाब भी दे और हमेशा सही भी रहे।',
  staleAmong: (p) => `इनमें से ${count(p.staleCount)} में पुराना बैलेंस दिखा।`,
  wrongInAll: (p) => `कुल ${count(p.wrongCount)} जवाब ग़लत मिले।`,
  oneOf: (p) => `यह ${count(p.walletCount)} में से एक वॉलेट है।`,
  off: (p) => `यह ${p.names} के बिना चल रहा है।`,
  noneWrong: 'कोई जवाब ग़लत नहीं था।',
  failed: (p) => `${count(p.total)} में से ${plural(p.failed, 'रिक्वेस्ट फ़ेल हुई', 'रिक्वेस्ट फ़ेल हुईं')}।`,
  allAnswered: (p) =>
    p.total === 1
      ? 'एक ही रिक्वेस्ट थी, उसका जवाब मिला।'
      : `सभी ${count(p.total)} रिक्वेस्ट का जवाब मिला।`,
  noRequests: 'अभी कोई रिक्वेस्ट पूरी नहीं हुई।',
  hit: (p) => `सबसे ज़्यादा नुक़सान ${p.names} के ग्राहकों का हुआ।`,
  hitMany: (p) => `${p.placeCount} जगहों पर ज़्यादातर रिक्वेस्ट फ़ेल हुईं।`,
  hitEverywhere: 'हर जगह ज़्यादातर रिक्वेस्ट फ़ेल हुईं।',
  elsewhere: 'बाक़ी जगह',
  tooEarly: 'Modes की तुलना के लिए अभी बहुत कम रिक्वेस्ट पूरी हुई हैं।',
  withLater: (p) => `${p.label}, बाद में मिली anomalies समेत`,
  table: {
    own: 'यह रन',
    failed: 'फ़ेल हुई रिक्वेस्ट',
    wrong: 'Anomalies (ग़लत जवाब)',
    down: 'इनमें बंद replica पर गईं',
    stale: 'इनमें stale reads (पुराना बैलेंस)',
    lost: 'इनमें ग़ायब पेमेंट',
    other: 'इनमें बाक़ी violations',
  },
  replay: (p) => `${p.mode} में चलाकर देखिए`,
  compare: (p) => `${p.mode} से तुलना कीजिए`,
  share: {
    hint: 'यह रन कैप्शन के साथ एक-एक स्टेप करके देखा जा सकता है।',
    see: 'स्टेप देखिए',
    reword: 'अपने शब्दों में डेमो बनाइए',
    tooLong: (p) =>
      `डेमो में ${p.maxSteps} स्टेप आते हैं, और यह रन उससे लंबा है। रन में थोड़ा पीछे जाकर फिर कोशिश कीजिए।`,
  },
};
