import { useState } from 'react';
import type { ReplicaInspection, RaftInspection, InspectedEntry } from '../../../engine/index.ts';
import { operationName } from '../../../wording/parts.ts';
import { ToolIcon } from '../../../kit/icons/icons.tsx';
import { FactTable, RowTable, TitledTable } from '../../../kit/facts.tsx';
import type { Fact } from '../../../kit/facts.tsx';
import { linkTerms } from '../../../kit/terms.tsx';
import { ToolButton } from '../../../kit/buttons.tsx';
import type { InspectorContext } from '../inspector-context.ts';
import type { PartsProps } from '../protocol.ts';
import { alignedLogs, firstColumn, lastColumn } from './aligned-logs.ts';
import type { CellState, LogCell } from './aligned-logs.ts';

/** Number of log entries shown at once: as many as fit on a phone. */
const COLUMNS = 8;
const STATES: readonly CellState[] = ['committed', 'uncommitted', 'conflicting', 'missing'];

const raftOf = (inside: ReplicaInspection | null | undefined): RaftInspection | null =>
  inside?.protocol === 'raft' ? (inside as RaftInspection) : null;

export function RaftParts({ inspectorContext, inspection }: PartsProps) {
  const { inspector } = inspectorContext.textContext.inspectorText;
  const inside = raftOf(inspection);
  const logs = inspectorContext.inspection.replicas.map((replica) => raftOf(replica.inspection));
  const last = lastColumn(logs);
  // How many entries the user has paged back from the end of the log. At 0 the view follows new entries.
  const [back, setBack] = useState(0);
  const first = Math.min(firstColumn(logs), last);
  const to = Math.max(Math.min(last, first + COLUMNS - 1), last - back);
  const from = Math.max(first, to - COLUMNS + 1);
  const rows = alignedLogs(logs, from, to);
  return (
    <>
      {inside && (
        <p className="panel-lead">
          {linkTerms(inspector.lead({ role: inspector.roles[inside.role], term: inside.term }))}
        </p>
      )}
      <LogsHead
        title={inside ? inspector.entries : inspector.logs}
        inspectorContext={inspectorContext}
        onOlder={from > first ? () => setBack(last - to + COLUMNS) : null}
        onNewer={to < last ? () => setBack(Math.max(0, last - to - COLUMNS)) : null}
      />
      {inside && (
        <Entries
          inspectorContext={inspectorContext}
          cells={rows[inspectorContext.selectedReplica] ?? []}
        />
      )}
      {inside && <h3>{inspector.logs}</h3>}
      <p className="second">{inspector.logsMean}</p>
      <Logs inspectorContext={inspectorContext} rows={rows} firstIndex={from} />
      <ul className="logs-legend">
        {STATES.map((state) => (
          <li key={state}>
            <span className={`cell cell-${state}`} aria-hidden="true" /> {inspector.states[state]}
          </li>
        ))}
      </ul>
      {inside && <h3>{inspector.state}</h3>}
      {inside && (
        <FactTable caption={inspector.state} facts={stateFacts(inspectorContext, inside)} />
      )}
      {inside && inside.match.length > 0 && (
        <TitledTable
          caption={inspector.match}
          headers={[inspector.follower, inspector.upTo]}
          rows={inside.match.map(({ replica, index }) => ({
            id: replica,
            cells: [inspectorContext.nameOf(replica), index],
          }))}
        />
      )}
    </>
  );
}

/** Heading with buttons to page through the logs. A null callback disables its button. */
function LogsHead({
  inspectorContext,
  title,
  onOlder,
  onNewer,
}: {
  readonly inspectorContext: InspectorContext;
  readonly title: string;
  readonly onOlder: (() => void) | null;
  readonly onNewer: (() => void) | null;
}) {
  const { inspector } = inspectorContext.textContext.inspectorText;
  return (
    <div className="logs-head">
      <h3>{title}</h3>
      <ToolButton
        aria-label={inspector.older}
        disabled={onOlder === null}
        onClick={onOlder ?? undefined}
      >
        <span className="logs-older">
          <ToolIcon kind="onward" />
        </span>
      </ToolButton>
      <ToolButton
        aria-label={inspector.newer}
        disabled={onNewer === null}
        onClick={onNewer ?? undefined}
      >
        <ToolIcon kind="onward" />
      </ToolButton>
    </div>
  );
}

function stateFacts(
  { textContext, selectedReplica, nameOf, inspection }: InspectorContext,
  inside: RaftInspection,
): Fact[] {
  const { inspector } = textContext.inspectorText;
  const who = (replica: number | null): string => {
    if (replica === null) return inspector.nobody;
    return replica === selectedReplica ? inspector.itself : nameOf(replica);
  };
  return [
    [inspector.votedFor, who(inside.votedFor)],
    ...(inside.votes.length > 0
      ? [[inspector.votes, inside.votes.map(who).join(', ')] as const]
      : []),
    [inspector.leader, who(inside.leader)],
    [inspector.commitIndex, inside.commitIndex],
    [inspector.lastApplied, inside.lastApplied],
    [inspector.lastIndex, inside.lastIndex],
    [inspector.journal, inspection.replicas[selectedReplica]?.syncedRecords ?? 0],
  ];
}

function entryName({ textContext, inspection }: InspectorContext, entry: InspectedEntry): string {
  const { inspector, feed } = textContext.inspectorText;
  if (entry.kind !== 'command') return inspector.kinds[entry.kind];
  const record = inspection.operations.get(entry.id);
  return record ? operationName(textContext, record) : feed.whose.unnamed;
}

function Logs({
  inspectorContext,
  rows,
  firstIndex,
}: {
  readonly inspectorContext: InspectorContext;
  readonly rows: readonly (readonly LogCell[] | null)[];
  readonly firstIndex: number;
}) {
  const { inspector } = inspectorContext.textContext.inspectorText;
  const columns = rows.find((row) => row !== null)?.length ?? 0;
  return (
    <table className="logs">
      <caption className="sr-only">{inspector.logs}</caption>
      <thead>
        <tr>
          <th scope="col">
            <span className="sr-only">{inspector.which}</span>
          </th>
          {Array.from({ length: columns }, (_, i) => (
            <th key={firstIndex + i} scope="col">
              <span className="sr-only">{inspector.entry} </span>
              {firstIndex + i}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map((row, replica) => (
          <tr
            key={replica}
            className={replica === inspectorContext.selectedReplica ? 'logs-self' : undefined}
          >
            <th scope="row">{inspectorContext.nameOf(replica)}</th>
            {row === null ? (
              <td colSpan={columns} className="logs-down">
                {inspectorContext.textContext.inspectorText.inspector.believes.down}
              </td>
            ) : (
              row.map((cell) => (
                <Cell key={cell.index} inspectorContext={inspectorContext} cell={cell} />
              ))
            )}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function Cell({
  inspectorContext,
  cell,
}: {
  readonly inspectorContext: InspectorContext;
  readonly cell: LogCell;
}) {
  const { inspector } = inspectorContext.textContext.inspectorText;
  const { entry } = cell;
  const commitStatus = inspector.states[cell.state];
  return (
    <td>
      <span className={`cell cell-${cell.state}`} aria-hidden="true">
        {entry?.term}
      </span>
      <span className="sr-only">
        {entry
          ? inspector.cell({
              logEntryText: entryName(inspectorContext, entry),
              term: entry.term,
              commitStatus,
            })
          : commitStatus}
      </span>
    </td>
  );
}

function Entries({
  inspectorContext,
  cells,
}: {
  readonly inspectorContext: InspectorContext;
  readonly cells: readonly LogCell[];
}) {
  const { inspector } = inspectorContext.textContext.inspectorText;
  const held = cells.filter(({ entry }) => entry !== null).toReversed();
  if (held.length === 0) return null;
  return (
    <RowTable
      caption={inspector.entries}
      headers={[inspector.entry, inspector.term, inspector.what]}
      rows={held.map(({ index, entry, state }) => ({
        id: index,
        cells: [
          index,
          entry?.term,
          <span key="what">
            {entry && entryName(inspectorContext, entry)} <small>{inspector.states[state]}</small>
          </span>,
        ],
      }))}
    />
  );
}
