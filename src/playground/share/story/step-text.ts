import { loadDashboard } from '../../../ui/meters/text/load.ts';
import type { Messages } from '../../../ui/text/en.ts';
import { loadFaultMessages } from '../../../ui/faults/text/load.ts';
import type { Language } from '../../../ui/text/load.ts';
import { loadProof } from '../../../ui/proof/text/load.ts';
import type { TwoBalances } from '../../../ui/proof/two-balances.tsx';
import type { ShownOutcomes } from '../../../worker/shared/metrics.ts';
import { loadStory } from './text/load.ts';

export async function loadCatalogues(language: Language) {
  const [text, dashboard, faults, proof] = await Promise.all([
    loadStory(language),
    loadDashboard(language),
    loadFaultMessages(language),
    loadProof(language),
  ]);
  return { text, dashboard, faults, proof };
}

export type Wording = Awaited<ReturnType<typeof loadCatalogues>> & { readonly words: Messages };

/**
 * The content of one step of a story: its sentences, and at most one figure (`answers`, `balances`
 * or `modes`). A figure's `label` says which requests it counts.
 */
export interface StepText {
  readonly headline: string;
  readonly lines: readonly (string | false)[];
  readonly answers?: {
    readonly label: string;
    readonly rows: readonly { name: string; answered: number; total: number }[];
  };
  readonly balances?: TwoBalances;
  /** A sentence that is shown below the figure. */
  readonly note?: string;
  readonly modes?: {
    readonly label: string;
    readonly columns: readonly { name: string; outcomes: ShownOutcomes }[];
  };
}

export const linesOf = ({ lines }: StepText): string[] => lines.flatMap((line) => line || []);
