import type { Verdict } from '../verdict.ts';
import type { ModelProof } from './proof.ts';

export interface ModelVerdict {
  /** `unknown` must not be treated as `ok`; `why` gives the reason. */
  readonly verdict: Verdict;
  readonly why: 'undecided' | 'budget' | null;
  readonly proof: ModelProof | null;
}
