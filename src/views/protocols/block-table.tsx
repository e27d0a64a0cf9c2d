import type { ChainInspection } from '../../engine/internal.ts';
import { RowTable } from '../../kit/facts.tsx';
import { shortHash } from '../../wording/block-sentence.ts';
import { operationName } from '../../wording/parts.ts';
import type { InspectorContext } from './inspector-context.ts';

export function BlockTable({
  seen,
  inside,
}: {
  readonly seen: InspectorContext;
  readonly inside: ChainInspection;
}) {
  const { tongue: context, inspection, nameOf } = seen;
  const { inspector: text } = context.inside.blocks;
  const requestsText = (ids: readonly number[]): string => {
    const named = ids.flatMap((id) => inspection.operations.get(id) ?? []);
    const n = ids.length - named.length;
    const names = named.map((record) => operationName(context, record));
    return [...names, ...(n > 0 ? [text.more({ n })] : [])].join(', ') || '—';
  };
  if (inside.blocks.length === 0) return null;
  return (
    <>
      <h3>{text.blocks}</h3>
      <RowTable
        caption={text.blocks}
        heads={text.heads}
        rows={inside.blocks.map(({ id, height, by, requests }) => ({
          id,
          cells: [`${height} ${shortHash(id)}`, nameOf(by), requestsText(requests)],
        }))}
      />
    </>
  );
}
