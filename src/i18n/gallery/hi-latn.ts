import type { GalleryMessages } from './en.ts';

export const hiLatn: GalleryMessages = {
  title: 'Systems',
  lead: 'Database mein sirf paise nahi hote, aur har data ke liye ek hi mode theek nahi.',
  goToTopic: 'Topic chuniye',
  topics: {
    partitions: { name: 'CP ya AP?', gloss: 'Network partition mein kya chhodein' },
    staleness: { name: 'Stale reads', gloss: 'Jawab kitna purana chal sakta hai?' },
    conflicts: { name: 'Write conflicts', gloss: 'Do users ek hi data badalte hain' },
    transactions: { name: 'Transactions', gloss: 'Ek order ya payment, kai services' },
    overload: { name: 'Overload', gloss: 'Servers ki capacity se zyada requests' },
    operations: { name: 'Operations', gloss: 'Failover, migration aur mode badalna' },
  },
  here: 'abhi screen par',
  tries: 'Try kijiye',
  ofSystem: (p) => `${p.name}: Try kijiye`,
  show: 'Dikhaiye',
  showThis: (p) => `Dikhaiye: ${p.title}`,
  skip: 'Aage badhiye',
  another: 'Doosra',
  nextTry: 'Doosra example',
  shown: (p) => `${p.title}${p.title.endsWith('?') ? '' : '.'} ${p.see}`,
  soFar: 'Is run mein ab tak',
  episode: 'Aksar kaha jaata hai',
  measured: 'Yahan naapa gaya',
  scripted: 'Wallet, pehle se tay partition ke saath',
  all: 'Saare systems',
  scenarios: {
    mumbai: {
      name: 'Mumbai',
      summary: 'Paanch data centres, har ek mein ek replica. Do phones, ek wallet.',
    },
    'mumbai-island-cut': {
      name: 'Mumbai: South Mumbai baaki se alag',
      summary:
        'Das customers, paanch wallets. 10 s se 30 s tak network partition South Mumbai ko alag kar deta hai.',
    },
    india: {
      name: 'India',
      summary:
        'Mumbai, Delhi aur Bengaluru mein teen-teen replicas. Har sheher mein ek phone, ek Indore mein.',
    },
    'india-dc-cut': {
      name: 'India: Delhi baaki se alag',
      summary:
        'Baarah customers, jinke wallets har sheher se chalte hain. 10 s se 30 s tak network partition Delhi ko alag kar deta hai.',
    },
  },
};
