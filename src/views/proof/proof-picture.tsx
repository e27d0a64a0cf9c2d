/** Draws a violation's proof: each client's operations over time, and two arrows for the contradictory orderings. */
import { useRef } from 'react';
import { layOutProof } from '../../map/render/proof-layout.ts';
import type { PlacedArrow, PlacedBar, ProofLayout } from '../../map/render/proof-layout.ts';
import type { ProofDiagramModel, PictureBar } from './picture.ts';
import { useMeasured, widthAndFontSize } from '../../kit/use-measured.ts';
import './proof.css';

export function ProofPicture({
  picture,
  label,
}: {
  readonly picture: ProofDiagramModel;
  readonly label: string;
}) {
  const place = useRef<HTMLDivElement>(null);
  const { width, letter } = useMeasured(place, widthAndFontSize, PHONE);
  const layout = layOutProof(picture, width, letter);
  return (
    <figure className="proof-figure" aria-label={label}>
      <div ref={place} className="proof-place" style={{ height: layout.height }}>
        <svg width={width} height={layout.height} aria-hidden="true">
          <Strips layout={layout} picture={picture} letter={letter} />
          <Since layout={layout} picture={picture} letter={letter} />
          {layout.bars.map((bar, i) => (
            <Bar key={`b${i}`} bar={bar} told={picture.bars[i]!} letter={letter} />
          ))}
          {layout.arrows.map((arrow, i) => (
            <Arrow key={`a${i}`} arrow={arrow} letter={letter} />
          ))}
        </svg>
      </div>
      <ScreenReaderList picture={picture} />
    </figure>
  );
}

/** Screen reader version of the diagram: the operations in order of invocation. */
function ScreenReaderList({ picture }: { readonly picture: ProofDiagramModel }) {
  const { rows, bars, since, band } = picture;
  const order = bars.toSorted((a, b) => a.call - b.call);
  return (
    <ol className="sr-only">
      {band && <li>{band.text}</li>}
      {order.map(({ row, text, note }) => (
        <li key={`${row} ${text} ${note}`}>{[rows[row], text, note].filter(Boolean).join(', ')}</li>
      ))}
      {since && <li>{since.text}</li>}
    </ol>
  );
}

interface FigureSize {
  readonly width: number;
  /** Font size in pixels. */
  readonly letter: number;
}

const PHONE: FigureSize = { width: 328, letter: 13 };

interface Part {
  readonly layout: ProofLayout;
  readonly picture: ProofDiagramModel;
  readonly letter: number;
}

function Strips({ layout, picture, letter }: Part) {
  const { left, right, rows, band, height, top } = layout;
  const width = right - left;
  return (
    <>
      {rows.map((row) => (
        <rect key={row.y} className="proof-strip" x={left} width={width} rx={6} {...spanOf(row)} />
      ))}
      {band && (
        <g className="proof-cut">
          <rect x={band.x1} y={top} width={band.x2 - band.x1} height={height - top} />
          <rect x={band.x1} width={band.x2 - band.x1} height={1.3 * letter} />
          <path d={`M${band.x1} 0V${height}`} />
          <text x={band.textX} y={letter}>
            {picture.band?.text}
          </text>
        </g>
      )}
      {rows.map((row, i) => (
        <text key={row.y} className="proof-who" x={left + 0.6 * letter} y={row.titleY}>
          {picture.rows[i]}
        </text>
      ))}
    </>
  );
}

const spanOf = ({ y, height }: ProofLayout['rows'][number]) => ({ y, height });

/** A vertical line that marks the moment from which the history is no longer linearizable. */
function Since({ layout, picture }: Part) {
  const { since, top, height } = layout;
  if (!since) return null;
  return (
    <g className="proof-since">
      <path d={`M${since.x} ${top - 2}V${height}`} />
      <text x={since.textX} y={since.textY}>
        {picture.since?.text}
      </text>
    </g>
  );
}

function Bar({
  bar,
  told: model,
  letter,
}: {
  readonly bar: PlacedBar;
  readonly told: PictureBar;
  readonly letter: number;
}) {
  const { x1, x2, y } = bar;
  const thick = 0.55 * letter;
  const box = { x: x1, y: y - thick / 2, width: x2 - x1, height: thick, rx: 2 };
  const ring = 0.32 * letter;
  const open = model.end === Infinity;
  return (
    <g className="proof-bar" data-part={model.part} data-open={open || undefined}>
      {(model.part === 'misled' || model.part === 'clash') && (
        <rect
          className="proof-ring"
          x={box.x - ring}
          y={box.y - ring}
          width={box.width + 2 * ring}
          height={thick + 2 * ring}
          rx={ring + 2}
        />
      )}
      {open ? (
        <path d={`M${x1} ${y}H${x2}`} strokeWidth={thick} strokeDasharray={`${thick} 3`} />
      ) : (
        <rect className="proof-body" {...box} />
      )}
      {bar.lines.map((line, i) => (
        <text key={line} x={bar.textX} y={bar.textY[i]}>
          {line}
          {model.note !== '' && i === bar.lines.length - 1 && (
            <tspan className="proof-note" dx={line === '' ? 0 : 0.7 * letter}>
              {model.note}
            </tspan>
          )}
        </text>
      ))}
    </g>
  );
}

function Arrow({ arrow, letter }: { readonly arrow: PlacedArrow; readonly letter: number }) {
  const { half, head, tag } = arrow;
  const long = 0.55 * letter * (half === 'after' ? 1 : -1);
  const high = 0.36 * letter;
  const { x, y } = head;
  return (
    <g className="proof-arrow" data-half={half}>
      <path className="proof-way" d={arrow.path} />
      <path
        className="proof-head"
        d={`M${x + long} ${y - high}L${x} ${y}L${x + long} ${y + high}`}
      />
      <HalfShape half={half} x={tag.x} y={tag.y} letter={letter} />
    </g>
  );
}

function HalfShape({
  half,
  x,
  y,
  letter,
}: {
  readonly half: PlacedArrow['half'];
  readonly x: number;
  readonly y: number;
  readonly letter: number;
}) {
  const r = 0.72 * letter;
  return (
    <g className="proof-half" data-half={half}>
      {half === 'after' ? (
        <circle cx={x} cy={y} r={r} />
      ) : (
        <rect x={x - r} y={y - r} width={2 * r} height={2 * r} rx={2} />
      )}
      <text x={x} y={y + 0.33 * letter} textAnchor="middle">
        {half === 'after' ? 1 : 2}
      </text>
    </g>
  );
}

export function HalfMark({ half }: { readonly half: PlacedArrow['half'] }) {
  return (
    <svg className="proof-mark" viewBox="0 0 40 20" aria-hidden="true">
      <path className="proof-way" data-half={half} d="M18 10H40" />
      <HalfShape half={half} x={10} y={10} letter={12.5} />
    </svg>
  );
}
