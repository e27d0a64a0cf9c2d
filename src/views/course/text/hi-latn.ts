import type { CourseMessages } from './en.ts';

export const hiLatn: CourseMessages = {
  title: 'Course',
  start: 'Yahan se shuru kijiye',
  resume: 'Aage badhiye',
  done: 'Ho gaya',
  optional: 'optional, mushkil',
  unsolved: 'koi sawaal ya task baaki hai',
  complete: 'Aapne course poora kar liya',
  keepPractising: 'Das naye sawaalon se practice kijiye',
  minutes: (p) => `lagbhag ${p.minutes} minute`,
  progress: (p) => `${p.total} mein se ${p.done} poore`,
  chapter: (p) => `Chapter ${p.number}`,
  chapterDone: (p) => `Chapter ${p.number} poora hua`,
  remember: 'Yaad rakhiye',
  link: 'Is chapter ka link',
  toCourse: 'Course dekhiye',
  questions: 'Teen sawaal',
  databases: 'Kaun sa database kya karta hai?',
  interview: 'Apne shabdon mein samjhaiye',
  toInterview: 'Interview hai? Uske sawaal dekhiye',
  more: 'Scenes aur baaki sab',
  kinds: {
    lesson: 'Lesson',
    scene: 'Scene',
    system: 'System',
    databases: 'Asli databases',
    practice: 'Practice',
    interview: 'Interview',
  },
  next: {
    lesson: 'Agla lesson',
    scene: 'Aage: ek chhota scene',
    system: 'Aage: ek asli system',
    databases: 'Aage: asli databases',
    practice: 'Aage: teen sawaal',
    interview: 'Aage: interview ke sawaal',
  },
  nextChapter: (p) => `Aage: chapter ${p.number}`,
  chapters: {
    modes: [
      'Mana karna, ya jawab dena',
      'Partition mein CP sirf majority wali side par jawab deta hai, aur kabhi galat nahi hota. AP har jagah jawab deta hai, par confirm hua payment kho sakta hai.',
    ],
    crdts: [
      'Merge hone wala data',
      'Likes jaisa merge hone wala data AP mein bhi nahi khota. Seats jaisi limited cheez ke liye majority chahiye, ya pehle se baante hue hisse.',
    ],
    staleness: [
      'Stale reads aur latency',
      'Akela replica jaldi jawab deta hai, par jawab purana ho sakta hai. Majority se poochne mein time lagta hai, partition na ho tab bhi. Yahi PACELC hai.',
    ],
    failures: [
      'Timeout, retry aur leader',
      'Timeout ka matlab “pata nahi” hai, “fail” nahi. Crash aur partition ek jaise dikhte hain, isliye naya leader sirf majority chun sakti hai.',
    ],
    quorums: [
      'Quorums',
      'Agar R + W > N ho, toh read ko har poora ho chuka write milta hai. Par quorum lock nahi hai: ek saath kiye do payments, dono ho sakte hain.',
    ],
    theorem: [
      'Theorem aur interview',
      'Alag pada replica nahi jaan sakta ki baakiyon ne kya confirm kiya. Network kitna bhi tez ho, woh ya toh mana karega, ya galat jawab ka risk lega.',
    ],
  },
};
