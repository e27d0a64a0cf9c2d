/** The list of conflicts by itself, for any run that has a bill. */
import { loadBill } from '../../../words/load-bill.ts';
import { usePanelPart } from '../../base/late.ts';
import { Panel } from '../../base/panel/panel.tsx';
import { Conflicts } from './conflicts.tsx';

export function BillPanel() {
  const says = usePanelPart(loadBill);
  return (
    says && (
      <Panel title={says.list.title}>
        <p>{says.list.lead}</p>
        <Conflicts />
      </Panel>
    )
  );
}
