/** The browser's own choice of a rule, unseen over whatever shows the one in force. */
import type { LaneMessages } from '../../../words/load-lanes.ts';
import { useComparedChoices } from '../../base/controls.ts';
import { OptionSelect } from '../../base/option-select.tsx';

export function RuleChoice({ says, n }: { readonly says: LaneMessages; readonly n: number }) {
  return <OptionSelect control={useComparedChoices()} label={says.rule({ n })} />;
}
