import type {
  DynamoInspection,
  ReplicaInspection,
  InspectedVersion,
} from '../../../engine/index.ts';
import { fineMoment } from '../../../i18n/format.ts';
import { operationName } from '../../../wording/parts.ts';
import { FactTable, RowTable, TitledTable } from '../../../kit/facts.tsx';
import type { InspectorContext } from '../inspector-context.ts';
import { useMessages } from '../../../kit/context.ts';
import type { PartsProps } from '../protocol.ts';
import { Acceptors, Proposers } from './paxos-inspector.tsx';
import type { DynamoProps } from './paxos-inspector.tsx';

/** Maximum number of keys in the all-replicas table, so that differences stay easy to spot. */
const COMPARED = 8;

const dynamoOf = (inside: ReplicaInspection | null | undefined): DynamoInspection | null =>
  inside?.protocol === 'dynamo' ? (inside as DynamoInspection) : null;

export function DynamoParts({ seen, inside: shown }: PartsProps) {
  const inside = dynamoOf(shown);
  const money = useMoney();
  return (
    <>
      {inside && <Acceptors seen={seen} inside={inside} money={money} />}
      {inside && <Proposers seen={seen} inside={inside} />}
      {inside && <Versions seen={seen} inside={inside} />}
      {inside && <Hints seen={seen} inside={inside} />}
      <AllReplicas seen={seen} />
      {inside && <Peers seen={seen} inside={inside} />}
    </>
  );
}

/** Formats a version's timestamp and the replica that assigned it, e.g. "2.902 s, Andheri". */
function stampText(
  { tongue: context, nameOf }: InspectorContext,
  { stamp: [time, replica] }: InspectedVersion,
): string {
  if (replica < 0) return context.inside.inspector.start;
  return `${fineMoment(time)}, ${nameOf(replica)}`;
}

function writerText(
  { tongue: context, inspection }: InspectorContext,
  { id }: InspectedVersion,
): string {
  const record = inspection.operations.get(id);
  return record ? operationName(context, record) : context.inside.inspector.start;
}

function useMoney(): (data: number | null) => string {
  const words = useMessages();
  return (data) => (data === null ? words.outcome.absent : words.outcome.sees({ sees: data }));
}

function Versions({ seen, inside }: DynamoProps) {
  const { inspector } = seen.tongue.inside;
  const money = useMoney();
  const { versions, keys } = inside;
  return (
    <>
      <TitledTable
        caption={inspector.versions}
        means={inspector.versionsMean}
        heads={[inspector.record, inspector.value, inspector.writtenBy, inspector.stamp]}
        rows={versions.map((version) => ({
          id: version.key,
          cells: [
            version.key,
            <b key="value">{money(version.data)}</b>,
            writerText(seen, version),
            stampText(seen, version),
          ],
        }))}
      />
      {keys > versions.length && (
        <p className="second">{inspector.more({ n: keys - versions.length })}</p>
      )}
    </>
  );
}

function Hints({ seen, inside }: DynamoProps) {
  const { inspector } = seen.tongue.inside;
  const money = useMoney();
  const { hints, hintCount } = inside;
  return (
    <>
      <h3>{inspector.hints}</h3>
      {hints.length === 0 ? (
        <p>{inspector.noHints}</p>
      ) : (
        <RowTable
          caption={inspector.hints}
          heads={[inspector.keptFor, inspector.record, inspector.value, inspector.since]}
          rows={hints.map((hint) => ({
            id: `${hint.owner} ${hint.id}`,
            cells: [seen.nameOf(hint.owner), hint.key, money(hint.data), fineMoment(hint.storedAt)],
          }))}
        />
      )}
      {hintCount > hints.length && (
        <p className="second">{inspector.more({ n: hintCount - hints.length })}</p>
      )}
    </>
  );
}

function AllReplicas({ seen }: { readonly seen: InspectorContext }) {
  const { inspector } = seen.tongue.inside;
  const money = useMoney();
  const { replicas } = seen.inspection;
  const insides = replicas.map(({ inside }) => dynamoOf(inside));
  const keys = [...new Set(insides.flatMap((one) => one?.versions.map(({ key }) => key) ?? []))];
  const compared = keys.slice(0, COMPARED);
  return (
    <>
      <TitledTable
        caption={inspector.copies}
        heads={[inspector.which, ...compared]}
        rows={insides.map((inside, replica) => ({
          id: replica,
          cells: [
            replica === seen.self ? <b key="name">{seen.nameOf(replica)}</b> : seen.nameOf(replica),
            ...compared.map((key) => {
              if (!inside) return inspector.believes.down;
              const version = inside.versions.find((one) => one.key === key);
              return version ? money(version.data) : inspector.states.missing;
            }),
          ],
        }))}
      />
      {keys.length > COMPARED && (
        <p className="second">{inspector.more({ n: keys.length - COMPARED })}</p>
      )}
    </>
  );
}

function Peers({ seen, inside }: DynamoProps) {
  const { inspector } = seen.tongue.inside;
  const { replicas } = seen.inspection;
  const rows = inside.roots.map(({ peer, root }) => {
    const other = dynamoOf(replicas[peer]?.inside);
    const theirs = other?.roots.find((one) => one.peer === seen.self);
    const same = theirs === undefined ? 'unknown' : theirs.root === root ? 'same' : 'different';
    const belief = inside.suspected.includes(peer) ? 'down' : 'alive';
    return { peer, same, belief } as const;
  });
  return (
    <>
      <TitledTable
        caption={inspector.compare}
        means={inspector.compareMeans}
        heads={[inspector.other, inspector.belief, inspector.root]}
        rows={rows.map(({ peer, same, belief }) => ({
          id: peer,
          cells: [
            seen.nameOf(peer),
            <span key="belief" className={`inside-mark inside-${belief}`}>
              {inspector.believes[belief]}
            </span>,
            <span key="root" className={`inside-mark inside-${same}`}>
              {inspector.roots[same]}
            </span>,
          ],
        }))}
      />
      <FactTable
        caption={inspector.state}
        facts={[[inspector.journal, replicas[seen.self]?.synced ?? 0]]}
      />
    </>
  );
}
