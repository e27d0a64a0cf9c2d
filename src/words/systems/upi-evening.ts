import { count, moment } from '../format.ts';
import type { SystemWords } from '../system.ts';
import { BOOKS, millis } from './upi.ts';
import type { Numbers } from './upi.ts';

const share = ({ answered, asked }: Numbers): string =>
  asked === 0 ? '—' : `${count(Math.floor((100 * answered) / asked))}\u00a0%`;

function endEn(n: Numbers): string {
  if (n.werePending === 0)
    return `Payments so far: ${count(n.asked)}, none Pending. ${BOOKS.en(n)}`;
  const last = n.lastKnownAt > 0 ? `, the last at ${moment(n.lastKnownAt)}` : '';
  return `Were Pending: ${count(n.werePending)}. Paid since: ${count(n.paidLate)}, reversed: ${count(n.returnedLate)}${last}. ${BOOKS.en(n)}${n.pending > 0 ? ` Phones that do not know yet: ${count(n.pending)}.` : ''}`;
}
function endHiLatn(n: Numbers): string {
  const books = BOOKS['hi-Latn'](n);
  if (n.werePending === 0) return `Ab tak payments: ${count(n.asked)}, koi Pending nahi. ${books}`;
  const last = n.lastKnownAt > 0 ? `, aakhri ${moment(n.lastKnownAt)} par` : '';
  return `Pending hue: ${count(n.werePending)}. Baad mein Paid: ${count(n.paidLate)}, reverse hue: ${count(n.returnedLate)}${last}. ${books}${n.pending > 0 ? ` Phones jinko abhi pata nahi: ${count(n.pending)}.` : ''}`;
}
function endHi(n: Numbers): string {
  if (n.werePending === 0) return `अब तक पेमेंट: ${count(n.asked)}, कोई पेंडिंग नहीं। ${BOOKS.hi(n)}`;
  const last = n.lastKnownAt > 0 ? `, आख़िरी ${moment(n.lastKnownAt)} पर` : '';
  return `पेंडिंग हुए: ${count(n.werePending)}। बाद में हो गए: ${count(n.paidLate)}, लौट आए: ${count(n.returnedLate)}${last}। ${BOOKS.hi(n)}${n.pending > 0 ? ` फ़ोन जिनको अभी पता नहीं: ${count(n.pending)}।` : ''}`;
}

const othersEn = (n: Numbers): string =>
  `Between Mumbai and Delhi ${count(n.othersAnswered)} of ${count(n.others)} payments were answered. All Pending so far: ${count(n.werePending)}.`;
const othersHiLatn = (n: Numbers): string =>
  `Mumbai-Delhi ke ${count(n.others)} payments mein se ${count(n.othersAnswered)} ka jawab aaya. Kul Pending: ${count(n.werePending)}.`;
const othersHi = (n: Numbers): string =>
  `मुंबई-दिल्ली के ${count(n.others)} पेमेंट में से ${count(n.othersAnswered)} का जवाब आया। कुल पेंडिंग: ${count(n.werePending)}।`;

export const says: SystemWords<Numbers> = {
  en: {
    name: 'UPI on a festival evening',
    means:
      '240 customers pay each other. From 60 s on they pay ten times as often, and from 70 s to 100 s a network partition cuts one bank off. A simplified model, not affiliated with NPCI or any bank.',
    gallery: {
      about: 'One bank is cut off at peak load. Can a circuit breaker tame the retry storm?',
      why: 'Every Pending ends as paid or reversed, if phones back off between retries.',
      tries: {
        evening: {
          title: 'One bank is cut off for 30 seconds',
          see: 'Twelve payments a second, all answered.',
          turns: [
            'Network partition: Bengaluru bank is cut off. Open payments pile up.',
            'After a 15 s timeout, phones say Pending.',
            'Repaired. The switch retries, and each payment is paid or reversed.',
          ],
        },
        storm: {
          title: 'Retry storm: two status checks a second',
          see: 'Every Pending phone keeps asking.',
          turns: [
            'A retry storm overloads the switch. Even Mumbai to Delhi times out.',
            'The bank is back, and the retry storm goes on.',
          ],
          came: othersEn,
        },
        'storm-breaker': {
          title: 'The same storm, with a circuit breaker',
          see: 'Five timeouts in a row open the breaker.',
          turns: [
            'Open: Meera is refused at once. Half-open comes 5 s after the last timeout.',
            'The bank is back. Once it answers a call, the breaker closes.',
          ],
          came: (n) => `${othersEn(n)} “Side by side” shows it without the breaker, too.`,
        },
      },
      end: endEn,
      beside: [
        {
          episode: '“On Diwali a payment takes 2.5 s, and 94 % succeed.” (Assumed figures.)',
          run: (n) =>
            `Latency, p50: ${millis(n)}. Answered: ${share(n)}. The switch’s capacity is our setting.`,
        },
      ],
    },
    claims: {
      'whole-answered': 'No partition: payments that are answered in time',
      'whole-median': 'No partition: p50 latency of a payment',
      'cut-pending': 'A bank is cut off for 30 s: payments that go Pending',
      'cut-paid-late': 'A bank is cut off for 30 s: Pending ones that are paid later',
      'cut-open': 'A bank is cut off for 30 s: payments still unresolved at the end',
      'cut-money': 'In the middle of the partition: rupees created or lost',
      'breaker-pending': 'With a circuit breaker: payments that go Pending',
      'two-phase-money': '2PC: rupees created or lost',
      'lost-money': 'Only a bank’s replies are lost: rupees created or lost',
      'hasty-money': 'Only its replies are lost, and a timeout refunds the payer: rupees created',
      'whole-pending': 'No partition: payments that go Pending',
      'cut-known': 'From the repair until the switch knows the last outcome',
      'rule-others': 'First status check after 90 s: payments answered between Mumbai and Delhi',
      'growing-others': 'Exponential backoff: payments answered between Mumbai and Delhi',
      'storm-others': 'A retry storm: payments answered between Mumbai and Delhi',
      'storm-breaker-others':
        'The same storm with a circuit breaker: payments answered between Mumbai and Delhi',
      'two-phase-pending': '2PC: Pending, of the payments begun in the partition',
      'two-phase-doubt': '2PC: payments in doubt at the bank that is cut off',
      'lost-saga-money':
        'Only its replies are lost, in a saga with compensation: rupees created or lost',
      'lost-two-phase-money': 'Only its replies are lost, in 2PC: rupees created or lost',
      'slow-given-back': 'A bank does five postings a second: payments debited and then reversed',
      'limit-given-back': 'The same with a rate limit of four a second at the switch',
    },
  },
  'hi-Latn': {
    name: 'UPI, tyohaar ki shaam',
    means:
      '240 customers ek-doosre ko pay karte hain. 60 s se payments das guna ho jaate hain, aur 70 s se 100 s tak network partition ek bank ko alag kar deta hai. Yeh aasaan model hai, NPCI ya kisi bank ka nahi.',
    gallery: {
      about: 'Peak load par ek bank kat gaya. Kya circuit breaker retry storm ko sambhal lega?',
      why: 'Agar phones ruk-ruk kar poochein, toh har Pending payment poora ya reverse ho jaata hai.',
      tries: {
        evening: {
          title: 'Ek bank 30 second ke liye kat jaata hai',
          see: 'Har second baarah payments ho rahe hain.',
          turns: [
            'Network partition: Bengaluru bank kat gaya. Adhoore payments badh rahe hain.',
            '15 s ke timeout ke baad phones par Pending dikhta hai.',
            'Repair ho gaya. Switch ke retry se har payment poora ya reverse hota hai.',
          ],
        },
        storm: {
          title: 'Retry storm: har second do status checks',
          see: 'Har Pending phone baar-baar poochta hai.',
          turns: [
            'Retry storm se switch overload hua. Mumbai-Delhi ke payments bhi atak gaye.',
            'Bank laut aaya, par retry storm chalu hai.',
          ],
          came: othersHiLatn,
        },
        'storm-breaker': {
          title: 'Wahi storm, circuit breaker ke saath',
          see: 'Lagataar 5 timeouts par woh open hota hai.',
          turns: [
            'Open: Meera ko turant mana kar diya. Aakhri timeout ke 5 s baad half-open hoga.',
            'Bank laut aaya. Uska pehla jawab aate hi breaker closed ho jayega.',
          ],
          came: (n) =>
            `${othersHiLatn(n)} “Saath-saath” mein yahi run bina breaker ke bhi dikhta hai.`,
        },
      },
      end: endHiLatn,
      beside: [
        {
          episode:
            '“Diwali par ek payment mein 2.5 s lagte hain, aur 94 % safal hote hain.” (Maane hue aankde.)',
          run: (n) =>
            `Latency, p50: ${millis(n)}. Jawab mila: ${share(n)}. Switch ki capacity hamari setting hai.`,
        },
      ],
    },
    claims: {
      'whole-answered': 'Bina partition: payments jinka jawab time par aaya',
      'whole-median': 'Bina partition: payment ki p50 latency',
      'cut-pending': 'Ek bank 30 s ke liye kata hua: payments jo Pending hue',
      'cut-paid-late': 'Ek bank 30 s ke liye kata hua: Pending payments jo baad mein ho gaye',
      'cut-open': 'Ek bank 30 s ke liye kata hua: payments jinka aakhir tak faisla nahi hua',
      'cut-money': 'Partition ke beech: rupaye jo ban gaye ya gayab hue',
      'breaker-pending': 'Circuit breaker ke saath: payments jo Pending hue',
      'two-phase-money': '2PC: rupaye jo ban gaye ya gayab hue',
      'lost-money': 'Agar sirf ek bank ke jawab khoyein: rupaye jo ban gaye ya gayab hue',
      'hasty-money': 'Agar sirf jawab khoyein, aur timeout par refund ho: rupaye jo ban gaye',
      'whole-pending': 'Bina partition: payments jo Pending hue',
      'cut-known': 'Repair se lekar switch ko aakhri nateeja pata chalne tak',
      'rule-others': 'Pehla status check 90 s baad: Mumbai-Delhi ke payments jinka jawab aaya',
      'growing-others': 'Exponential backoff: Mumbai-Delhi ke payments jinka jawab aaya',
      'storm-others': 'Retry storm: Mumbai-Delhi ke payments jinka jawab aaya',
      'storm-breaker-others':
        'Wahi storm, circuit breaker ke saath: Mumbai-Delhi ke payments jinka jawab aaya',
      'two-phase-pending': '2PC: partition mein shuru hue payments jo Pending hue',
      'two-phase-doubt': '2PC: kate hue bank mein atke (in doubt) payments',
      'lost-saga-money':
        'Saga aur compensation, agar sirf jawab khoyein: rupaye jo ban gaye ya gayab hue',
      'lost-two-phase-money': '2PC, agar sirf jawab khoyein: rupaye jo ban gaye ya gayab hue',
      'slow-given-back':
        'Ek bank har second paanch entries karta hai: payments jo kat kar laut aaye',
      'limit-given-back': 'Wahi ginti, agar switch par har second chaar ki rate limit ho',
    },
  },
  hi: {
    name: 'UPI, त्योहार की शाम',
    means:
      '240 ग्राहक एक-दूसरे को पेमेंट करते हैं। 60 सेकंड से पेमेंट दस गुना हो जाते हैं, और 70 से 100 सेकंड तक network partition एक बैंक को अलग कर देता है। यह आसान मॉडल है, NPCI या किसी बैंक का नहीं।',
    gallery: {
      about: 'पीक लोड पर एक बैंक कट गया। क्या circuit breaker से retry storm सँभलेगा?',
      why: 'अगर फ़ोन रुक-रुककर पूछें, तो हर पेंडिंग पेमेंट पूरा होता है या लौट आता है।',
      tries: {
        evening: {
          title: 'एक बैंक 30 सेकंड के लिए कट जाता है',
          see: 'हर सेकंड बारह पेमेंट, सबको जवाब मिलता है।',
          turns: [
            'Network partition: बेंगलुरु बैंक कट गया। अधूरे पेमेंट बढ़ रहे हैं।',
            '15 सेकंड के timeout के बाद फ़ोन पर पेंडिंग दिखता है।',
            'केबल जुड़ गई। स्विच के retry से हर पेमेंट पूरा होता है या लौट आता है।',
          ],
        },
        storm: {
          title: 'Retry storm: हर सेकंड दो बार स्टेटस पूछना',
          see: 'हर पेंडिंग फ़ोन बार-बार पूछता है।',
          turns: [
            'Retry storm से स्विच ओवरलोड हुआ। मुंबई-दिल्ली के पेमेंट भी अटक गए।',
            'बैंक लौट आया, पर retry storm चालू है।',
          ],
          came: othersHi,
        },
        'storm-breaker': {
          title: 'वही storm, circuit breaker के साथ',
          see: 'लगातार पाँच timeout पर वह open होता है।',
          turns: [
            'Open: मीरा को तुरंत मना कर दिया। आख़िरी timeout के 5 सेकंड बाद half-open होगा।',
            'बैंक लौट आया। उसका पहला जवाब आते ही breaker closed हो जाएगा।',
          ],
          came: (n) => `${othersHi(n)} “साथ-साथ” में यही रन बिना breaker के भी दिखता है।`,
        },
      },
      end: endHi,
      beside: [
        {
          episode: '“दिवाली पर एक पेमेंट में 2.5 सेकंड लगते हैं, और 94 % सफल होते हैं।” (माने हुए आँकड़े।)',
          run: (n) =>
            `Latency, p50: ${millis(n)}। जवाब मिला: ${share(n)}। स्विच की क्षमता हमारी सेटिंग है।`,
        },
      ],
    },
    claims: {
      'whole-answered': 'बिना partition: पेमेंट जिनका जवाब समय पर आया',
      'whole-median': 'बिना partition: पेमेंट की p50 latency',
      'cut-pending': 'एक बैंक 30 सेकंड के लिए कटा हुआ: पेमेंट जो पेंडिंग हुए',
      'cut-paid-late': 'एक बैंक 30 सेकंड के लिए कटा हुआ: पेंडिंग पेमेंट जो बाद में हो गए',
      'cut-open': 'एक बैंक 30 सेकंड के लिए कटा हुआ: पेमेंट जिनका आख़िर तक फ़ैसला नहीं हुआ',
      'cut-money': 'Partition के बीच: रुपये जो बन गए या ग़ायब हुए',
      'breaker-pending': 'Circuit breaker के साथ: पेमेंट जो पेंडिंग हुए',
      'two-phase-money': '2PC: रुपये जो बन गए या ग़ायब हुए',
      'lost-money': 'अगर सिर्फ़ एक बैंक के जवाब खोएँ: रुपये जो बन गए या ग़ायब हुए',
      'hasty-money': 'अगर सिर्फ़ जवाब खोएँ, और timeout पर रिफ़ंड हो: रुपये जो बन गए',
      'whole-pending': 'बिना partition: पेमेंट जो पेंडिंग हुए',
      'cut-known': 'केबल जुड़ने से लेकर स्विच को आख़िरी नतीजा पता चलने तक',
      'rule-others': 'स्टेटस पहली बार 90 सेकंड बाद पूछना: मुंबई-दिल्ली के पेमेंट जिनका जवाब आया',
      'growing-others': 'Exponential backoff: मुंबई-दिल्ली के पेमेंट जिनका जवाब आया',
      'storm-others': 'Retry storm: मुंबई-दिल्ली के पेमेंट जिनका जवाब आया',
      'storm-breaker-others': 'वही storm, circuit breaker के साथ: मुंबई-दिल्ली के पेमेंट जिनका जवाब आया',
      'two-phase-pending': '2PC: partition में शुरू हुए पेमेंट जो पेंडिंग हुए',
      'two-phase-doubt': '2PC: कटे हुए बैंक में अटके (in doubt) पेमेंट',
      'lost-saga-money': 'Saga और compensation, अगर सिर्फ़ जवाब खोएँ: रुपये जो बन गए या ग़ायब हुए',
      'lost-two-phase-money': '2PC, अगर सिर्फ़ जवाब खोएँ: रुपये जो बन गए या ग़ायब हुए',
      'slow-given-back': 'एक बैंक हर सेकंड पाँच एंट्री करता है: पेमेंट जो कटकर लौट आए',
      'limit-given-back': 'वही गिनती, अगर स्विच पर हर सेकंड चार की rate limit हो',
    },
  },
};
