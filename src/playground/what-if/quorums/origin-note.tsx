/**
 * Shows a note for a setting that overrides the mode's default. The note says where the override
 * comes from, and what the default is.
 */
import type { TunableService } from '../../../app/run/tunable.ts';
import type { QuorumField } from './tunable-text.ts';
import { quorumSettingText } from './tunable-text.ts';
import { useTunableWords } from '../words.ts';

export function SettingOverrideNote({
  tunable,
  field,
}: {
  readonly tunable: TunableService;
  readonly field: QuorumField;
}) {
  const text = useTunableWords();
  const origin = tunable.origin[field];
  if (origin === 'rule') return null;
  const modeDefaults = quorumSettingText(text, field, tunable.modeDefaults);
  const sentences = { hand: text.byHand, service: text.byService, shipped: text.asShipped };
  return <p className="origin second">{sentences[origin]({ defaultValue: modeDefaults })}</p>;
}
