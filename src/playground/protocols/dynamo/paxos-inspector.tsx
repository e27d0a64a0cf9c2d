/** Inspector sections for Paxos: what a replica has promised and accepted, and what it is proposing. */
import type { DynamoInspection } from '../../../engine/internal.ts';
import { TitledTable } from '../../../ui/kit/facts.tsx';
import { operationName } from '../../../ui/wording/parts.ts';
import { ballotAsDecimal, ballotText } from '../../../ui/wording/paxos-sentence.ts';
import type { InspectorContext } from '../inspector-context.ts';

const ROUND_NAMES = { prepare: 'Prepare', read: 'Read', propose: 'Propose', commit: 'Commit' };

export interface DynamoSectionProps {
  readonly inspectorContext: InspectorContext;
  readonly inspection: DynamoInspection;
}

export function PaxosAcceptorTable({
  inspectorContext,
  inspection: { acceptors, acceptorCount },
  formatValue,
}: DynamoSectionProps & { readonly formatValue: (data: number | null) => string }) {
  const { inspector, paxos } = inspectorContext.textContext.inspectorText;
  const text = paxos.inspector;
  if (acceptors.length === 0) return null;
  const rows = acceptors.map(({ key, promised, accepted, committed }) => {
    const state = inspector.states[committed ? 'committed' : 'uncommitted'];
    const proposal = accepted?.version
      ? `${formatValue(accepted.version.data)}, ${state}`
      : text.empty;
    return {
      id: key,
      cells: [
        key,
        <b key="promised">{ballotText(promised, inspectorContext.nameOf)}</b>,
        accepted ? ballotText(accepted.ballot, inspectorContext.nameOf) : text.none,
        accepted ? proposal : text.none,
      ],
    };
  });
  return (
    <>
      <TitledTable
        caption={text.acceptor}
        description={text.acceptorMeans}
        headers={[inspector.record, text.promised, text.accepted, text.proposal]}
        rows={rows}
      />
      {acceptorCount > rows.length && (
        <p className="second">{inspector.more({ moreCount: acceptorCount - rows.length })}</p>
      )}
    </>
  );
}

export function PaxosProposerTable({
  inspectorContext,
  inspection: { proposers },
}: DynamoSectionProps) {
  const { feed, paxos } = inspectorContext.textContext.inspectorText;
  const text = paxos.inspector;
  if (proposers.length === 0) return null;
  const rows = proposers.map(({ operation, ballot, round, have: replyCount, need: quorumSize }) => {
    const record = inspectorContext.inspection.operations.get(operation);
    return {
      id: operation,
      cells: [
        record ? operationName(inspectorContext.textContext, record) : feed.whose.unnamed,
        ballotAsDecimal(ballot),
        round === 'back-off'
          ? text.backOff
          : text.waiting({ phaseName: ROUND_NAMES[round], replyCount, quorumSize }),
      ],
    };
  });
  return (
    <TitledTable
      caption={text.proposer}
      headers={[text.request, text.ballot, text.round]}
      rows={rows}
    />
  );
}
