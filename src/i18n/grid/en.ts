export const en = {
  title: 'Compare all',
  lead: ({ seed, at }: { seed: number; at: string }) =>
    `Each cell is a run of its own (seed ${seed}), measured at ${at}, without what you or “Show me” did. Press one to open it on the map.`,
  legend: 'In a cell, from the top:',
  none: 'This system has nothing to compare.',
  failed: 'target missed',
  waiting: 'Not measured yet',
  noRun: 'These settings do not fit together',
  stop: 'Stop',
  resume: 'Continue',
  done: 'Done',
  runs: ({ n, of }: { n: number; of: number }) => `${n} of ${of} runs`,
  broke: 'The measuring broke off. Press Continue to try again.',
};

export type GridMessages = typeof en;
