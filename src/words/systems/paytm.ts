import { count, duration, rupees } from '../format.ts';
import type { SystemWords } from '../system.ts';
import { claimsIn } from './paytm/claims.ts';

interface Numbers {
  /** Payments from wallets, and those that had a yes or a no. */
  readonly asked: number;
  readonly answered: number;
  /** On the side that was cut off: payments that were asked for, and told yes. */
  readonly walletAsked: number;
  readonly walletPaid: number;
  readonly cardAsked: number;
  readonly cardPaid: number;
  readonly neftAsked: number;
  readonly neftPaid: number;
  /** Wallets that were paid from, those below zero, and by how many rupees. */
  readonly wallets: number;
  readonly belowZero: number;
  readonly owed: number;
  readonly forgotten: number;
  /** Kabir's and Divya's wallet: rupees at first and now, payments tried and told "paid", rupees never taken. */
  readonly had: number;
  readonly left: number;
  readonly tried: number;
  readonly paid: number;
  readonly neverTaken: number;
  /** Rupees of their card that the bank declined after the sale. */
  readonly shopLacks: number;
  /** Micros until their order that missed its batch was paid. */
  readonly waited: number;
}

const joined = (...sentences: readonly (string | false)[]): string =>
  sentences.filter(Boolean).join(' ');

const familyEn = (n: Numbers): string =>
  joined(
    `Told “Paid”: ${n.paid} of ${n.tried}. The wallet had ${rupees(n.had)} and now says ${rupees(n.left)}.`,
    n.left < 0 && `They owe it ${rupees(-n.left)}.`,
    n.neverTaken > 0 && `It looks right, but ${rupees(n.neverTaken)} was never debited.`,
    n.paid < n.tried && 'Never falling below zero costs availability.',
  );
const familyHiLatn = (n: Numbers): string =>
  joined(
    `“Paid” dikha: ${n.tried} mein se ${n.paid} ko. Wallet mein ${rupees(n.had)} tha, ab ${rupees(n.left)} hai.`,
    n.left < 0 && `Ab inhein wallet ko ${rupees(-n.left)} lautane hain.`,
    n.neverTaken > 0 && `Balance sahi dikhta hai, par ${rupees(n.neverTaken)} kabhi kata hi nahi.`,
    n.paid < n.tried && 'Minus se bachne ki keemat availability hai.',
  );
const familyHi = (n: Numbers): string =>
  joined(
    `पेमेंट हुआ: ${n.tried} में से ${n.paid} का। वॉलेट में ${rupees(n.had)} थे, अब ${rupees(n.left)} हैं।`,
    n.left < 0 && `अब इन्हें वॉलेट को ${rupees(-n.left)} लौटाने हैं।`,
    n.neverTaken > 0 && `बैलेंस सही दिखता है, पर ${rupees(n.neverTaken)} कभी कटे ही नहीं।`,
    n.paid < n.tried && 'माइनस से बचने की क़ीमत availability है।',
  );

const isCut = (n: Numbers): boolean => n.walletAsked + n.cardAsked + n.neftAsked > 0;

export const says: SystemWords<Numbers> = {
  en: {
    name: 'Wallet, card, NEFT',
    means:
      'Each city pays from its own replica of the wallet (AP). Reconciliation, the matching of accounts, comes later. In a network partition a replica approves up to ₹300 of a wallet, then refuses. Real NEFT debits you at once and settles between banks in batches; this model checks the balance only at the batch. A simplified model of a wallet like Paytm’s; not affiliated.',
    claims: claimsIn('en'),
    gallery: {
      about: 'Two cities pay from one wallet in a network partition. Who bears the loss?',
      why: 'It answers up to a limit of ₹300, then refuses. Reconciliation lists every conflict.',
      tries: {
        both: {
          title: 'CRDT: pay on both sides of a partition',
          see: 'Kabir and Divya share ₹300.',
          turns: [
            'Both paid ₹200. Each replica knows only its own side’s payment.',
            'Repaired: the wallet is a grow-only set of payments, so both are kept.',
          ],
          came: familyEn,
        },
        'later-wins': {
          title: 'The same with last write wins',
          see: 'The balance with the newest timestamp wins.',
          turns: [
            'Both paid ₹200. Each side says ₹100.',
            'Repaired: Kabir’s write is newer, so Divya’s debit is a lost write.',
          ],
          came: familyEn,
        },
        'shared-out': {
          title: 'Escrow: give each city its own share',
          see: 'Each of the five cities may spend ₹60 of the ₹300.',
          turns: ['Kabir’s ₹200 is more than Delhi’s share. Divya’s ₹50 fits.'],
          came: familyEn,
        },
        majority: {
          title: 'CP: let a majority decide',
          see: 'Three of the five replicas must agree to each payment.',
          turns: [
            'Only the south has a majority: Divya can pay, Kabir cannot.',
            'Repaired: the north’s replicas catch up.',
          ],
          came: familyEn,
        },
        card: {
          title: 'Card: offline approval',
          see: 'Their card has ₹500. Divya pays ₹400, then Kabir ₹300.',
          turns: [
            'After a 2 s timeout, Kabir’s terminal approved offline: below its floor limit.',
            'Repaired: the terminal sends the sale to the bank.',
          ],
          came: (n) =>
            n.shopLacks > 0
              ? `The bank declined it after the sale. The account is right, and the shop loses ${rupees(n.shopLacks)}.`
              : 'The bank has declined no sale.',
        },
        neft: {
          title: 'NEFT: batch settlement',
          see: 'A batch every 10 s here, every half hour in real NEFT.',
          turns: [
            'Both orders are accepted. Only Divya’s can reach the next batch.',
            'Repaired: Kabir’s order waits for the batch at 20 s.',
          ],
          came: (n) =>
            n.waited > 0
              ? `Kabir’s order missed its batch, and was paid after ${duration(n.waited)}. Not a rupee is missing.`
              : 'No order was paid late.',
        },
        crowd: {
          title: 'A 30 s partition while 150 people pay',
          see: 'Fifty wallets, each shared by two cities.',
          turns: ['Repaired: the replicas merge, and reconciliation lists the conflicts.'],
        },
      },
      end: (n) =>
        joined(
          n.asked === 0
            ? 'Nobody has paid from a wallet yet.'
            : `${count(n.answered)} of ${count(n.asked)} wallet payments were answered.`,
          n.owed > 0 &&
            `The price: ${rupees(n.owed)} below zero, in ${count(n.belowZero)} of ${count(n.wallets)} wallets.`,
          n.forgotten > 0 && `${rupees(n.forgotten)} was told “Paid” and never debited.`,
          isCut(n) &&
            `On the side that was cut off, approved: ${count(n.walletPaid)} of ${count(n.walletAsked)} by wallet, ${count(n.cardPaid)} of ${count(n.cardAsked)} by card, ${count(n.neftPaid)} of ${count(n.neftAsked)} by NEFT, which pays later.`,
        ),
      beside: [
        {
          episode: '“Only 0.01 % of payments conflict.” (An assumed figure.)',
          run: (n) =>
            `Below zero: ${count(n.belowZero)} of ${count(n.wallets)} wallets. It depends on the workload: here two cities share every wallet.`,
        },
        {
          episode: '“If balances differ, the latest timestamp settles it.”',
          run: (n) =>
            n.forgotten > 0
              ? `Last write wins lost debits of ${rupees(n.forgotten)}. It suits a profile picture, but not a balance.`
              : 'No debit is lost so far. Choose last write wins, pay on both sides of a partition, and one will be.',
        },
      ],
    },
  },
  'hi-Latn': {
    name: 'Wallet, card, NEFT',
    means:
      'Har sheher wallet ke apne replica se payment karta hai (AP). Reconciliation, yaani hisaab milana, baad mein hota hai. Network partition mein replica ek wallet ke ₹300 tak approve karta hai, phir mana kar deta hai. Asli NEFT mein paise turant katte hain, aur banks ka settlement batch mein hota hai; yeh model balance batch ke time hi dekhta hai. Paytm jaise wallet ka aasaan model; Paytm se koi sambandh nahi.',
    claims: claimsIn('hi-Latn'),
    gallery: {
      about: 'Network partition mein do sheher ek hi wallet se pay karte hain. Nuksaan kiska?',
      why: '₹300 ki limit tak haan, phir mana. Reconciliation mein paai-paai ka hisaab hota hai.',
      tries: {
        both: {
          title: 'CRDT: partition ke dono taraf pay kijiye',
          see: 'Kabir aur Divya ke wallet mein ₹300 hain.',
          turns: [
            'Dono ne ₹200 diye. Har replica ko sirf apni taraf ka payment pata hai.',
            'Repair hua: wallet payments ka grow-only set hai, isliye dono payments bache.',
          ],
          came: familyHiLatn,
        },
        'later-wins': {
          title: 'Wahi partition, last write wins ke saath',
          see: 'Naye timestamp wala balance jeetta hai.',
          turns: [
            'Dono ne ₹200 diye. Dono taraf ₹100 dikhta hai.',
            'Repair hua: Kabir ka write naya hai, isliye Divya ka debit kho gaya: lost write.',
          ],
          came: familyHiLatn,
        },
        'shared-out': {
          title: 'Escrow: har sheher ko uska hissa dijiye',
          see: 'Har sheher ₹300 mein se ₹60 kharch kar sakta hai.',
          turns: ['Kabir ka ₹200 Delhi ke hisse se zyada hai. Divya ka ₹50 ka payment ho gaya.'],
          came: familyHiLatn,
        },
        majority: {
          title: 'CP: majority ka faisla',
          see: 'Har payment par paanch mein se teen replicas ki haan chahiye.',
          turns: [
            'Majority sirf south mein hai: Divya ka payment hua, Kabir ka nahi.',
            'Repair hua: north ke replicas tak bhi payment pahunch gaya.',
          ],
          came: familyHiLatn,
        },
        card: {
          title: 'Card: offline approval',
          see: '₹500 ke card par pehle ₹400 ka payment, phir ₹300 ka.',
          turns: [
            '2 s ke timeout ke baad Kabir ke terminal ne floor limit ke andar khud haan kar di.',
            'Repair hua: terminal woh payment bank ko bhejta hai.',
          ],
          came: (n) =>
            n.shopLacks > 0
              ? `Saamaan bikne ke baad bank ne mana kiya. Account sahi hai, par dukaan ko ${rupees(n.shopLacks)} ka nuksaan hua.`
              : 'Bank ne kisi payment ko mana nahi kiya.',
        },
        neft: {
          title: 'NEFT: batch settlement',
          see: 'Batch yahan har 10 s mein, asal mein har aadhe ghante.',
          turns: [
            'Dono orders le liye gaye. Agle batch tak sirf Divya ka order pahunchega.',
            'Repair hua: Kabir ka order 20 s wale batch ke intezaar mein hai.',
          ],
          came: (n) =>
            n.waited > 0
              ? `Kabir ke order ka batch chhoot gaya; paisa ${duration(n.waited)} baad pahuncha. Ek rupaya bhi kam nahi hua.`
              : 'Kisi order mein der nahi hui.',
        },
        crowd: {
          title: '150 customers, aur 30 s ka partition',
          see: 'Pachaas wallets, har ek do sheheron ka.',
          turns: ['Repair hua: ab reconciliation mein conflicts saamne aate hain.'],
        },
      },
      end: (n) =>
        joined(
          n.asked === 0
            ? 'Abhi wallet se koi payment nahi hua.'
            : `Wallet payments jinka jawab aaya: ${count(n.asked)} mein se ${count(n.answered)}.`,
          n.owed > 0 &&
            `Keemat: ${rupees(n.owed)} ka minus, ${count(n.wallets)} mein se ${count(n.belowZero)} wallet mein.`,
          n.forgotten > 0 && `${rupees(n.forgotten)} “Paid” dikha, par kabhi kata nahi.`,
          isCut(n) &&
            `Kati hui taraf haan mili: wallet se ${count(n.walletAsked)} mein se ${count(n.walletPaid)}, card se ${count(n.cardAsked)} mein se ${count(n.cardPaid)}, NEFT se ${count(n.neftAsked)} mein se ${count(n.neftPaid)} (paisa baad mein).`,
        ),
      beside: [
        {
          episode: '“Sirf 0.01 % payments mein conflict hota hai.” (Maana hua aankda.)',
          run: (n) =>
            `${count(n.wallets)} mein se ${count(n.belowZero)} wallet minus mein hain. Yeh workload par nirbhar hai: yahan har wallet do sheheron se chalta hai.`,
        },
        {
          episode: '“Balance alag hon, toh sabse naya timestamp faisla karta hai.”',
          run: (n) =>
            n.forgotten > 0
              ? `Last write wins se ${rupees(n.forgotten)} ke debits kho gaye. Profile photo ke liye yeh theek hai, balance ke liye nahi.`
              : 'Abhi tak koi debit nahi khoya. Agar last write wins chunkar partition ke dono taraf pay karenge, toh ek debit kho jayega.',
        },
      ],
    },
  },
  hi: {
    name: 'वॉलेट, कार्ड, NEFT',
    means:
      'हर शहर वॉलेट के अपने replica से पेमेंट करता है (AP)। Reconciliation, यानी हिसाब मिलाना, बाद में होता है। Network partition में replica एक वॉलेट के ₹300 तक मंज़ूर करता है, फिर मना कर देता है। असली NEFT में पैसे तुरंत कटते हैं, और बैंकों का settlement बैच में होता है; यह मॉडल बैलेंस बैच के समय ही देखता है। Paytm जैसे वॉलेट का आसान मॉडल; Paytm से कोई संबंध नहीं।',
    claims: claimsIn('hi'),
    gallery: {
      about: 'Network partition में दो शहर एक ही वॉलेट से पेमेंट करते हैं। नुक़सान किसका?',
      why: '₹300 की लिमिट तक हाँ, फिर मना। Reconciliation में पाई-पाई का हिसाब होता है।',
      tries: {
        both: {
          title: 'CRDT: नॉर्थ को काटिए, दोनों फ़ोन से पेमेंट कीजिए',
          see: 'कबीर और दिव्या का वॉलेट एक है, उसमें ₹300 हैं।',
          turns: [
            'दोनों ने ₹200 दिए। हर replica को सिर्फ़ अपनी तरफ़ का पेमेंट पता है।',
            'केबल जुड़ीं: वॉलेट पेमेंट का grow-only set है, इसलिए दोनों पेमेंट बचे।',
          ],
          came: familyHi,
        },
        'later-wins': {
          title: 'वही partition, last write wins के साथ',
          see: 'अब वॉलेट सिर्फ़ एक बैलेंस है, और नया टाइमस्टैम्प जीतता है।',
          turns: [
            'दोनों ने ₹200 दिए। दोनों तरफ़ ₹100 दिखते हैं।',
            'केबल जुड़ीं: कबीर का write नया है, इसलिए दिव्या का डेबिट खो गया: lost write।',
          ],
          came: familyHi,
        },
        'shared-out': {
          title: 'Escrow: हर शहर को उसका हिस्सा दीजिए',
          see: 'हर शहर ₹300 में से ₹60 ख़र्च कर सकता है।',
          turns: ['कबीर के ₹200 दिल्ली के हिस्से से ज़्यादा हैं। दिव्या का ₹50 का पेमेंट हो गया।'],
          came: familyHi,
        },
        majority: {
          title: 'CP: फ़ैसला majority को करने दीजिए',
          see: 'हर पेमेंट पर पाँच में से तीन replica की हाँ चाहिए।',
          turns: [
            'majority सिर्फ़ साउथ में है: दिव्या का पेमेंट हुआ, कबीर का नहीं।',
            'केबल जुड़ीं: नॉर्थ के replica तक भी पेमेंट पहुँच गया।',
          ],
          came: familyHi,
        },
        card: {
          title: 'कार्ड: ऑफ़लाइन मंज़ूरी',
          see: 'कार्ड पर ₹500 हैं। पहले दिव्या का ₹400 का पेमेंट, फिर कबीर का ₹300 का।',
          turns: [
            '2 सेकंड के timeout के बाद कबीर के टर्मिनल ने floor limit के अंदर ख़ुद हाँ कर दी।',
            'केबल जुड़ीं: टर्मिनल वह पेमेंट बैंक को भेजता है।',
          ],
          came: (n) =>
            n.shopLacks > 0
              ? `सामान बिकने के बाद बैंक ने मना किया। खाता सही है, पर दुकान को ${rupees(n.shopLacks)} का नुक़सान हुआ।`
              : 'बैंक ने किसी पेमेंट को मना नहीं किया।',
        },
        neft: {
          title: 'NEFT: बैच में settlement',
          see: 'बैच यहाँ हर 10 सेकंड में चलता है, असली NEFT में हर आधे घंटे।',
          turns: [
            'दोनों ऑर्डर ले लिए गए। अगले बैच तक सिर्फ़ दिव्या का ऑर्डर पहुँचेगा।',
            'केबल जुड़ीं: कबीर का ऑर्डर 20 s वाले बैच के इंतज़ार में है।',
          ],
          came: (n) =>
            n.waited > 0
              ? `कबीर के ऑर्डर का बैच छूट गया; पैसा ${duration(n.waited)} बाद पहुँचा। एक रुपया भी कम नहीं हुआ।`
              : 'किसी ऑर्डर में देर नहीं हुई।',
        },
        crowd: {
          title: '150 ग्राहक, और 30 सेकंड का partition',
          see: 'पचास वॉलेट, हर एक दो शहरों का।',
          turns: ['केबल जुड़ीं: अब reconciliation में conflict सामने आते हैं।'],
        },
      },
      end: (n) =>
        joined(
          n.asked === 0
            ? 'अभी वॉलेट से कोई पेमेंट नहीं हुआ।'
            : `वॉलेट के पेमेंट जिनका जवाब आया: ${count(n.asked)} में से ${count(n.answered)}।`,
          n.owed > 0 &&
            `क़ीमत: ${rupees(n.owed)} का माइनस, ${count(n.wallets)} में से ${count(n.belowZero)} वॉलेट में।`,
          n.forgotten > 0 && `${rupees(n.forgotten)} के पेमेंट को हाँ कहा गया, पर पैसे कभी नहीं कटे।`,
          isCut(n) &&
            `कटी हुई तरफ़ हाँ मिली: वॉलेट से ${count(n.walletAsked)} में से ${count(n.walletPaid)}, कार्ड से ${count(n.cardAsked)} में से ${count(n.cardPaid)}, NEFT से ${count(n.neftAsked)} में से ${count(n.neftPaid)} (पैसा बाद में)।`,
        ),
      beside: [
        {
          episode: '“सिर्फ़ 0.01 % पेमेंट में conflict होता है।” (माना हुआ आँकड़ा।)',
          run: (n) =>
            `${count(n.wallets)} में से ${count(n.belowZero)} वॉलेट माइनस में हैं। यह workload पर निर्भर है: यहाँ हर वॉलेट दो शहरों से चलता है।`,
        },
        {
          episode: '“बैलेंस अलग हों, तो सबसे नया टाइमस्टैम्प फ़ैसला करता है।”',
          run: (n) =>
            n.forgotten > 0
              ? `Last write wins से ${rupees(n.forgotten)} के डेबिट खो गए। प्रोफ़ाइल फ़ोटो के लिए यह ठीक है, बैलेंस के लिए नहीं।`
              : 'अभी तक कोई डेबिट नहीं खोया। अगर last write wins चुनकर partition के दोनों तरफ़ पेमेंट करेंगे, तो एक डेबिट खो जाएगा।',
        },
      ],
    },
  },
};
