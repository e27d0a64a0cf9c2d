import { textWidth } from '../../../../map/render/text-width.ts';
import { MarkShape } from '../../../../kit/icons/icons.tsx';
import { ticketText } from '../../../../wording/phone-text.ts';
import { operationForms } from './forms.ts';
import type { DiagramLayout } from './marks.ts';
import type { DiagramTextContext } from './text-context.ts';

export interface DiagramLayerProps {
  readonly layout: DiagramLayout;
  readonly textContext: DiagramTextContext;
}

/** Thickness of an operation bar, in em. */
export const BAR = 0.55;
/** Width of the status icon before a label, and the gap after the label, in em. */
const MARK = 1.3;
const GAP = 0.6;

export function OperationBars({ layout }: Pick<DiagramLayerProps, 'layout'>) {
  const { operations, fontSizePx, diagram } = layout;
  const { selectedItem } = diagram.filter;
  const thick = BAR * fontSizePx;
  return operations.map(({ record, x1, x2, y }) => {
    const is = selectedItem?.kind === 'operation' && selectedItem.id === record.id;
    return (
      <g key={record.id} className="st-operation" data-chosen={is || undefined}>
        <rect x={x1} y={y - thick / 2} width={Math.max(thick, x2 - x1)} height={thick} rx={2} />
      </g>
    );
  });
}

interface PlacedLabel {
  readonly id: number;
  readonly x: number;
  readonly y: number;
  readonly mark: ReturnType<typeof ticketText>['mark'];
  /** The label's text. Undefined if only the status icon fits. */
  readonly text: string | undefined;
}

/** Places each label above its bar, shifted left as needed to clear the right edge or the next label. */
function placeLabels({ layout, textContext }: DiagramLayerProps): readonly PlacedLabel[] {
  const { operations, fontSizePx, scale } = layout;
  const found: PlacedLabel[] = [];
  const wide = (form: string): number => textWidth(form, 0.95 * fontSizePx) + MARK * fontSizePx;
  /** For each row (keyed by y), the left edge of the labels so far. Labels are placed right to left. */
  const edges = new Map<number, number>();
  operations.toReversed().forEach(({ record, x1, y, isPending }, i) => {
    const seen = isPending ? { ...record, outcome: null } : record;
    const forms = operationForms(textContext, seen);
    const before = operations.slice(0, -1 - i).findLast((other) => other.y === y);
    const edge = edges.get(y) ?? scale.right;
    const over = Math.max(scale.left + 2, x1);
    // Leave room on the left for the previous operation in this row to show at least its shortest label.
    const shortest = before ? operationForms(textContext, before.record).at(-1) : undefined;
    const taken =
      before && shortest ? before.x1 + wide(shortest) + GAP * fontSizePx : scale.left + 2;
    const from = Math.min(over, Math.max(scale.left + 2, taken));
    const text = forms.find((form) => wide(form) <= edge - from);
    const x = text === undefined ? over : Math.min(over, edge - wide(text));
    if (edge - x < 1.1 * fontSizePx) return;
    const host = textContext.scenario.clients[record.client]?.host ?? '';
    found.push({ id: record.id, x, y, text, mark: ticketText(textContext.words, seen, host).mark });
    edges.set(y, x - GAP * fontSizePx);
  });
  return found;
}

/** Operation labels. Drawn last so that lines crossing them leave them legible. */
export function OperationBarLabels(props: DiagramLayerProps) {
  const { fontSizePx } = props.layout;
  return placeLabels(props).map(({ id, x, y, mark, text }) => (
    <g key={id} className="st-words" data-mark={mark}>
      <g
        className="st-mark"
        transform={`translate(${x} ${y - 1.75 * fontSizePx}) scale(${fontSizePx / 24})`}
      >
        <MarkShape kind={mark} />
      </g>
      {text !== undefined && (
        <text x={x + MARK * fontSizePx} y={y - 0.87 * fontSizePx} fontSize={0.95 * fontSizePx}>
          {text}
        </text>
      )}
    </g>
  ));
}
