/** What the wallet, cards and NEFT must show. A claim's id is that of its run and that of its measure. */
import type { WordsLanguage } from '../../language.ts';

const MEASURED = {
  merge: [
    'answered',
    'failed',
    'quick',
    'family-paid',
    'family-left',
    'below-zero',
    'beyond-limit',
    'forgotten',
    'approved',
    'unexplained',
  ],
  lww: [
    'answered',
    'quick',
    'family-paid',
    'family-left',
    'family-lost',
    'rupees',
    'forgotten',
    'unexplained',
  ],
  cp: ['divya-paid', 'kabir-paid', 'family-left', 'below-zero', 'unexplained'],
  share: ['answered', 'below-zero', 'approved', 'unexplained'],
  cards: ['offline', 'above-floor', 'need-line', 'family-paid', 'merchant-lacks'],
  neft: ['accepted', 'paid-in-cut', 'paid-after'],
  all: ['agree'],
} as const;

type Run = keyof typeof MEASURED;
interface Says {
  readonly runs: Readonly<Record<Run, string>>;
  readonly measures: Readonly<Record<(typeof MEASURED)[Run][number], string>>;
}

const SAYS: Readonly<Record<WordsLanguage, Says>> = {
  en: {
    runs: {
      merge: 'CRDT merge',
      lww: 'Last write wins',
      cp: 'CP',
      share: 'Escrow',
      cards: 'Cards, the north cut off',
      neft: 'NEFT, the north cut off',
      all: 'Wallet, cards and NEFT',
    },
    measures: {
      answered: 'payments that are answered; a refusal at a limit is no answer',
      failed: 'payments that fail for another reason than the partition limit',
      quick: 'payments that are answered within 5 ms',
      'family-paid': 'of Kabir and Divya, who are told “Paid”',
      'family-left': 'rupees left in Kabir’s and Divya’s wallet',
      'family-lost': 'rupees of Kabir and Divya that are never debited',
      'divya-paid': 'Divya’s payments that go through',
      'kabir-paid': 'Kabir’s payments that go through',
      'below-zero': 'wallets below zero',
      'beyond-limit': 'wallets more than ₹300 below zero',
      forgotten: 'payments told “Paid” and never debited',
      rupees: 'rupees told “Paid” and never debited',
      approved: 'payments approved during the partition',
      unexplained: 'rupees that reconciliation does not explain',
      offline: 'sales approved offline',
      'above-floor': 'offline sales above the floor limit of ₹500',
      'need-line': 'of the others, refused for want of the network',
      'merchant-lacks': 'rupees that Kabir’s shop never gets',
      accepted: 'orders that are accepted',
      'paid-in-cut': 'orders paid before the repair',
      'paid-after': 'orders paid 12 s after the repair',
      agree: 'from the repair until the replicas converge',
    },
  },
  'hi-Latn': {
    runs: {
      merge: 'CRDT merge',
      lww: 'Last write wins',
      cp: 'CP',
      share: 'Escrow',
      cards: 'Cards, north baaki se alag',
      neft: 'NEFT, north baaki se alag',
      all: 'Wallet, cards aur NEFT',
    },
    measures: {
      answered: 'payments jinka jawab aaya; limit par mana karna jawab nahi gina jaata',
      failed: 'payments jo partition limit ke alawa kisi wajah se fail hue',
      quick: 'payments jinka jawab 5 ms mein aaya',
      'family-paid': 'Kabir aur Divya mein se kitnon ko “Paid” dikha',
      'family-left': 'Kabir aur Divya ke wallet mein bache rupaye',
      'family-lost': 'Kabir aur Divya ke rupaye jo kabhi nahi kate',
      'divya-paid': 'Divya ke payments jo ho gaye',
      'kabir-paid': 'Kabir ke payments jo ho gaye',
      'below-zero': 'wallets jo minus mein gaye',
      'beyond-limit': 'wallets jo ₹300 se zyada minus mein gaye',
      forgotten: 'payments jo “Paid” dikhe, par kabhi nahi kate',
      rupees: 'rupaye jo “Paid” dikhe, par kabhi nahi kate',
      approved: 'partition ke dauran approve hue payments',
      unexplained: 'rupaye jinka reconciliation mein hisaab nahi',
      offline: 'offline approve hue payments',
      'above-floor': '₹500 ki floor limit se bade offline payments',
      'need-line': 'baaki mein se kitnon ko “Network chahiye” dikha',
      'merchant-lacks': 'rupaye jo Kabir wali dukaan ko kabhi nahi mile',
      accepted: 'orders jo le liye gaye',
      'paid-in-cut': 'orders jinka paisa repair se pehle pahuncha',
      'paid-after': 'orders jinka paisa repair ke 12 s baad tak pahuncha',
      agree: 'repair se replicas ke converge hone tak',
    },
  },
  hi: {
    runs: {
      merge: 'CRDT merge',
      lww: 'Last write wins',
      cp: 'CP',
      share: 'Escrow',
      cards: 'कार्ड, नॉर्थ बाक़ी से अलग',
      neft: 'NEFT, नॉर्थ बाक़ी से अलग',
      all: 'वॉलेट, कार्ड और NEFT',
    },
    measures: {
      answered: 'पेमेंट जिनका जवाब आया; लिमिट पर मना करना जवाब नहीं गिना जाता',
      failed: 'पेमेंट जो partition limit के अलावा किसी वजह से फ़ेल हुए',
      quick: 'पेमेंट जिनका जवाब 5 ms में आया',
      'family-paid': 'कबीर और दिव्या में से कितनों का पेमेंट हुआ',
      'family-left': 'कबीर और दिव्या के वॉलेट में बचे रुपये',
      'family-lost': 'कबीर और दिव्या के रुपये जो कभी नहीं कटे',
      'divya-paid': 'दिव्या के पेमेंट जो हो गए',
      'kabir-paid': 'कबीर के पेमेंट जो हो गए',
      'below-zero': 'वॉलेट जो माइनस में गए',
      'beyond-limit': 'वॉलेट जो ₹300 से ज़्यादा माइनस में गए',
      forgotten: 'पेमेंट जिन्हें हाँ कहा गया, पर पैसे कभी नहीं कटे',
      rupees: 'रुपये जिन्हें हाँ कहा गया, पर कभी नहीं कटे',
      approved: 'partition के दौरान मंज़ूर हुए पेमेंट',
      unexplained: 'रुपये जिनका reconciliation में हिसाब नहीं',
      offline: 'ऑफ़लाइन मंज़ूर हुए पेमेंट',
      'above-floor': '₹500 की floor limit से बड़े ऑफ़लाइन पेमेंट',
      'need-line': 'बाक़ी में से कितनों को “नेटवर्क चाहिए” दिखा',
      'merchant-lacks': 'रुपये जो कबीर वाली दुकान को कभी नहीं मिले',
      accepted: 'ऑर्डर जो ले लिए गए',
      'paid-in-cut': 'ऑर्डर जिनका पैसा केबल जुड़ने से पहले पहुँचा',
      'paid-after': 'ऑर्डर जिनका पैसा केबल जुड़ने के 12 सेकंड बाद तक पहुँचा',
      agree: 'केबल जुड़ने से replica के converge होने तक',
    },
  },
};

export function claimsIn(language: WordsLanguage): Readonly<Record<string, string>> {
  const { runs, measures } = SAYS[language];
  return Object.fromEntries(
    Object.entries(MEASURED).flatMap(([run, all]) =>
      all.map((measure) => [`${run}-${measure}`, `${runs[run as Run]}: ${measures[measure]}`]),
    ),
  );
}
