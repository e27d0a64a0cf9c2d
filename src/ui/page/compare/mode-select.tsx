import type { CompareMessages } from '../../../i18n/compare/en.ts';
import { useComparedChoices } from '../../base/controls.ts';
import { OptionSelect } from '../../base/option-select.tsx';

export function ComparisonModeSelect({
  says: text,
  n,
}: {
  readonly says: CompareMessages;
  readonly n: number;
}) {
  return <OptionSelect control={useComparedChoices()} label={text.rule({ n })} />;
}
