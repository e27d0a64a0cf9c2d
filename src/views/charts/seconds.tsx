import type { Plot } from './plot.ts';

export function Seconds({ plot }: { readonly plot: Plot }) {
  return (
    <g className="chart-axis">
      <path d={`M${plot.left},${plot.bottom}H${plot.right}`} />
      {plot.ticks.map(({ x, seconds }) => (
        <text key={seconds} x={x} y={plot.bottom + 16} textAnchor="middle">
          {seconds}
        </text>
      ))}
    </g>
  );
}
