import { count, list, plural } from '../format.ts';
import type { CapMessages } from './en.ts';

export const hi: CapMessages = {
  title: 'C, A और P का मतलब',
  consistency: {
    term: 'Consistency',
    says: 'Linearizability, यानी जैसे एक ही कॉपी हो: हर read या write अपनी रिक्वेस्ट और जवाब के बीच किसी एक पल में लागू होता है।',
    also: 'अगर किसी को नई वैल्यू मिल गई, तो उसके बाद किसी को पुरानी वैल्यू नहीं मिलती।',
  },
  availability: {
    term: 'Availability',
    says: 'हर चालू replica हर रिक्वेस्ट का जवाब देता है। एरर को जवाब नहीं माना जाता।',
    also: (p) => `“${p.declined}” भी जवाब है। “${p.failed}” जवाब नहीं।`,
  },
  partition: {
    term: 'Partition tolerance',
    says: 'एक replica से दूसरे तक कितने भी मैसेज खो जाएँ, डेटाबेस अपनी गारंटी निभाता है।',
    also: 'Network partition कोई चुनता नहीं। वह अपने आप हो जाता है।',
  },
  run: 'इस रन में:',
  noAnswers: 'अभी कोई जवाब नहीं।',
  notKnown: 'अभी पता नहीं।',
  fits: (p) => `हाँ, सबके जवाब मेल खाते हैं (${count(p.of)})।`,
  contradict: (p) => `नहीं, ${count(p.of)} जवाबों में ${plural(p.bad, 'anomaly', 'anomalies')}।`,
  notAsked: 'अभी कोई रिक्वेस्ट नहीं आई।',
  answered: (p) => `हाँ, हर रिक्वेस्ट का जवाब मिला (${count(p.of)})।`,
  unanswered: (p) => `नहीं, ${count(p.of)} में से ${count(p.n)} रिक्वेस्ट का जवाब नहीं मिला।`,
  parts: (p) => `अभी partition है: ${list(p.sides, 'और')} अलग हो गए हैं।`,
  whole: 'अभी कोई partition नहीं है।',
  choice:
    '“तीन में से दो चुनिए” सही नहीं है। अगर सब ठीक चल रहा हो, तो C और A दोनों मिलते हैं। Partition में एक चुनना पड़ता है:',
  gives: {
    cp: 'linearizable रहता है; जिस हिस्से में majority नहीं, वहाँ मना करता है।',
    ap: 'हर जगह जवाब देता है; stale read और lost write का ख़तरा रहता है।',
  },
};
