import type { CompareMessages } from '../../i18n/compare/en.ts';
import { useComparedChoices } from '../../views/choices/controls.ts';
import { OptionSelect } from '../../views/choices/option-select.tsx';

export function ComparisonModeSelect({
  text,
  runNumber,
}: {
  readonly text: CompareMessages;
  readonly runNumber: number;
}) {
  return (
    <OptionSelect control={useComparedChoices()} label={text.mode({ systemNumber: runNumber })} />
  );
}
