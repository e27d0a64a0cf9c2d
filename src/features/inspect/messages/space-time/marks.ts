import type { OperationRecord } from '../../../../engine/internal.ts';
import type { DiagramSelection, Diagram, DiagramMessage, DiagramNote } from './diagram-store.ts';
import {
  distanceTo,
  layoutDiagramRows,
  slantOf,
  timeScale,
} from '../../../../map/render/space-time.ts';
import type { DiagramRows, MessageArrow, TimeScale } from '../../../../map/render/space-time.ts';
import { textWidth } from '../../../../map/render/text-width.ts';
import { fineMoment } from '../../../../i18n/format.ts';
import { sentenceOf } from '../../../../wording/sentence.ts';
import { operationName } from '../../../../wording/parts.ts';
import { ticketText } from '../../../../wording/phone-text.ts';
import type { LifelineLayout } from './lifelines.ts';
import { lineText, shortDeliveryText } from './message-text.ts';
import { byId, endName, shortEndName } from './text-context.ts';
import type { DiagramTextContext } from './text-context.ts';

export interface PlacedMessage {
  readonly message: DiagramMessage;
  readonly arrow: MessageArrow;
}
interface PlacedOperation {
  readonly record: OperationRecord;
  readonly x1: number;
  readonly x2: number;
  readonly y: number;
  readonly isPending: boolean;
}
interface PlacedNote {
  readonly note: DiagramNote;
  readonly x: number;
  readonly y: number;
}

export interface DiagramLayout {
  readonly diagram: Diagram;
  readonly lifelineLayout: LifelineLayout;
  readonly scale: TimeScale;
  readonly rows: DiagramRows;
  readonly fontSizePx: number;
  readonly width: number;
  readonly rowNames: readonly string[];
  readonly messages: readonly PlacedMessage[];
  readonly operations: readonly PlacedOperation[];
  readonly notes: readonly PlacedNote[];
  readonly yOf: (end: number) => number | null;
}

export interface DiagramSize {
  readonly width: number;
  readonly height: number;
  readonly fontSizePx: number;
}

/** Width in em reserved at the diagram's right edge for each line that joins two conflicting replies. */
export const CONFLICT_GUTTER = 0.6;

/** Maximum fraction of the width used by the row names. */
const MAX_NAME_FRACTION = 0.3;

/** Reasons for which a message is dropped in transit. All other drops happen at the receiver. */
const DROPPED_IN_TRANSIT: ReadonlySet<string> = new Set(['cut', 'loss', 'resent']);

export function layoutDiagram(
  diagram: Diagram,
  lifelineLayout: LifelineLayout,
  rowNames: readonly string[],
  { width, height, fontSizePx }: DiagramSize,
  {
    faultLaneCount,
    conflictCount,
  }: { readonly faultLaneCount: number; readonly conflictCount: number },
): DiagramLayout {
  const widest = Math.max(...rowNames.map((name) => textWidth(name, 0.9 * fontSizePx)));
  const left = Math.min(MAX_NAME_FRACTION * width, widest + fontSizePx);
  const { stretches, filter } = diagram;
  const edges = {
    left,
    right: width - (0.7 + CONFLICT_GUTTER * conflictCount) * fontSizePx,
    label: 5.6 * fontSizePx,
  };
  const scale = timeScale(stretches, filter.visibleDuration, edges);
  const rows = layoutDiagramRows(
    lifelineLayout.lifelines.map(({ kind }) => kind),
    fontSizePx,
    height,
    faultLaneCount,
  );
  const heights = new Map(
    lifelineLayout.lifelines.map(({ endpoint }, i) => [endpoint, rows.rows[i]!.y]),
  );
  const yOf = (end: number): number | null => heights.get(end) ?? null;
  const messages = diagram.messages.flatMap((message) => {
    const [y1, y2] = [yOf(message.from), yOf(message.to)];
    if (y1 === null || y2 === null) return [];
    const { drop } = message;
    const isDroppedAtReceiver = drop !== null && !DROPPED_IN_TRANSIT.has(drop.why);
    const cutY = drop?.why === 'cut' ? cutBetween(lifelineLayout, rows, message, drop.at) : null;
    const arrow = slantOf({ ...message, isDroppedAtReceiver }, scale, [y1, y2, cutY], filter.until);
    return [{ message, arrow }];
  });
  const operations = diagram.operations.flatMap((record) => {
    const y = yOf(-1 - record.client);
    if (y === null) return [];
    const isPending = record.outcome === null || record.finishedAt > filter.until;
    const x2 = scale.x(isPending ? filter.until : record.finishedAt);
    return [{ record, x1: scale.x(record.invokedAt), x2, y, isPending }];
  });
  const notes = diagram.notes.flatMap((note) => {
    const y = yOf(note.slot);
    return y === null ? [] : [{ note, x: scale.x(note.time), y }];
  });
  return {
    diagram,
    lifelineLayout,
    scale,
    rows,
    fontSizePx,
    width,
    rowNames,
    messages,
    operations,
    notes,
    yOf,
  };
}

/**
 * The y coordinate of the first partition boundary between the sender and the receiver at time `at`, or null if there
 * is none.
 */
export function cutBetween(
  { lifelines, partitions }: LifelineLayout,
  { rows }: DiagramRows,
  { from, to }: Pick<DiagramMessage, 'from' | 'to'>,
  at: number,
): number | null {
  const [a, b] = [from, to].map((end) => lifelines.findIndex((line) => line.endpoint === end));
  const [first, last] = [Math.min(a!, b!), Math.max(a!, b!)];
  const met = partitions.filter(
    (cut) =>
      cut.rowAbove >= first && cut.rowAbove < last && cut.from <= at && at <= (cut.to ?? Infinity),
  );
  const nearest = met.toSorted((one, other) => one.rowAbove - other.rowAbove).at(a! < b! ? 0 : -1);
  if (!nearest) return null;
  return (rows[nearest.rowAbove]!.y + rows[nearest.rowAbove + 1]!.y) / 2;
}

export interface DiagramMark {
  readonly selection: DiagramSelection;
  readonly at: number;
  /** Builds the item's description on demand, since a diagram has hundreds of items. */
  readonly describe: () => string;
}

export const selectionKey = (chosen: DiagramSelection): string =>
  chosen.kind === 'note'
    ? `note ${chosen.noteName.time} ${chosen.noteName.slot}`
    : `${chosen.kind} ${chosen.id}`;

const noteSelection = ({ time, slot }: DiagramNote): DiagramSelection => ({
  kind: 'note',
  noteName: { time, slot },
});

/** Joins the sentences of all events that a replica logged at one instant. */
export const noteText = (context: DiagramTextContext, { lines }: DiagramNote): string =>
  [...new Set(lines.map((line) => sentenceOf(context, line)))].join(' ');

/** Describes an operation and its result, e.g. "Asha's payment of ₹400: Paid". */
export function operationResultText(context: DiagramTextContext, record: OperationRecord): string {
  const host = context.scenario.clients[record.client]?.host ?? '';
  const { headline, detail } = ticketText(context.words, record, host);
  return `${operationName(context, record)}: ${[headline, detail].filter(Boolean).join(', ')}`;
}

/** All operations, messages and replica events in time order, for keyboard navigation and the table view. */
export function diagramMarks(
  context: DiagramTextContext,
  diagram: Diagram,
): readonly DiagramMark[] {
  const operations = byId(diagram.operations);
  const marks: DiagramMark[] = [
    ...diagram.operations.map((record) => ({
      selection: { kind: 'operation', id: record.id } as const,
      at: record.invokedAt,
      describe: () => `${operationResultText(context, record)}.`,
    })),
    ...diagram.messages.map((message) => ({
      selection: { kind: 'message', id: message.id } as const,
      at: message.sentAt,
      describe: () =>
        `${lineText(context, operations, message)} (${shortDeliveryText(context, message)})`,
    })),
    ...diagram.notes.map((note) => ({
      selection: noteSelection(note),
      at: note.time,
      describe: () => noteText(context, note),
    })),
  ];
  return marks.toSorted((a, b) => a.at - b.at);
}

export const markText = ({ at, describe }: DiagramMark): string =>
  `${fineMoment(at)}: ${describe()}`;

/** The diagram item nearest to (x, y) within `reach` pixels, or null. Ties go to replica events, then operations. */
export function markAt(
  picture: DiagramLayout,
  x: number,
  y: number,
  reach: number,
): DiagramSelection | null {
  const { fontSizePx } = picture;
  const found: { selection: DiagramSelection; distance: number }[] = [];
  for (const { note, x: at, y: line } of picture.notes) {
    found.push({ selection: noteSelection(note), distance: Math.hypot(x - at, y - line) });
  }
  for (const { record, x1, x2, y: line } of picture.operations) {
    const outside = Math.max(0, x1 - x, x - x2);
    // The hit area includes the label above the bar.
    const above = Math.max(0, line - 1.6 * fontSizePx - y, y - line - 0.4 * fontSizePx);
    found.push({
      selection: { kind: 'operation', id: record.id },
      distance: Math.hypot(outside, above),
    });
  }
  for (const { message, arrow } of picture.messages) {
    found.push({
      selection: { kind: 'message', id: message.id },
      distance: distanceTo(arrow, x, y),
    });
  }
  const nearest = found.toSorted((a, b) => a.distance - b.distance)[0];
  return nearest && nearest.distance <= reach ? nearest.selection : null;
}

const NARROW = 480;

export const diagramRowNames = (
  context: DiagramTextContext,
  { lifelines }: LifelineLayout,
  width: number,
): readonly string[] =>
  lifelines.map(({ endpoint }) => (width < NARROW ? shortEndName : endName)(context, endpoint));
