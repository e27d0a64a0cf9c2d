import { sampled } from '../../engine/internal.ts';
import type { FromTrial, SampleQuestion } from './messages.ts';

export function runSamples({ samples }: SampleQuestion, post: (message: FromTrial) => void): void {
  for (const one of samples) post({ kind: 'sampled', values: sampled(one) });
}
