import { count } from '../format.ts';
import type { SystemWords } from '../system.ts';

interface Numbers {
  /** Confirmed, and those of them that are gone. */
  readonly likes: number;
  readonly lost: number;
  /** Likes on the replica that has the fewest, and on the one that has the most. */
  readonly lowest: number;
  readonly highest: number;
  readonly seats: number;
  /** People who were told that they have one, and how many too many that were. */
  readonly sold: number;
  readonly short: number;
  readonly cities: number;
  /** Cities that have what one took off the list and another put there again. */
  readonly listed: number;
  /** Cities whose page has both lines. */
  readonly whole: number;
}

type Seats = Pick<Numbers, 'seats' | 'sold' | 'short'>;

/** Before the sale there is nothing to say. */
const seatsEn = (n: Seats): string => {
  if (n.sold === 0) return '';
  return n.short === 0
    ? `Of ${count(n.seats)} seats ${count(n.sold)} are sold.`
    : `Oversold: ${count(n.seats)} seats, promised to ${count(n.sold)} people; ${count(n.short)} have none.`;
};
const seatsHiLatn = (n: Seats): string => {
  if (n.sold === 0) return '';
  return n.short === 0
    ? `${count(n.seats)} seats mein se ${count(n.sold)} biki.`
    : `${count(n.seats)} seats ${count(n.sold)} logon ko bik gayi: ${count(n.short)} ko seat nahi milegi.`;
};
const seatsHi = (n: Seats): string => {
  if (n.sold === 0) return '';
  return n.short === 0
    ? `${count(n.seats)} सीटों में से ${count(n.sold)} बिकीं।`
    : `${count(n.seats)} सीटें ${count(n.sold)} लोगों को बिक गईं: ${count(n.short)} को सीट नहीं मिलेगी।`;
};

type Likes = Pick<Numbers, 'likes' | 'lost' | 'lowest' | 'highest'>;

/** Until the replicas converge they hold different counts. */
const likesEn = (n: Likes): string => {
  if (n.lowest < n.highest)
    return `${count(n.likes)} likes confirmed. The replicas have diverged: they say from ${count(n.lowest)} to ${count(n.highest)}.`;
  return n.lost === 0
    ? `All three replicas converged on ${count(n.highest)}, and no like is lost.`
    : `All three replicas converged on ${count(n.highest)}, but ${count(n.likes)} likes were confirmed: ${count(n.lost)} are lost writes.`;
};
const likesHiLatn = (n: Likes): string => {
  if (n.lowest < n.highest)
    return `Confirm hue likes: ${count(n.likes)}. Replicas ki ginti alag-alag hai: ${count(n.lowest)} se ${count(n.highest)} tak.`;
  return n.lost === 0
    ? `Teenon replicas ${count(n.highest)} par converge hue. Koi like nahi khoya.`
    : `Teenon replicas ${count(n.highest)} par converge hue, jabki ${count(n.likes)} likes confirm hue. Lost writes: ${count(n.lost)}.`;
};
const likesHi = (n: Likes): string => {
  if (n.lowest < n.highest)
    return `कन्फ़र्म हुए लाइक: ${count(n.likes)}। हर replica की गिनती अलग है: ${count(n.lowest)} से ${count(n.highest)} तक।`;
  return n.lost === 0
    ? `तीनों replica ${count(n.highest)} पर converge हुए। कोई लाइक नहीं खोया।`
    : `तीनों replica ${count(n.highest)} पर converge हुए, जबकि ${count(n.likes)} लाइक कन्फ़र्म हुए थे। Lost writes: ${count(n.lost)}।`;
};

export const says: SystemWords<Numbers> = {
  en: {
    name: 'Likes and lists',
    means:
      'Three cities share CRDTs, data that merges: a counter of likes, a shopping list and a page. In a network partition every replica accepts writes, and after the repair all converge. That does not stop a seat from being sold twice.',
    gallery: {
      about: 'Three cities count likes with a CRDT. Must they ask each other first?',
      why: 'It always answers, and no like is lost: the replicas merge their counts later.',
      tries: {
        alone: {
          title: 'Partition the three cities',
          see: 'Every replica goes on counting, but only its own city’s likes.',
          came: likesEn,
        },
        together: {
          title: 'Counter CRDT: 6 s apart, then repair',
          see: 'Each replica counts only its own city’s likes.',
          turns: ['Repaired: the PN-Counter merges by adding up each city’s count.'],
          came: likesEn,
        },
        'later-wins': {
          title: 'The same with last write wins',
          see: 'Each replica counts only its own city’s likes.',
          turns: ['Repaired: the count with the newest timestamp overwrites the others.'],
          came: likesEn,
        },
        list: {
          title: 'Set CRDT: remove candles in Mumbai, add them in Delhi',
          see: 'Meera puts candles on the list.',
          turns: [
            'Network partition: Meera and Kabir can’t see each other’s writes.',
            'Repaired: the replicas merge their lists.',
          ],
          came: (n) =>
            `Candles are on the list in ${n.listed} of ${n.cities} cities.` +
            (n.listed === n.cities ? ' In an OR-Set, an add wins over a concurrent remove.' : ''),
        },
        page: {
          title: 'Text CRDT: write on one page in two cities',
          see: 'Meera and Kabir can’t see each other’s line.',
          turns: ['Repaired: the sequence CRDT (Fugue) merges their pages.'],
          came: (n) =>
            `Both lines are on the page, each in one piece, in ${n.whole} of ${n.cities} cities.`,
        },
        seats: {
          title: 'Where a CRDT fails: sell the last seats',
          see: 'Each city sells the same 90 seats, to its own people.',
          turns: ['Repaired: the replicas converge, below zero. Escrow would prevent that.'],
          came: seatsEn,
        },
      },
      end: (n) =>
        [
          `${count(n.likes)} likes confirmed, ${n.lost === 0 ? 'none' : count(n.lost)} of them lost.`,
          seatsEn(n),
        ]
          .join(' ')
          .trim(),
      beside: [
        {
          episode: '“With CRDTs, conflicts resolve themselves.”',
          run: (n) =>
            `The replicas converge, but an invariant such as “no seat is sold twice” can still break. ${seatsEn(n)}`.trim(),
        },
      ],
    },
    claims: {
      'likes-answered': 'Likes answered in time, in every city',
      'likes-apart': 'Likes of other cities that a replica lacks just before the repair',
      'likes-agree': 'From the repair until all replicas converge',
      'likes-lost': 'PN-Counter: acknowledged likes that are lost at the end',
      'likes-lost-lww': 'The same with last write wins',
      'list-kept':
        'OR-Set: replicas whose list has diyas and lamps after the repair, and no sweets',
      'list-versions': 'Siblings: concurrent versions of the list that Lata sees after the repair',
      'list-back':
        'Siblings: replicas whose list has the sweets again, once she has merged by union',
      'page-whole': 'Sequence CRDT: replicas whose page has all three words whole, in one order',
      'page-backwards': 'The same, typed from the last letter to the first',
      'seats-left': 'Seats left of 90 that three cities sold during a partition',
      'seats-shared-sold': 'Escrow: seats sold if each city has 30 of its own to sell',
      'seats-one-city': 'The same, if only Mumbai buys: 60 stay free',
    },
  },
  'hi-Latn': {
    name: 'Likes aur lists',
    means:
      'Teen sheher CRDT, yaani merge hone wala data, share karte hain: likes ka counter, shopping list aur ek page. Network partition mein bhi har replica writes leta hai, aur repair ke baad sab converge karte hain, yaani ek jaise ho jaate hain. Par isse ek seat ka do baar bikna nahi rukta.',
    gallery: {
      about: 'Teen sheher CRDT se likes ginte hain. Kya ek-doosre se poochna zaroori hai?',
      why: 'Jawab zaroor milta hai, aur koi like nahi khota: replicas ki ginti baad mein merge hoti hai.',
      tries: {
        alone: {
          title: 'Partition: teenon sheher alag kijiye',
          see: 'Har replica sirf apne sheher ke likes ginta hai.',
          came: likesHiLatn,
        },
        together: {
          title: 'Counter CRDT: 6 second alag, phir repair',
          see: 'Har replica sirf apne sheher ke likes ginta hai.',
          turns: ['Repair ho gaya: PN-Counter har sheher ki ginti jodkar merge karta hai.'],
          came: likesHiLatn,
        },
        'later-wins': {
          title: 'Wahi partition, last write wins ke saath',
          see: 'Har replica sirf apne sheher ke likes ginta hai.',
          turns: ['Repair ho gaya: sirf sabse naye timestamp wali ginti bachti hai.'],
          came: likesHiLatn,
        },
        list: {
          title: 'Set CRDT: Mumbai mein candles hataiye, Delhi mein jodiye',
          see: 'Meera list mein candles jodti hai.',
          turns: [
            'Network partition: Meera aur Kabir ko ek-doosre ke badlaav nahi dikhte.',
            'Repair ho gaya: replicas apni lists merge karte hain.',
          ],
          came: (n) =>
            `${n.cities} mein se ${n.listed} sheher ki list mein candles hain.` +
            (n.listed === n.cities
              ? ' OR-Set mein add aur remove saath hon, toh add jeetta hai.'
              : ''),
        },
        page: {
          title: 'Text CRDT: ek page, do sheher',
          see: 'Meera aur Kabir ko ek-doosre ki line nahi dikhti.',
          turns: ['Repair ho gaya: sequence CRDT (Fugue) dono ke pages merge karta hai.'],
          came: (n) => `${n.cities} mein se ${n.whole} sheher ke page par dono lines poori hain.`,
        },
        seats: {
          title: 'Jahan CRDT kaafi nahi: seats bechna',
          see: 'Har sheher wahi 90 seats bech raha hai.',
          turns: ['Repair ho gaya: replicas converge hue, par minus mein. Escrow isko rokta hai.'],
          came: seatsHiLatn,
        },
      },
      end: (n) =>
        [`Confirm hue likes: ${count(n.likes)}, khoye: ${count(n.lost)}.`, seatsHiLatn(n)]
          .join(' ')
          .trim(),
      beside: [
        {
          episode: '“CRDT ho, toh conflicts khud sulajh jaate hain.”',
          run: (n) =>
            `Replicas converge toh karte hain, par “koi seat do baar na bike” jaisa invariant toot sakta hai. ${seatsHiLatn(n)}`.trim(),
        },
      ],
    },
    claims: {
      'likes-answered': 'Likes jinka jawab time par mila, har sheher mein',
      'likes-apart': 'Repair se theek pehle: doosre sheheron ke likes jo replica ke paas nahi hain',
      'likes-agree': 'Repair ke baad replicas kitni der mein converge hue',
      'likes-lost': 'PN-Counter: confirm hue likes jo aakhir mein kho gaye',
      'likes-lost-lww': 'Wahi ginti, last write wins ke saath',
      'list-kept':
        'OR-Set: repair ke baad kitne replicas ki list mein diyas aur lamps hain, sweets nahi',
      'list-versions': 'Siblings: repair ke baad Lata ko list ke kitne versions dikhte hain',
      'list-back':
        'Siblings: jab Lata ne har version ki sab cheezein rakhi, toh kitne replicas mein sweets laut aayi',
      'page-whole':
        'Sequence CRDT: kitne replicas ke page par teenon shabd poore hain, ek hi kram mein',
      'page-backwards': 'Wahi ginti, agar har shabd aakhri letter se ulta likha jaye',
      'seats-left': 'Partition mein teenon sheheron ki bikri ke baad 90 mein se bachi seats',
      'seats-shared-sold': 'Escrow: kitni seats biki, agar har sheher ke paas apni 30 hon',
      'seats-one-city': 'Wahi ginti, agar sirf Mumbai kharide: 60 seats khaali rehti hain',
    },
  },
  hi: {
    name: 'लाइक और लिस्ट',
    means:
      'तीन शहर CRDT, यानी मर्ज होने वाला डेटा, शेयर करते हैं: लाइक का काउंटर, शॉपिंग लिस्ट और एक पेज। Network partition में भी हर replica write लेता है, और रिपेयर के बाद सब converge करते हैं, यानी एक जैसे हो जाते हैं। पर इससे एक सीट का दो बार बिकना नहीं रुकता।',
    gallery: {
      about: 'तीन शहर CRDT से लाइक गिनते हैं। क्या एक-दूसरे से पूछना ज़रूरी है?',
      why: 'जवाब ज़रूर मिलता है, और कोई लाइक नहीं खोता: हर replica की गिनती बाद में मर्ज होती है।',
      tries: {
        alone: {
          title: 'Partition: तीनों शहर अलग कीजिए',
          see: 'हर replica गिनता रहता है, पर सिर्फ़ अपने शहर के लाइक।',
          came: likesHi,
        },
        together: {
          title: 'Counter CRDT: 6 सेकंड अलग, फिर रिपेयर',
          see: 'हर replica सिर्फ़ अपने शहर के लाइक गिनता है।',
          turns: ['रिपेयर हो गया: PN-Counter हर शहर की गिनती जोड़कर मर्ज करता है।'],
          came: likesHi,
        },
        'later-wins': {
          title: 'वही partition, last write wins के साथ',
          see: 'हर replica सिर्फ़ अपने शहर के लाइक गिनता है।',
          turns: ['रिपेयर हो गया: सिर्फ़ सबसे नए टाइमस्टैम्प वाली गिनती बचती है।'],
          came: likesHi,
        },
        list: {
          title: 'Set CRDT: मुंबई में candles हटाइए, दिल्ली में जोड़िए',
          see: 'मीरा लिस्ट में candles जोड़ती है।',
          turns: [
            'Network partition: मीरा और कबीर को एक-दूसरे के बदलाव नहीं दिखते।',
            'रिपेयर हो गया: replica अपनी लिस्ट मर्ज करते हैं।',
          ],
          came: (n) =>
            `${n.cities} में से ${n.listed} शहर की लिस्ट में candles हैं।` +
            (n.listed === n.cities ? ' OR-Set में add और remove साथ हों, तो add जीतता है।' : ''),
        },
        page: {
          title: 'Text CRDT: दो शहरों से एक पेज पर लिखिए',
          see: 'मीरा और कबीर को एक-दूसरे की लाइन नहीं दिखती।',
          turns: ['रिपेयर हो गया: sequence CRDT (Fugue) दोनों के पेज मर्ज करता है।'],
          came: (n) => `${n.cities} में से ${n.whole} शहर के पेज पर दोनों लाइनें पूरी हैं।`,
        },
        seats: {
          title: 'जहाँ CRDT काफ़ी नहीं: आख़िरी सीटें बेचिए',
          see: 'हर शहर वही 90 सीटें अपने लोगों को बेच रहा है।',
          turns: ['रिपेयर हो गया: replica converge हुए, पर माइनस में। Escrow इसे रोकता है।'],
          came: seatsHi,
        },
      },
      end: (n) =>
        [`कन्फ़र्म हुए लाइक: ${count(n.likes)}, खोए: ${count(n.lost)}।`, seatsHi(n)].join(' ').trim(),
      beside: [
        {
          episode: '“CRDT हो, तो conflict ख़ुद सुलझ जाते हैं।”',
          run: (n) =>
            `Replica converge तो करते हैं, पर “कोई सीट दो बार न बिके” जैसा invariant टूट सकता है। ${seatsHi(n)}`.trim(),
        },
      ],
    },
    claims: {
      'likes-answered': 'लाइक जिनका जवाब समय पर मिला, हर शहर में',
      'likes-apart': 'रिपेयर से ठीक पहले: दूसरे शहरों के लाइक जो replica के पास नहीं हैं',
      'likes-agree': 'रिपेयर के बाद replica कितनी देर में converge हुए',
      'likes-lost': 'PN-Counter: कन्फ़र्म हुए लाइक जो आख़िर में खो गए',
      'likes-lost-lww': 'वही गिनती, last write wins के साथ',
      'list-kept': 'OR-Set: रिपेयर के बाद कितने replica की लिस्ट में दीये और लैंप हैं, मिठाई नहीं',
      'list-versions': 'Siblings: रिपेयर के बाद लता को लिस्ट के कितने वर्शन दिखते हैं',
      'list-back': 'Siblings: जब लता ने हर वर्शन की सब चीज़ें रखीं, तो कितने replica में मिठाई लौट आई',
      'page-whole': 'Sequence CRDT: कितने replica के पेज पर तीनों शब्द पूरे हैं, एक ही क्रम में',
      'page-backwards': 'वही गिनती, अगर हर शब्द आख़िरी अक्षर से उल्टा लिखा जाए',
      'seats-left': 'Partition में तीनों शहरों की बिक्री के बाद 90 में से बची सीटें',
      'seats-shared-sold': 'Escrow: कितनी सीटें बिकीं, अगर हर शहर के पास अपनी 30 हों',
      'seats-one-city': 'वही गिनती, अगर सिर्फ़ मुंबई ख़रीदे: 60 सीटें ख़ाली रहती हैं',
    },
  },
};
