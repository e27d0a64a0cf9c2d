import { loadDashboardMessages } from '../../../ui/meters/text/load.ts';
import type { Messages } from '../../../ui/text/en.ts';
import { loadFaultMessages } from '../../../ui/faults/text/load.ts';
import type { Language } from '../../../ui/text/load.ts';
import { loadProofMessages } from '../../../ui/proof/text/load.ts';
import type { TwoBalancesData } from '../../../ui/proof/two-balances.tsx';
import type { ShownOutcomes } from '../../../worker/shared/metrics.ts';
import { loadStoryNarrationText } from './text/load.ts';

export async function loadStoryCatalogues(language: Language) {
  const [text, dashboard, faults, proof] = await Promise.all([
    loadStoryNarrationText(language),
    loadDashboardMessages(language),
    loadFaultMessages(language),
    loadProofMessages(language),
  ]);
  return { text, dashboard, faults, proof };
}

/** All the translated texts that are needed to narrate a story. */
export type StoryWording = Awaited<ReturnType<typeof loadStoryCatalogues>> & {
  readonly words: Messages;
};

/**
 * The content of one step of a story: its sentences, and at most one figure (`answers`, `balances`
 * or `modes`). A figure's `label` says which requests it counts.
 */
export interface StoryStepContent {
  readonly headline: string;
  readonly lines: readonly (string | false)[];
  readonly answers?: {
    readonly label: string;
    readonly rows: readonly { name: string; answered: number; total: number }[];
  };
  readonly balances?: TwoBalancesData;
  /** A sentence that is shown below the figure. */
  readonly note?: string;
  readonly modes?: {
    readonly label: string;
    readonly columns: readonly { name: string; outcomes: ShownOutcomes }[];
  };
}

export const stepLines = ({ lines }: StoryStepContent): string[] =>
  lines.flatMap((line) => line || []);
