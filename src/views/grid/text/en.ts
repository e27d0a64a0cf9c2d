export const en = {
  title: 'Compare all',
  lead: ({ seed, at }: { seed: number; at: string }) =>
    `Each cell is a run of its own (seed ${seed}), measured at ${at}. Interventions by you or “Show me” are left out. Press a cell to open it on the map.`,
  legend: 'In a cell, from the top:',
  none: 'This system has nothing to compare.',
  failed: 'target missed',
  waiting: 'Not measured yet',
  noRun: 'These settings do not fit together',
  stop: 'Stop',
  resume: 'Continue',
  done: 'Done',
  runs: ({ n, total }: { n: number; total: number }) => `${n} of ${total} runs`,
  broke: 'The measuring broke off. Press Continue to try again.',
};

export type GridMessages = typeof en;
