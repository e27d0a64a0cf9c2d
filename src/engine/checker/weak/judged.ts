import type { Verdict } from '../verdict.ts';
import type { ModelProof } from './proof.ts';

export interface ModelVerdict {
  /** `unknown` must not be treated as `ok`; `why` gives the reason. */
  readonly verdict: Verdict;
  /** `undecided`: some reads have an ambiguous writer. `budget`: the search ran out of steps. */
  readonly why: 'undecided' | 'budget' | null;
  readonly proof: ModelProof | null;
}
