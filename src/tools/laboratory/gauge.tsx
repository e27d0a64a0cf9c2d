import type { MeasuredResult, PublishedResult } from '../model.ts';

const WIDTH = 132;
const MIDDLE = WIDTH / 2;
/**
 * The width of the gauge's scale. The published value has a tolerance band around it, and the scale
 * is this many times as wide as that band.
 */
const REACH = 5;

/**
 * Draws a measured value and its confidence interval on a scale, together with the published value
 * and its tolerance band.
 */
export function ToleranceGauge({
  published: { value, tolerance },
  estimate,
}: {
  readonly published: PublishedResult;
  readonly estimate: MeasuredResult['estimate'];
}) {
  if (tolerance === 0) return null;
  const scale = MIDDLE / (REACH * tolerance * value);
  const x = (number: number): number =>
    Math.min(WIDTH, Math.max(0, MIDDLE + (number - value) * scale));
  const band = MIDDLE / REACH;
  return (
    <svg
      viewBox={`0 0 ${WIDTH} 18`}
      width={WIDTH}
      height={18}
      className="lab-gauge"
      aria-hidden="true"
      focusable="false"
    >
      <rect className="lab-allowed" x={MIDDLE - band} y="1" width={2 * band} height="16" />
      <path className="lab-axis" d={`M0,9H${WIDTH}`} />
      {estimate && (
        <>
          <rect
            className="lab-range"
            x={x(estimate.low)}
            y="5"
            width={Math.max(2, x(estimate.high) - x(estimate.low))}
            height="8"
          />
          <circle cx={x(estimate.value)} cy="9" r="3.4" className="lab-ours" />
        </>
      )}
      <path className="lab-paper" d={`M${MIDDLE},1v16`} />
    </svg>
  );
}
