import type { CompareMessages } from '../../i18n/compare/en.ts';
import { useComparedChoices } from '../../kit/controls.ts';
import { OptionSelect } from '../../kit/option-select.tsx';

export function ComparisonModeSelect({
  says: text,
  n,
}: {
  readonly says: CompareMessages;
  readonly n: number;
}) {
  return <OptionSelect control={useComparedChoices()} label={text.rule({ n })} />;
}
