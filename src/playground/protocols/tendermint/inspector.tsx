import type { TendermintInspection } from '../../../engine/internal.ts';
import { FactTable, RowTable } from '../../../ui/kit/facts.tsx';
import { shortHash } from '../../../ui/wording/block-sentence.ts';
import { BlockTable } from '../block-table.tsx';
import type { ProtocolInspectorProps } from '../protocol.ts';

const STEPS = ['prevote', 'precommit'];

export function TendermintInspector({ inspectorContext, inspection }: ProtocolInspectorProps) {
  if (inspection?.protocol !== 'tendermint') return null;
  const inside = inspection as TendermintInspection;
  const { blocks, inspector } = inspectorContext.textContext.inspectorText;
  const text = blocks.inspector;
  const inRound = (held: TendermintInspection['locked']): string =>
    held ? text.inRound({ hash: shortHash(held.block.id), round: held.round }) : text.none;
  // Lists a replica's votes in one Tendermint step. A Byzantine replica may have cast several.
  const votesOf = (replica: number, step: string): string =>
    inside.votes
      .flatMap(({ by, kind, value }) => (by === replica && kind === step ? shortHash(value) : []))
      .join(', ') || '—';
  return (
    <>
      <p className="panel-lead">
        {inside.round < 0
          ? text.idle(inside)
          : text.voting({ ...inside, quorumSize: inside.quorum })}
      </p>
      {inside.isByzantine && <p>{text.byzantine}</p>}
      <FactTable
        caption={inspector.state}
        facts={[
          [text.proposer, inspectorContext.nameOf(inside.proposer)],
          [text.locked, inRound(inside.locked)],
          [text.valid, inRound(inside.valid)],
          [text.mempool, inside.mempool],
        ]}
      />
      <h3>{text.votes}</h3>
      <RowTable
        caption={text.votes}
        headers={[text.voter, ...STEPS]}
        rows={inspectorContext.inspection.replicas.map((_, id) => ({
          id,
          cells: [inspectorContext.nameOf(id), ...STEPS.map((step) => votesOf(id, step))],
        }))}
      />
      <BlockTable inspectorContext={inspectorContext} inspection={inside} />
    </>
  );
}
