import type { Verdict } from '../verdict.ts';
import type { ModelProof } from './proof.ts';

export interface ModelVerdict {
  /** The verdict. `unknown` must not be treated as `ok`, and `why` gives the reason for it. */
  readonly verdict: Verdict;
  readonly why: 'undecided' | 'budget' | null;
  readonly proof: ModelProof | null;
}
