import type { OperationRecord } from '../../../../engine/index.ts';
import type { DiagramSelection, Diagram, DiagramMessage, DiagramNote } from './diagram-store.ts';
import {
  distanceTo,
  layoutDiagramRows,
  slantOf,
  timeScale,
} from '../../../../map/render/space-time.ts';
import type { DiagramRows, Slant, TimeScale } from '../../../../map/render/space-time.ts';
import { textWidth } from '../../../../map/render/text-width.ts';
import { fineMoment } from '../../../../i18n/format.ts';
import { sentenceOf } from '../../../../wording/sentence.ts';
import { operationName } from '../../../../wording/parts.ts';
import { ticketText } from '../../../../wording/phone-text.ts';
import type { LifelineLayout } from './lifelines.ts';
import { lineText, shortFate } from './message-text.ts';
import { byId, endName, shortEndName } from './text-context.ts';
import type { DiagramTextContext } from './text-context.ts';

export interface PlacedMessage {
  readonly message: DiagramMessage;
  readonly slant: Slant;
}
interface PlacedOperation {
  readonly record: OperationRecord;
  readonly x1: number;
  readonly x2: number;
  readonly y: number;
  readonly open: boolean;
}
interface PlacedNote {
  readonly note: DiagramNote;
  readonly x: number;
  readonly y: number;
}

export interface DiagramLayout {
  readonly woven: Diagram;
  readonly lines: LifelineLayout;
  readonly scale: TimeScale;
  readonly rows: DiagramRows;
  /** Font size in pixels. */
  readonly letter: number;
  readonly width: number;
  readonly names: readonly string[];
  readonly messages: readonly PlacedMessage[];
  readonly operations: readonly PlacedOperation[];
  readonly notes: readonly PlacedNote[];
  readonly yOf: (end: number) => number | null;
}

export interface DiagramSize {
  readonly width: number;
  readonly height: number;
  readonly letter: number;
}

/** Width in em reserved at the diagram's right edge for each line that joins two conflicting replies. */
export const CONFLICT_GUTTER = 0.6;

/** Maximum fraction of the width used by the row names. */
const MAX_NAME_FRACTION = 0.3;

/** Reasons for which a message is dropped in transit. All other drops happen at the receiver. */
const DROPPED_IN_TRANSIT: ReadonlySet<string> = new Set(['cut', 'loss', 'resent']);

export function layoutDiagram(
  diagram: Diagram,
  lines: LifelineLayout,
  names: readonly string[],
  { width, height, letter }: DiagramSize,
  { lanes, clashes }: { readonly lanes: number; readonly clashes: number },
): DiagramLayout {
  const widest = Math.max(...names.map((name) => textWidth(name, 0.9 * letter)));
  const left = Math.min(MAX_NAME_FRACTION * width, widest + letter);
  const { stretches, sight } = diagram;
  const edges = {
    left,
    right: width - (0.7 + CONFLICT_GUTTER * clashes) * letter,
    label: 5.6 * letter,
  };
  const scale = timeScale(stretches, sight.span, edges);
  const rows = layoutDiagramRows(
    lines.lines.map(({ kind }) => kind),
    letter,
    height,
    lanes,
  );
  const heights = new Map(lines.lines.map(({ end }, i) => [end, rows.rows[i]!.y]));
  const yOf = (end: number): number | null => heights.get(end) ?? null;
  const messages = diagram.messages.flatMap((message) => {
    const [y1, y2] = [yOf(message.from), yOf(message.to)];
    if (y1 === null || y2 === null) return [];
    const { death } = message;
    const refused = death !== null && !DROPPED_IN_TRANSIT.has(death.why);
    const cutY = death?.why === 'cut' ? cutBetween(lines, rows, message, death.at) : null;
    const slant = slantOf({ ...message, refused }, scale, [y1, y2, cutY], sight.until);
    return [{ message, slant }];
  });
  const operations = diagram.operations.flatMap((record) => {
    const y = yOf(-1 - record.client);
    if (y === null) return [];
    const open = record.outcome === null || record.finishedAt > sight.until;
    const x2 = scale.x(open ? sight.until : record.finishedAt);
    return [{ record, x1: scale.x(record.invokedAt), x2, y, open }];
  });
  const notes = diagram.notes.flatMap((note) => {
    const y = yOf(note.slot);
    return y === null ? [] : [{ note, x: scale.x(note.time), y }];
  });
  return {
    woven: diagram,
    lines,
    scale,
    rows,
    letter,
    width,
    names,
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
  { lines, partings }: LifelineLayout,
  { rows }: DiagramRows,
  { from, to }: Pick<DiagramMessage, 'from' | 'to'>,
  at: number,
): number | null {
  const [a, b] = [from, to].map((end) => lines.findIndex((line) => line.end === end));
  const [first, last] = [Math.min(a!, b!), Math.max(a!, b!)];
  const met = partings.filter(
    (cut) => cut.above >= first && cut.above < last && cut.from <= at && at <= (cut.to ?? Infinity),
  );
  const nearest = met.toSorted((one, other) => one.above - other.above).at(a! < b! ? 0 : -1);
  if (!nearest) return null;
  return (rows[nearest.above]!.y + rows[nearest.above + 1]!.y) / 2;
}

export interface DiagramMark {
  readonly chosen: DiagramSelection;
  readonly at: number;
  /** Builds the item's description on demand, since a diagram has hundreds of items. */
  readonly say: () => string;
}

export const selectionKey = (chosen: DiagramSelection): string =>
  chosen.kind === 'note'
    ? `note ${chosen.of.time} ${chosen.of.slot}`
    : `${chosen.kind} ${chosen.id}`;

const noteSelection = ({ time, slot }: DiagramNote): DiagramSelection => ({
  kind: 'note',
  of: { time, slot },
});

/** Joins the sentences of all events that a replica logged at one instant. */
export const noteText = (context: DiagramTextContext, { lines }: DiagramNote): string =>
  [...new Set(lines.map((line) => sentenceOf(context, line)))].join(' ');

/** Describes an operation and its result, e.g. "Asha's payment of ₹400: Paid". */
export function operationResultText(context: DiagramTextContext, record: OperationRecord): string {
  const host = context.scenario.clients[record.client]?.host ?? '';
  const { head, tail } = ticketText(context.words, record, host);
  return `${operationName(context, record)}: ${[head, tail].filter(Boolean).join(', ')}`;
}

/** All operations, messages and replica events in time order, for keyboard navigation and the table view. */
export function diagramMarks(
  context: DiagramTextContext,
  diagram: Diagram,
): readonly DiagramMark[] {
  const operations = byId(diagram.operations);
  const marks: DiagramMark[] = [
    ...diagram.operations.map((record) => ({
      chosen: { kind: 'operation', id: record.id } as const,
      at: record.invokedAt,
      say: () => `${operationResultText(context, record)}.`,
    })),
    ...diagram.messages.map((message) => ({
      chosen: { kind: 'message', id: message.id } as const,
      at: message.sentAt,
      say: () => `${lineText(context, operations, message)} (${shortFate(context, message)})`,
    })),
    ...diagram.notes.map((note) => ({
      chosen: noteSelection(note),
      at: note.time,
      say: () => noteText(context, note),
    })),
  ];
  return marks.toSorted((a, b) => a.at - b.at);
}

export const markText = ({ at, say }: DiagramMark): string => `${fineMoment(at)}: ${say()}`;

/** The diagram item nearest to (x, y) within `reach` pixels, or null. Ties go to replica events, then operations. */
export function markAt(
  picture: DiagramLayout,
  x: number,
  y: number,
  reach: number,
): DiagramSelection | null {
  const { letter } = picture;
  const found: { chosen: DiagramSelection; far: number }[] = [];
  for (const { note, x: at, y: line } of picture.notes) {
    found.push({ chosen: noteSelection(note), far: Math.hypot(x - at, y - line) });
  }
  for (const { record, x1, x2, y: line } of picture.operations) {
    const outside = Math.max(0, x1 - x, x - x2);
    // The hit area includes the label above the bar.
    const above = Math.max(0, line - 1.6 * letter - y, y - line - 0.4 * letter);
    found.push({ chosen: { kind: 'operation', id: record.id }, far: Math.hypot(outside, above) });
  }
  for (const { message, slant } of picture.messages) {
    found.push({ chosen: { kind: 'message', id: message.id }, far: distanceTo(slant, x, y) });
  }
  const nearest = found.toSorted((a, b) => a.far - b.far)[0];
  return nearest && nearest.far <= reach ? nearest.chosen : null;
}

const NARROW = 480;

export const diagramRowNames = (
  context: DiagramTextContext,
  { lines }: LifelineLayout,
  width: number,
): readonly string[] =>
  lines.map(({ end }) => (width < NARROW ? shortEndName : endName)(context, end));
