import type {
  DynamoInspection,
  ReplicaInspection,
  InspectedVersion,
} from '../../../engine/internal.ts';
import { simTimeToMillis } from '../../../ui/text/format.ts';
import { operationName } from '../../../ui/wording/parts.ts';
import { FactTable, RowTable, TitledTable } from '../../../ui/kit/facts.tsx';
import type { InspectorContext } from '../inspector-context.ts';
import { useMessages } from '../../../ui/kit/context.ts';
import type { ProtocolInspectorProps } from '../protocol.ts';
import { PaxosAcceptorTable, PaxosProposerTable } from './paxos-inspector.tsx';
import type { DynamoSectionProps } from './paxos-inspector.tsx';

/** Maximum number of keys in the all-replicas table, so that differences stay easy to spot. */
const MAX_COMPARED_KEYS = 8;

const dynamoOf = (inside: ReplicaInspection | null | undefined): DynamoInspection | null =>
  inside?.protocol === 'dynamo' ? (inside as DynamoInspection) : null;

export function DynamoInspector({ inspectorContext, inspection }: ProtocolInspectorProps) {
  const inside = dynamoOf(inspection);
  const money = useMoney();
  return (
    <>
      {inside && (
        <PaxosAcceptorTable
          inspectorContext={inspectorContext}
          inspection={inside}
          formatValue={money}
        />
      )}
      {inside && <PaxosProposerTable inspectorContext={inspectorContext} inspection={inside} />}
      {inside && <Versions inspectorContext={inspectorContext} inspection={inside} />}
      {inside && <Hints inspectorContext={inspectorContext} inspection={inside} />}
      {inside && <Beliefs inspectorContext={inspectorContext} inspection={inside} />}
      <AllReplicas inspectorContext={inspectorContext} />
      {inside && <Roots inspectorContext={inspectorContext} inspection={inside} />}
    </>
  );
}

/** Formats a version's timestamp and the replica that assigned it, e.g. "2.902 s, Andheri". */
function stampText(
  { textContext, nameOf }: InspectorContext,
  { stamp: [time, replica] }: InspectedVersion,
): string {
  if (replica < 0) return textContext.inspectorText.inspector.start;
  return `${simTimeToMillis(time)}, ${nameOf(replica)}`;
}

function writerText(
  { textContext, inspection }: InspectorContext,
  { id }: InspectedVersion,
): string {
  const record = inspection.operations.get(id);
  return record ? operationName(textContext, record) : textContext.inspectorText.inspector.start;
}

function useMoney(): (data: number | null) => string {
  const words = useMessages();
  return (data) => (data === null ? words.outcome.absent : words.outcome.sees({ valueSeen: data }));
}

function Versions({ inspectorContext, inspection }: DynamoSectionProps) {
  const { inspector } = inspectorContext.textContext.inspectorText;
  const money = useMoney();
  const { versions, keys } = inspection;
  return (
    <>
      <TitledTable
        caption={inspector.versions}
        description={inspector.versionsMean}
        headers={[inspector.record, inspector.value, inspector.writtenBy, inspector.stamp]}
        rows={versions.map((version) => ({
          id: version.key,
          cells: [
            version.key,
            <b key="value">{money(version.data)}</b>,
            writerText(inspectorContext, version),
            stampText(inspectorContext, version),
          ],
        }))}
      />
      {keys > versions.length && (
        <p className="second">{inspector.more({ moreCount: keys - versions.length })}</p>
      )}
    </>
  );
}

function Hints({ inspectorContext, inspection }: DynamoSectionProps) {
  const { inspector } = inspectorContext.textContext.inspectorText;
  const money = useMoney();
  const { hints, hintCount } = inspection;
  return (
    <>
      <h3>{inspector.hints}</h3>
      {hints.length === 0 ? (
        <p>{inspector.noHints}</p>
      ) : (
        <RowTable
          caption={inspector.hints}
          headers={[inspector.heldFor, inspector.record, inspector.value, inspector.since]}
          rows={hints.map((hint) => ({
            id: `${hint.owner} ${hint.id}`,
            cells: [
              inspectorContext.nameOf(hint.owner),
              hint.key,
              money(hint.data),
              simTimeToMillis(hint.storedAt),
            ],
          }))}
        />
      )}
      {hintCount > hints.length && (
        <p className="second">{inspector.more({ moreCount: hintCount - hints.length })}</p>
      )}
    </>
  );
}

function AllReplicas({ inspectorContext }: { readonly inspectorContext: InspectorContext }) {
  const { inspector } = inspectorContext.textContext.inspectorText;
  const money = useMoney();
  const { replicas } = inspectorContext.inspection;
  const insides = replicas.map(({ inspection }) => dynamoOf(inspection));
  const keys = [
    ...new Set(insides.flatMap((inside) => inside?.versions.map(({ key }) => key) ?? [])),
  ];
  const compared = keys.slice(0, MAX_COMPARED_KEYS);
  return (
    <>
      <TitledTable
        caption={inspector.allReplicas}
        description={inspector.allReplicasMean}
        headers={[inspector.which, ...compared]}
        rows={insides.map((inside, replica) => ({
          id: replica,
          cells: [
            replica === inspectorContext.selectedReplica ? (
              <b key="name">{inspectorContext.nameOf(replica)}</b>
            ) : (
              inspectorContext.nameOf(replica)
            ),
            ...compared.map((key) => {
              if (!inside) return inspector.believes.down;
              const version = inside.versions.find((candidate) => candidate.key === key);
              return version ? money(version.data) : inspector.states.missing;
            }),
          ],
        }))}
      />
      {keys.length > MAX_COMPARED_KEYS && (
        <p className="second">{inspector.more({ moreCount: keys.length - MAX_COMPARED_KEYS })}</p>
      )}
    </>
  );
}

/** Shows which of the other replicas this replica believes to be alive. */
function Beliefs({ inspectorContext, inspection }: DynamoSectionProps) {
  const { inspector } = inspectorContext.textContext.inspectorText;
  const { replicas } = inspectorContext.inspection;
  return (
    <>
      <TitledTable
        caption={inspector.beliefs}
        headers={[inspector.other, inspector.belief]}
        rows={inspection.roots.map(({ peer }) => {
          const belief = inspection.suspected.includes(peer) ? 'down' : 'alive';
          const mark = (
            <span key="belief" className={`inside-mark inside-${belief}`}>
              {inspector.believes[belief]}
            </span>
          );
          return { id: peer, cells: [inspectorContext.nameOf(peer), mark] };
        })}
      />
      <FactTable
        caption={inspector.state}
        facts={[
          [inspector.journal, replicas[inspectorContext.selectedReplica]?.syncedRecords ?? 0],
        ]}
      />
    </>
  );
}

/** Compares this replica's data with that of each other replica, which only the simulator can do. */
function Roots({ inspectorContext, inspection }: DynamoSectionProps) {
  const { inspector } = inspectorContext.textContext.inspectorText;
  const { replicas } = inspectorContext.inspection;
  return (
    <TitledTable
      caption={inspector.compare}
      description={inspector.compareMeans}
      headers={[inspector.other, inspector.root]}
      rows={inspection.roots.map(({ peer, root }) => {
        const other = dynamoOf(replicas[peer]?.inspection);
        const theirs = other?.roots.find(
          (entry) => entry.peer === inspectorContext.selectedReplica,
        );
        const same = theirs === undefined ? 'unknown' : theirs.root === root ? 'same' : 'different';
        const mark = (
          <span key="root" className={`inside-mark inside-${same}`}>
            {inspector.roots[same]}
          </span>
        );
        return { id: peer, cells: [inspectorContext.nameOf(peer), mark] };
      })}
    />
  );
}
