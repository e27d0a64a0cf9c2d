import type { NakamotoInspection } from '../../../engine/internal.ts';
import { FactTable } from '../../../ui/kit/facts.tsx';
import { BlockTable } from '../block-table.tsx';
import type { ProtocolInspectorProps } from '../protocol.ts';

export function NakamotoInspector({ inspectorContext, inspection }: ProtocolInspectorProps) {
  if (inspection?.protocol !== 'nakamoto') return null;
  const inside = inspection as NakamotoInspection;
  const { blocks, inspector } = inspectorContext.textContext.inspectorText;
  const text = blocks.inspector;
  const height = inside.blocks[0]?.height ?? 0;
  return (
    <>
      <p className="panel-lead">{text.chain({ height, confirmedHeight: inside.confirmed })}</p>
      <FactTable
        caption={inspector.state}
        facts={[
          [text.mempool, inside.mempool],
          [text.stale, inside.stale],
        ]}
      />
      <BlockTable inspectorContext={inspectorContext} inspection={inside} />
    </>
  );
}
