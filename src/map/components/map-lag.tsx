/** Draws a replica's role, and gauges for its replication lag. Each gauge takes `lag` as a fraction from 0 to 1. */
import { letterIn } from '../render/age-line.ts';
import type { Point } from '../render/geometry.ts';
import type { SignBox } from '../render/layout.ts';
import type { SignModel } from '../render/map-model.ts';

/** A ring around a follower's node. It fills clockwise as the replication lag grows. */
export function LagRing({ at, unit, lag }: { at: Point; unit: number; lag: number }) {
  const ring = { r: 0.85 * unit, pathLength: 1, strokeDasharray: `${lag} 1` };
  return (
    <g className="map-lag" transform={`translate(${at.x} ${at.y}) rotate(-90)`}>
      <circle {...ring} strokeWidth={0.5 * unit + 2} />
      <circle {...ring} strokeWidth={0.5 * unit} />
    </g>
  );
}

/**
 * A bar along a follower's map label that shows its replication lag. It leaves room for the stale marker in the corner.
 */
export function LagBar({
  box,
  unit,
  lag,
}: {
  box: SignBox;
  unit: number;
  lag: number | undefined;
}) {
  if (lag === undefined) return null;
  const { x, y, width, height } = box.rect;
  const d = `M${x + 0.24 * unit} ${y + height - 0.1 * unit}h${lag * (width - 1.2 * unit)}`;
  return <path className="map-lag-bar" d={d} strokeWidth={0.26 * unit} />;
}

export function StatusLines({
  sign,
  x,
  y,
  line,
}: {
  sign: SignModel;
  x: number;
  y: number;
  line: number;
}) {
  return sign.status?.lines.map((text, i) => (
    <text key={i} className="map-flap-age" x={x} y={y + (i + 0.6) * line} fontSize={letterIn(line)}>
      {` ${text}`}
    </text>
  ));
}
