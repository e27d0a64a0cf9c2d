import type { ReplicasText } from './en.ts';

export const hi: ReplicasText = {
  lead: 'आपकी ही रिक्वेस्ट और ख़राबियाँ, शुरू से दोबारा चलाकर।',
  noFault:
    'फ़र्क़ देखने के लिए केबल काटिए या replica क्रैश कीजिए। गिनती सम हो, तो दो बराबर हिस्से भी बन सकते हैं।',
  replicas: 'Replica',
  answered: { run: 'जवाब मिला', cut: 'कट के दौरान जवाब', fault: 'ख़राबी के दौरान जवाब' },
  anomalies: 'Anomaly',
  nobody: 'किसी को नहीं',
  toDown: (p) => `${p.share} बंद replica पर गईं`,
  fewRequests: 'अभी रिक्वेस्ट कम हैं: छोटा फ़र्क़ संयोग हो सकता है।',
  growth: (p) => `हर पंक्ति में एक जगह जुड़ती है: ${p.places}।`,
  noRequests: 'अभी कोई रिक्वेस्ट पूरी नहीं हुई',
  lacks: (p) => `स्कोर नहीं: ख़राबी ${p.host} में थी, जो इसमें है ही नहीं`,
  adds: (p) => `स्कोर नहीं: आपकी ख़राबी ${p.host} पर लागू नहीं होती`,
  unfit: 'आपकी बाक़ी सेटिंग इस layout में नहीं चलतीं',
  led: (p) => `यहाँ leader ${p.host} था`,
  evenSplit: (p) => `बराबर हिस्से, ${p.size} और ${p.size}`,
  lowered: (p) => `${p.quorum} घटाकर ${p.size} किया`,
  compare: (p) => `${p.layout} से तुलना कीजिए`,
  byPlace: 'हर जगह कितने replica',
  add: (p) => `${p.place} में एक replica जोड़िए`,
  remove: (p) => `${p.place} से एक replica हटाइए`,
  limits: (p) => `एक जगह 0 से ${p.inPlace}, कुल 1 से ${p.inAll}`,
  operate: 'यह क्या झेल लेगा?',
  editor: 'मैप बदलिए',
};
