import type { EssayFigure } from '../figure/run/essay-runs.ts';
import { DialFigure } from '../figure/dial/dial-figure.tsx';
import { Figure } from '../figure/figure.tsx';
import type { FigureServices } from '../figure/figure.tsx';

export interface LiveFigureProps {
  readonly host: FigureServices;
  readonly figure: EssayFigure;
}

/** Renders a figure of the essay: either a simulated run or an interactive diagram. */
export function LiveFigure({ host, figure }: LiveFigureProps) {
  if ('address' in figure) return <Figure host={host} address={figure.address} />;
  return (
    <div className="run-figure">
      <DialFigure host={host} id={figure.dial} />
    </div>
  );
}
