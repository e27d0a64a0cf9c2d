import type { CompareMessages } from './text/en.ts';
import { useComparedChoices } from '../../ui/base/controls.ts';
import { OptionSelect } from '../../ui/base/option-select.tsx';

export function ComparisonModeSelect({
  says: text,
  n,
}: {
  readonly says: CompareMessages;
  readonly n: number;
}) {
  return <OptionSelect control={useComparedChoices()} label={text.rule({ n })} />;
}
