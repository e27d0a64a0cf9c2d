import { count, duration, rupees } from '../format.ts';
import type { SystemWords } from '../system.ts';

/** What both stages with banks tell. */
export interface Numbers {
  readonly asked: number;
  readonly answered: number;
  readonly werePending: number;
  /** Phones that still say so. */
  readonly pending: number;
  readonly paidLate: number;
  readonly returnedLate: number;
  /** Micros: when the switch heard the last word about one that was Pending. */
  readonly lastKnownAt: number;
  /** Rupees beyond those at the start; NaN while the books cannot be read. */
  readonly made: number;
  readonly medianMs: number;
  /** Payments that needed nothing of the silent bank, since it fell silent. */
  readonly others: number;
  readonly othersAnswered: number;
  /** Their balances; NaN while a bank is down. */
  readonly meera: number;
  readonly divya: number;
  /** Micros until the last phone that paid was told how it ended. */
  readonly took: number;
}

const books =
  (right: string, made: (sum: string) => string, gone: (sum: string) => string) =>
  ({ made: n }: Numbers): string => {
    if (Number.isNaN(n)) return '';
    return n === 0 ? right : (n > 0 ? made : gone)(rupees(Math.abs(n)));
  };

export const BOOKS = {
  en: books(
    'No rupee was created or lost.',
    (sum) => `${sum} came from nowhere.`,
    (sum) => `${sum} is gone.`,
  ),
  'hi-Latn': books(
    'Na ek rupaya bana, na gayab hua.',
    (sum) => `${sum} hawa se ban gaye.`,
    (sum) => `${sum} gayab hain.`,
  ),
  hi: books(
    'न एक रुपया बना, न ग़ायब हुआ।',
    (sum) => `${sum} हवा से बन गए।`,
    (sum) => `${sum} ग़ायब हैं।`,
  ),
};

const sum = (n: number): string => (Number.isNaN(n) ? '—' : rupees(n));
export const millis = (n: Numbers): string => (n.medianMs > 0 ? duration(n.medianMs * 1000) : '—');

const hasEn = (n: Numbers): string => `Meera has ${sum(n.meera)}, Divya ${sum(n.divya)}.`;
const hasHiLatn = (n: Numbers): string =>
  `Meera ke paas ${sum(n.meera)}, Divya ke paas ${sum(n.divya)} hain.`;
const hasHi = (n: Numbers): string => `मीरा के पास ${sum(n.meera)}, दिव्या के पास ${sum(n.divya)} हैं।`;

export const says: SystemWords<Numbers> = {
  en: {
    name: 'UPI: why Pending?',
    means:
      'Meera’s bank debits, Divya’s bank credits, and the switch between them logs each step. After a timeout this model never guesses the outcome; NPCI does report some merchant payments as deemed accepted. Three replicas and a Raft majority for each service are our choice. A simplified model, not affiliated with NPCI or any bank.',
    gallery: {
      about: 'One payment, two banks and a switch. What if a bank times out halfway?',
      why: 'This model never guesses: while the outcome is unknown, the phone says Pending.',
      tries: {
        way: {
          title: 'Follow one payment',
          see: 'Meera’s bank debits ₹300, then Divya’s credits it.',
          turns: ['Both banks have confirmed. Only now does the phone say Paid.'],
          came: (n) => `It took ${duration(n.took)}. ${hasEn(n)}`,
        },
        pending: {
          title: 'Pay Divya while her bank is cut off',
          see: 'The debit succeeds, and the credit times out.',
          turns: [
            'Pending: Meera is debited, and nobody knows whether Divya is credited.',
            'Repaired. The switch retries with the same idempotency key.',
          ],
          came: (n) => `It ended after ${duration(n.took)}, without a second payment. ${hasEn(n)}`,
        },
        returned: {
          title: 'Divya pays while her own bank is cut off',
          see: 'Has her bank debited her? The call times out.',
          turns: [
            'Pending. The switch asks for a reversal, whether she was debited or not.',
            'Repaired. The reversal reaches her bank.',
          ],
          came: (n) =>
            `The same Pending, another end: not paid, after ${duration(n.took)}. ${hasEn(n)}`,
        },
        hasty: {
          title: 'Why not refund at once?',
          see: 'Divya’s bank credits the money. Only its reply is lost.',
          turns: ['The injected bug: the switch took a timeout for a failure, and refunded Meera.'],
          came: (n) => `${hasEn(n)} ${BOOKS.en(n)} That is why a timeout means Pending.`,
        },
        'two-phase': {
          title: 'Two-phase commit (2PC)',
          see: 'Meera’s bank prepares. Divya’s never votes.',
          turns: ['Nothing is committed yet, so the switch can safely abort.'],
          came: (n) => `Aborted after ${duration(n.took)}: a clear no, and no Pending. ${hasEn(n)}`,
        },
      },
      end: (n) =>
        n.asked === 0
          ? 'No payment has been answered yet.'
          : `Payments: ${count(n.asked)}, of them Pending: ${count(n.werePending)}. ${hasEn(n)} ${BOOKS.en(n)}`,
      beside: [
        {
          episode: '“A UPI payment takes 2.5 s.” (An assumed figure.)',
          run: (n) =>
            `Latency, p50: ${millis(n)}. The model has no PIN, no app and no core banking system.`,
        },
        {
          episode: '“UPI uses two-phase commit, and all replicas must confirm.”',
          run: () =>
            'UPI debits, then credits, and reverses on failure; 2PC is here to compare. In this model a Raft majority confirms each step: our choice, not a fact about UPI.',
        },
      ],
    },
    claims: {
      'successor-frees':
        '2PC, the coordinator’s leader crashes once both banks are prepared: the money is held for',
      'alone-holds': 'The same with an unreplicated coordinator, back after 20 s',
      'alone-pending': 'An unreplicated switch that never returns: payments Pending for ever',
    },
  },
  'hi-Latn': {
    name: 'UPI: Pending kyun?',
    means:
      'Meera ka bank debit karta hai, Divya ka bank credit, aur beech ka switch har step darj karta hai. Timeout ho, yaani jawab time par na aaye, toh yeh model nateeje ka andaaza nahi lagata; asal mein NPCI kuch merchant payments ko “deemed accepted” ginta hai. Har service ke teen replicas aur Raft ki majority hamari choice hain. Yeh aasaan model hai, NPCI ya kisi bank ka nahi.',
    gallery: {
      about: 'Ek payment, do banks, ek switch. Agar beech mein ek bank timeout ho jaye toh?',
      why: 'Yeh model andaaza nahi lagata: agar nateeja pata na ho, toh phone Pending dikhata hai.',
      tries: {
        way: {
          title: 'Ek payment ka poora raasta',
          see: 'Meera ka bank ₹300 debit karta hai, phir Divya ka bank credit.',
          turns: ['Dono banks ne confirm kiya. Ab jaakar phone par Paid aata hai.'],
          came: (n) => `Payment mein ${duration(n.took)} lage. ${hasHiLatn(n)}`,
        },
        pending: {
          title: 'Divya ka bank kata ho, tab usko paise bhejiye',
          see: 'Debit hota hai, par credit timeout ho jaata hai.',
          turns: [
            'Pending: Meera ke paise kat gaye. Divya ko mile ya nahi, kisi ko nahi pata.',
            'Repair ho gaya. Switch usi idempotency key se retry karta hai.',
          ],
          came: (n) => `${duration(n.took)} baad faisla hua, dobara pay kiye bina. ${hasHiLatn(n)}`,
        },
        returned: {
          title: 'Agar Divya ka apna hi bank kata ho',
          see: 'Uske paise kate ya nahi? Jawab nahi aata.',
          turns: [
            'Pending. Paise kate hon ya nahi, switch reversal maangta hai.',
            'Repair ho gaya. Reversal ki request bank tak pahunchti hai.',
          ],
          came: (n) =>
            `Wahi Pending, nateeja alag: ${duration(n.took)} baad pata chala ki payment nahi hua. ${hasHiLatn(n)}`,
        },
        hasty: {
          title: 'Turant refund kyun nahi?',
          see: 'Divya ka bank paise credit karta hai. Sirf uska jawab kho jaata hai.',
          turns: ['Injected bug: switch ne timeout ko “fail” maan kar Meera ko refund de diya.'],
          came: (n) =>
            `${hasHiLatn(n)} ${BOOKS['hi-Latn'](n)} Isiliye timeout ka matlab Pending hai.`,
        },
        'two-phase': {
          title: 'Two-phase commit (2PC)',
          see: 'Meera ka bank ready hai, Divya ke bank ka vote nahi aata.',
          turns: ['Abhi kuch commit nahi hua, isliye switch befikr abort kar sakta hai.'],
          came: (n) =>
            `${duration(n.took)} mein abort hua: saaf mana, koi Pending nahi. ${hasHiLatn(n)}`,
        },
      },
      end: (n) =>
        n.asked === 0
          ? 'Abhi kisi ko koi jawab nahi mila.'
          : `Payments: ${count(n.asked)}, inmein Pending: ${count(n.werePending)}. ${hasHiLatn(n)} ${BOOKS['hi-Latn'](n)}`,
      beside: [
        {
          episode: '“Ek UPI payment mein 2.5 s lagte hain.” (Maana hua aankda.)',
          run: (n) =>
            `Latency, p50: ${millis(n)}. Model mein na PIN hai, na app, na core banking system.`,
        },
        {
          episode: '“UPI two-phase commit karta hai, aur sab replicas ki haan chahiye.”',
          run: () =>
            'UPI mein pehle debit hota hai, phir credit, aur fail hone par reversal; 2PC yahan compare karne ke liye hai. Is model mein har step Raft ki majority confirm karti hai: yeh hamari choice hai, UPI ka fact nahi.',
        },
      ],
    },
    claims: {
      'successor-frees':
        '2PC, dono banks ke prepare karte hi coordinator ka leader crash: paise kitni der hold par rahe',
      'alone-holds': 'Wahi crash, agar coordinator ek hi machine par ho aur 20 s baad laute',
      'alone-pending':
        'Agar switch ek hi machine par ho aur kabhi na laute: hamesha Pending rahe payments',
    },
  },
  hi: {
    name: 'UPI: पेंडिंग क्यों?',
    means:
      'मीरा का बैंक पैसे काटता है (डेबिट), दिव्या का बैंक जमा करता है (क्रेडिट), और बीच का स्विच हर क़दम दर्ज करता है। Timeout हो, यानी जवाब समय पर न आए, तो यह मॉडल नतीजे का अंदाज़ा नहीं लगाता; असल में NPCI कुछ मर्चेंट पेमेंट को “deemed accepted” गिनता है। हर सर्विस के तीन replica और Raft की majority हमने चुने हैं। यह आसान मॉडल है, NPCI या किसी बैंक का नहीं।',
    gallery: {
      about: 'एक पेमेंट, दो बैंक, एक स्विच। अगर बीच में एक बैंक timeout हो जाए तो?',
      why: 'यह मॉडल अंदाज़ा नहीं लगाता: अगर नतीजा पता न हो, तो फ़ोन पेंडिंग दिखाता है।',
      tries: {
        way: {
          title: 'एक पेमेंट का पूरा रास्ता',
          see: 'मीरा का बैंक ₹300 काटता है, फिर दिव्या का बैंक जमा करता है।',
          turns: ['दोनों बैंकों ने कन्फ़र्म किया। अब जाकर फ़ोन कहता है: पेमेंट हुआ।'],
          came: (n) => `पेमेंट में ${duration(n.took)} लगे। ${hasHi(n)}`,
        },
        pending: {
          title: 'दिव्या का बैंक कटा हो, तब उसे पैसे भेजिए',
          see: 'पैसे कटते हैं, पर क्रेडिट timeout हो जाता है।',
          turns: [
            'पेंडिंग: मीरा के पैसे कट गए। दिव्या को मिले या नहीं, किसी को नहीं पता।',
            'केबल जुड़ गई। स्विच उसी idempotency key से retry करता है।',
          ],
          came: (n) => `${duration(n.took)} बाद फ़ैसला हुआ, दोबारा पेमेंट किए बिना। ${hasHi(n)}`,
        },
        returned: {
          title: 'दिव्या का अपना बैंक कटा हो, तब उसका पेमेंट',
          see: 'बैंक ने पैसे काटे या नहीं? जवाब नहीं आता।',
          turns: [
            'पेंडिंग। पैसे कटे हों या नहीं, स्विच reversal (पैसे लौटाना) माँगता है।',
            'केबल जुड़ गई। Reversal की रिक्वेस्ट बैंक तक पहुँचती है।',
          ],
          came: (n) =>
            `वही पेंडिंग, नतीजा अलग: ${duration(n.took)} बाद पता चला कि पेमेंट नहीं हुआ। ${hasHi(n)}`,
        },
        hasty: {
          title: 'तुरंत रिफ़ंड क्यों नहीं?',
          see: 'दिव्या का बैंक पैसे जमा करता है। सिर्फ़ उसका जवाब खो जाता है।',
          turns: ['Injected bug: स्विच ने timeout को “फ़ेल” मानकर मीरा को रिफ़ंड दे दिया।'],
          came: (n) => `${hasHi(n)} ${BOOKS.hi(n)} इसीलिए timeout का मतलब पेंडिंग है।`,
        },
        'two-phase': {
          title: 'Two-phase commit (2PC): पहले दोनों तैयार हों',
          see: 'मीरा का बैंक पैसे रोकता है। दिव्या के बैंक का वोट नहीं आता।',
          turns: ['अभी कुछ commit नहीं हुआ, इसलिए स्विच बेफ़िक्र abort (रद्द) कर सकता है।'],
          came: (n) => `${duration(n.took)} में abort हुआ: साफ़ मना, कोई पेंडिंग नहीं। ${hasHi(n)}`,
        },
      },
      end: (n) =>
        n.asked === 0
          ? 'अभी किसी को कोई जवाब नहीं मिला।'
          : `पेमेंट: ${count(n.asked)}, इनमें पेंडिंग: ${count(n.werePending)}। ${hasHi(n)} ${BOOKS.hi(n)}`,
      beside: [
        {
          episode: '“एक UPI पेमेंट में 2.5 सेकंड लगते हैं।” (माना हुआ आँकड़ा।)',
          run: (n) => `Latency, p50: ${millis(n)}। मॉडल में न PIN है, न ऐप, न कोर बैंकिंग सिस्टम।`,
        },
        {
          episode: '“UPI two-phase commit करता है, और सब replica की हाँ चाहिए।”',
          run: () =>
            'UPI में पहले डेबिट होता है, फिर क्रेडिट, और फ़ेल होने पर reversal; 2PC यहाँ तुलना के लिए है। इस मॉडल में हर क़दम Raft की majority कन्फ़र्म करती है: यह हमने चुना है, UPI का तथ्य नहीं।',
        },
      ],
    },
    claims: {
      'successor-frees':
        '2PC, दोनों बैंकों के prepare करते ही coordinator का leader क्रैश: पैसे कितनी देर रुके रहे',
      'alone-holds': 'वही क्रैश, अगर coordinator एक ही मशीन पर हो और 20 सेकंड बाद लौटे',
      'alone-pending': 'अगर स्विच एक ही मशीन पर हो और कभी न लौटे: हमेशा पेंडिंग रहे पेमेंट',
    },
  },
};
