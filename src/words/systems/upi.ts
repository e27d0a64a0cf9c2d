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
    'No rupee was made or lost.',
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
  `Meera ke paas ${sum(n.meera)}, Divya ke paas ${sum(n.divya)}.`;
const hasHi = (n: Numbers): string => `मीरा के पास ${sum(n.meera)}, दिव्या के पास ${sum(n.divya)}।`;

export const says: SystemWords<Numbers> = {
  en: {
    name: 'UPI: why Pending?',
    means:
      'Meera’s bank takes the money, Divya’s bank gives it, and the switch between them, on three machines, remembers how far it came. What if one of them falls silent halfway? A simplified model, not affiliated with NPCI or any bank.',
    gallery: {
      about: 'One payment, two banks and a switch. What if a bank falls silent halfway?',
      why: 'Money is never guessed: where nobody knows, the phone says Pending.',
      tries: {
        way: {
          title: 'Follow one payment',
          see: 'Meera’s bank takes ₹300, then Divya’s gives it.',
          turns: ['Both banks said yes. Only now does the phone say Paid.'],
          came: (n) => `It took ${duration(n.took)}. ${hasEn(n)}`,
        },
        pending: {
          title: 'Pay Divya while her bank is cut off',
          see: 'The money is taken, and then there is silence.',
          turns: [
            'Pending: taken from Meera, and nobody knows whether Divya has it.',
            'Repaired. The switch asks again, and then the phone does.',
          ],
          came: (n) => `It ended after ${duration(n.took)}, without a second payment. ${hasEn(n)}`,
        },
        returned: {
          title: 'Divya pays while her own bank is cut off',
          see: 'Has her bank taken the money? It does not say.',
          turns: [
            'Pending. The switch wants it undone, whether it was taken or not.',
            'Repaired. Her bank hears: undo it.',
          ],
          came: (n) =>
            `The same word, another end: not paid, after ${duration(n.took)}. ${hasEn(n)}`,
        },
        hasty: {
          title: 'Why not refund at once?',
          see: 'Divya’s bank gives the money. Only its answer is lost.',
          turns: ['The switch took silence for a no, and refunded Meera.'],
          came: (n) => `${hasEn(n)} ${BOOKS.en(n)} That is why silence means Pending.`,
        },
        'two-phase': {
          title: 'Both banks must be ready first',
          see: 'Meera’s bank holds the money. Divya’s never says “ready”.',
          turns: ['Nothing was given yet, so the switch can safely say no.'],
          came: (n) => `A clear no after ${duration(n.took)}, and no Pending. ${hasEn(n)}`,
        },
      },
      end: (n) =>
        n.asked === 0
          ? 'Nobody has been told anything yet.'
          : `Payments: ${count(n.asked)}, of them Pending: ${count(n.werePending)}. ${hasEn(n)} ${BOOKS.en(n)}`,
      beside: [
        {
          episode: 'A UPI payment takes 2.5 s.',
          run: (n) => `${millis(n)}: there is no PIN, no app and no old core system here.`,
        },
        {
          episode: 'UPI commits in two phases, and all copies must confirm.',
          run: () =>
            'The real flow takes, gives, and undoes; a majority of each service confirms. Two phases are here to compare.',
        },
      ],
    },
    claims: {
      'successor-frees': 'Two phases, the leader stops when both are ready: the money is held for',
      'alone-holds': 'The same with a switch on one machine, back after 20 s',
      'alone-pending': 'A switch on one machine that never returns: Pending for ever',
    },
  },
  'hi-Latn': {
    name: 'UPI: Pending kyun?',
    means:
      'Meera ka bank paise kaatta hai, Divya ka bank jama karta hai, aur beech ka switch, teen machines par, yaad rakhta hai ki baat kahan tak pahunchi. Beech mein koi chup ho jaye toh? Yeh aasaan model hai, NPCI ya kisi bank ka nahi.',
    gallery: {
      about: 'Ek payment, do banks, ek switch. Beech mein ek bank chup ho jaye toh?',
      why: 'Paise mein andaaza nahi chalta: kisi ko pata na ho, toh phone Pending dikhata hai.',
      tries: {
        way: {
          title: 'Ek payment ka poora raasta',
          see: 'Meera ka bank ₹300 kaatta hai, phir Divya ka jama karta hai.',
          turns: ['Dono banks ne haan kaha. Ab jaakar phone par Paid aata hai.'],
          came: (n) => `${duration(n.took)} lage. ${hasHiLatn(n)}`,
        },
        pending: {
          title: 'Divya ke bank ki line kati ho, tab payment',
          see: 'Paise kat gaye, aur phir sannata.',
          turns: [
            'Pending: Meera ke kat gaye, Divya ko mile ya nahi, kisi ko nahi pata.',
            'Repair ho gaya. Pehle switch phir poochta hai, phir phone.',
          ],
          came: (n) => `${duration(n.took)} baad faisla hua, dobara pay kiye bina. ${hasHiLatn(n)}`,
        },
        returned: {
          title: 'Apne hi bank ki line kati ho, tab payment',
          see: 'Bank ne paise kaate ya nahi? Woh batata nahi.',
          turns: [
            'Pending. Kate hon ya nahi, switch ko sab wapas karwana hai.',
            'Repair ho gaya. Bank tak baat pahunchi: wapas kijiye.',
          ],
          came: (n) =>
            `Wahi Pending, nateeja alag: ${duration(n.took)} baad, pay nahi hua. ${hasHiLatn(n)}`,
        },
        hasty: {
          title: 'Turant refund kyun nahi?',
          see: 'Divya ka bank paise jama karta hai. Sirf uska jawab kho jaata hai.',
          turns: ['Jawab nahi aaya, toh switch ne “fail” maan kar Meera ko refund de diya.'],
          came: (n) =>
            `${hasHiLatn(n)} ${BOOKS['hi-Latn'](n)} Isiliye chuppi ka matlab Pending hai.`,
        },
        'two-phase': {
          title: 'Pehle dono banks ready hon',
          see: 'Meera ka bank paise hold karta hai. Divya ka “ready” nahi aata.',
          turns: ['Abhi kuch jama nahi hua, toh switch befikr na keh sakta hai.'],
          came: (n) => `${duration(n.took)} mein saaf na, koi Pending nahi. ${hasHiLatn(n)}`,
        },
      },
      end: (n) =>
        n.asked === 0
          ? 'Abhi kisi ko koi jawab nahi mila.'
          : `Payments: ${count(n.asked)}, inmein Pending: ${count(n.werePending)}. ${hasHiLatn(n)} ${BOOKS['hi-Latn'](n)}`,
      beside: [
        {
          episode: 'Ek UPI payment mein 2.5 s lagte hain.',
          run: (n) => `${millis(n)}: yahan na PIN hai, na app, na purana core system.`,
        },
        {
          episode: 'UPI two-phase commit karta hai, aur sab copies ka confirm chahiye.',
          run: () =>
            'Asal mein pehle paise katte hain, phir jama hote hain ya laut aate hain; har service ki majority kaafi hai. Two-phase yahan compare karne ke liye hai.',
        },
      ],
    },
    claims: {
      'successor-frees': 'Two-phase, dono ready hote hi leader band: paise itni der hold par',
      'alone-holds': 'Wahi, par switch ek hi machine par, jo 20 s baad aati hai',
      'alone-pending': 'Switch ek machine par, jo kabhi wapas nahi aati: hamesha Pending',
    },
  },
  hi: {
    name: 'UPI: पेंडिंग क्यों?',
    means:
      'मीरा का बैंक पैसे काटता है, दिव्या का बैंक जमा करता है, और बीच का स्विच, तीन मशीनों पर, याद रखता है कि बात कहाँ तक पहुँची। बीच में कोई चुप हो जाए तो? यह आसान मॉडल है, NPCI या किसी बैंक का नहीं।',
    gallery: {
      about: 'एक पेमेंट, दो बैंक, एक स्विच। बीच में एक बैंक चुप हो जाए तो?',
      why: 'पैसे में अंदाज़ा नहीं चलता: किसी को पता न हो, तो फ़ोन पेंडिंग दिखाता है।',
      tries: {
        way: {
          title: 'एक पेमेंट का पूरा रास्ता',
          see: 'मीरा का बैंक ₹300 काटता है, फिर दिव्या का जमा करता है।',
          turns: ['दोनों बैंकों ने हाँ कहा। अब जाकर फ़ोन कहता है: हो गया।'],
          came: (n) => `${duration(n.took)} लगे। ${hasHi(n)}`,
        },
        pending: {
          title: 'दिव्या के बैंक की लाइन कटी हो, तब पेमेंट',
          see: 'पैसे कट गए, और फिर सन्नाटा।',
          turns: [
            'पेंडिंग: मीरा के कट गए, दिव्या को मिले या नहीं, किसी को नहीं पता।',
            'केबल जुड़ गई। पहले स्विच फिर पूछता है, फिर फ़ोन।',
          ],
          came: (n) => `${duration(n.took)} बाद फ़ैसला हुआ, दोबारा पेमेंट किए बिना। ${hasHi(n)}`,
        },
        returned: {
          title: 'अपने ही बैंक की लाइन कटी हो, तब पेमेंट',
          see: 'बैंक ने पैसे काटे या नहीं? वह बताता नहीं।',
          turns: [
            'पेंडिंग। कटे हों या नहीं, स्विच को सब वापस करवाना है।',
            'केबल जुड़ गई। बैंक तक बात पहुँची: वापस कीजिए।',
          ],
          came: (n) => `वही पेंडिंग, नतीजा अलग: ${duration(n.took)} बाद, पेमेंट नहीं हुआ। ${hasHi(n)}`,
        },
        hasty: {
          title: 'तुरंत रिफ़ंड क्यों नहीं?',
          see: 'दिव्या का बैंक पैसे जमा करता है। सिर्फ़ उसका जवाब खो जाता है।',
          turns: ['जवाब नहीं आया, तो स्विच ने “फ़ेल” मानकर मीरा को रिफ़ंड दे दिया।'],
          came: (n) => `${hasHi(n)} ${BOOKS.hi(n)} इसीलिए चुप्पी का मतलब पेंडिंग है।`,
        },
        'two-phase': {
          title: 'पहले दोनों बैंक तैयार हों',
          see: 'मीरा का बैंक पैसे रोक रखता है। दिव्या के बैंक से “तैयार” नहीं आता।',
          turns: ['अभी कुछ जमा नहीं हुआ, तो स्विच बेफ़िक्र ना कह सकता है।'],
          came: (n) => `${duration(n.took)} में साफ़ ना, कोई पेंडिंग नहीं। ${hasHi(n)}`,
        },
      },
      end: (n) =>
        n.asked === 0
          ? 'अभी किसी को कोई जवाब नहीं मिला।'
          : `पेमेंट: ${count(n.asked)}, इनमें पेंडिंग: ${count(n.werePending)}। ${hasHi(n)} ${BOOKS.hi(n)}`,
      beside: [
        {
          episode: 'एक UPI पेमेंट में 2.5 सेकंड लगते हैं।',
          run: (n) => `${millis(n)}: यहाँ न PIN है, न ऐप, न पुराना कोर सिस्टम।`,
        },
        {
          episode: 'UPI दो चरणों में कमिट करता है, और सब कॉपी की हाँ चाहिए।',
          run: () =>
            'असल में पहले पैसे कटते हैं, फिर जमा होते हैं या लौट आते हैं; हर सर्विस की मेजॉरिटी काफ़ी है। दो चरण यहाँ तुलना के लिए हैं।',
        },
      ],
    },
    claims: {
      'successor-frees': 'दो चरण, दोनों के तैयार होते ही लीडर बंद: पैसे इतनी देर रुके',
      'alone-holds': 'वही, पर स्विच एक ही मशीन पर, जो 20 सेकंड बाद लौटती है',
      'alone-pending': 'स्विच एक मशीन पर, जो कभी नहीं लौटती: हमेशा पेंडिंग',
    },
  },
};
