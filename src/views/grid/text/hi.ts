import type { GridMessages } from './en.ts';

export const hi: GridMessages = {
  title: 'सबकी तुलना',
  lead: ({ seed, at }) =>
    `हर खाना एक अलग रन है (seed ${seed}), जो ${at} पर नापा गया है। आपके या “दिखाइए” के interventions इसमें नहीं हैं। कोई खाना दबाइए, वह मैप पर खुलेगा।`,
  legend: 'हर खाने में, ऊपर से:',
  none: 'इस सिस्टम में तुलना के लिए कुछ नहीं है।',
  failed: 'लक्ष्य पूरा नहीं हुआ',
  waiting: 'अभी नापा नहीं गया',
  noRun: 'ये सेटिंग एक साथ नहीं चल सकतीं',
  stop: 'रोकिए',
  resume: 'जारी रखिए',
  done: 'हो गया',
  runs: ({ n, total }) => `${total} में से ${n} रन`,
  broke: 'नापना बीच में रुक गया। फिर कोशिश के लिए “जारी रखिए” दबाइए।',
};
