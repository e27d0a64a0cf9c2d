/** Bodies of `onRequest` that must stop the run, each with the start of its message. */
export const RUNAWAY = {
  loop: ['for (;;);', 'Endless loop'],
  syntax: ['if (1 1);', 'Syntax error'],
  builtInLoop: ['Array(2 ** 32 - 1).includes(1);', 'Endless loop'],
  recursion: ['onRequest();', 'The recursion is too deep'],
  memory: ['const all = []; for (;;) all.push(Array(1e5).fill(1));', 'Out of memory'],
  storm: ['node.broadcast(1); } function onMessage(node) { node.broadcast(1);', 'Message storm'],
  busyTimer: [
    "onTimer(node); } function onTimer(node) { node.setTimer('t', 1); 'xy'.repeat(2e6);",
    'Too much work',
  ],
  exception: ["throw new Error('<b>bold</b>');", 'The code threw Error: <b>bold</b>'],
} as const;

/** Puts `body` on line 2. */
export const runawaySource = (body: string): string =>
  `// Runaway\nfunction onRequest(node) { ${body} }`;
