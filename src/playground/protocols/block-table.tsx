import type { ChainInspection } from '../../engine/internal.ts';
import { RowTable } from '../../ui/kit/facts.tsx';
import { shortHash } from '../../ui/wording/block-sentence.ts';
import { operationName } from '../../ui/wording/parts.ts';
import type { InspectorContext } from './inspector-context.ts';

/** Lists the blocks in a replica's chain, each with its height, hash, creator and requests. */
export function BlockTable({
  inspectorContext,
  inspection: inside,
}: {
  readonly inspectorContext: InspectorContext;
  readonly inspection: ChainInspection;
}) {
  const { textContext, inspection, nameOf } = inspectorContext;
  const { inspector: text } = textContext.inspectorText.blocks;
  const requestsText = (ids: readonly number[]): string => {
    const named = ids.flatMap((id) => inspection.operations.get(id) ?? []);
    const moreCount = ids.length - named.length;
    const names = named.map((record) => operationName(textContext, record));
    return [...names, ...(moreCount > 0 ? [text.more({ moreCount })] : [])].join(', ') || '—';
  };
  if (inside.blocks.length === 0) return null;
  return (
    <>
      <h3>{text.blocks}</h3>
      <RowTable
        caption={text.blocks}
        headers={text.headers}
        rows={inside.blocks.map(({ id, height, by, requests }) => ({
          id,
          cells: [`${height} ${shortHash(id)}`, nameOf(by), requestsText(requests)],
        }))}
      />
    </>
  );
}
