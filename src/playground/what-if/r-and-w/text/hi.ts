import { count } from '../../../../ui/text/format.ts';
import type { QuorumGridText } from './en.ts';

export const hi: QuorumGridText = {
  name: 'हर R और W',
  withoutUnanswered: 'बिना जवाब वाली रिक्वेस्ट छोड़कर',
  lead: {
    answered: (p) => `आपका रन ${p.count} सेटिंग पर। कोई एक चुनिए।`,
    latency: (p) => `${p.count} सेटिंग पर latency${p.note ? `; ${p.note}` : ''}। कोई एक चुनिए।`,
  },
  legend: { reads: 'read', payments: 'पेमेंट', overlap: (p) => `बिंदुओं के नीचे: R + W > ${p.count}` },
  labels: {
    lost: (p) => `${count(p.count)} lost`,
    stale: (p) => `${count(p.count)} stale`,
    wrong: (p) => `${count(p.count)} ग़लत`,
    noneWrong: 'सब सही',
    noneYet: 'अब तक सही',
    noneHere: 'यहाँ सही',
    refuses: 'कुछ मना',
    nobody: 'सब बंद',
    noRequests: '–',
  },
  verdicts: {
    wrong: (p) => `${p.verdict}: ${p.counts}।`,
    noneWrong: 'अब तक linearizable। Read से write नहीं छूट सकता, पर दो पेमेंट टकरा सकते हैं।',
    noneYet: 'अब तक linearizable, पर read से write छूट सकता है।',
    noneHere: 'इस ख़राबी के दौरान कोई anomaly नहीं, पर बाक़ी रन में है।',
    refuses: 'कोई जवाब ग़लत नहीं था, पर हर रिक्वेस्ट को जवाब नहीं मिल सकता।',
    nobody: 'कोई जवाब मिला ही नहीं, इसलिए कोई ग़लत भी नहीं।',
    noRequests: 'अभी कोई रिक्वेस्ट पूरी नहीं हुई।',
  },
  service: (p) => `Read: ${p.reads}। पेमेंट: ${p.payments}।`,
  answered: (p) =>
    p.closed === 0 ? 'अभी कोई पूरी नहीं हुई' : `${count(p.closed)} में से ${count(p.answered)}`,
  hasBoth: 'हर रिक्वेस्ट को सही जवाब मिला।',
  readsFirst: (p) => `पेमेंट पहले बैलेंस पढ़ता है, इसलिए उसे भी ${p.read} replica चाहिए।`,
  everybody: 'हर जगह',
  nobody: 'कहीं नहीं',
  conclusions: {
    waits: 'ख़राबी न हो, तो बड़े quorum की क़ीमत latency है।',
    cutOne: 'केबल काटकर देखिए कि जवाब किसे मिलता है।',
    tooEarly: 'ख़राबी के बाद कोई रिक्वेस्ट पूरी नहीं हुई।',
    waiting: 'कुछ सेटिंग में अभी quorum का इंतज़ार है।',
    playOn: 'रन चलने दीजिए, या एक पेमेंट कीजिए।',
    none: 'किसी सेटिंग में सबको हमेशा सही जवाब नहीं मिलता।',
    noneOfThese: 'इनमें से किसी में सबको हमेशा सही जवाब नहीं मिलता।',
    theorem: 'यही CAP theorem है, आपके अपने कट पर।',
    some: (p) => `ख़राबी के दौरान ${p.withBoth} सेटिंग में हर रिक्वेस्ट को सही जवाब मिला।`,
    mayBeLuck: 'जहाँ R और W overlap नहीं करते, वहाँ यह संयोग है।',
    payOnBoth: 'कट के एक तरफ़ पेमेंट कीजिए, फिर दूसरी तरफ़।',
    downUncounted: 'बंद replica को गई रिक्वेस्ट इस गिनती में नहीं हैं।',
  },
};
