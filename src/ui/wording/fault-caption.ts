/**
 * Builds the caption for free play in a system (a scenario modelled on a real service). It only
 * names the faults, because the system's own meters show their effect.
 */
import type { CaptionText } from '../../app/player/script.ts';
import type { Messages } from '../text/en.ts';
import { cutOffPartName } from './caption-facts.ts';
import type { CaptionInput } from './caption-facts.ts';
import { plainCaption } from './caption-text.ts';
import { describeActiveFaults } from './fault-sentences.ts';
import { latestMissedTargetText } from './miss-text.ts';

export function faultCaption(words: Messages, state: CaptionInput): CaptionText {
  // If clients are stranded (they can reach no replica), do not name the cut-off side. The sentence
  // about the stranded clients already names that place.
  const namesSide = state.summary.snapshot.cutOffClients.strandedSites.length === 0;
  const faults = describeActiveFaults(words, state).map(({ kind, sentence }) =>
    kind === 'partition' && namesSide
      ? words.free.cutOff({ cutName: cutOffPartName(words, state) })
      : sentence,
  );
  const sentences = faults.length > 0 ? faults : [words.free.noFault, words.free.cutOne];
  return plainCaption(
    [latestMissedTargetText(words, state), ...sentences].filter(Boolean).join(' '),
  );
}
