import { useId } from 'react';
import type { ReactNode, RefObject } from 'react';
import { useMeasured } from '../use-measured.ts';
import './figure.css';

export function ChartFigure(props: {
  readonly title: string;
  /** A button beside the title. */
  readonly action?: ReactNode;
  readonly children: ReactNode;
}) {
  const id = useId();
  return (
    <figure className="chart" aria-labelledby={id}>
      <figcaption>
        <b id={id}>{props.title}</b>
        {props.action}
      </figcaption>
      {props.children}
    </figure>
  );
}

const PHONE_WIDTH = 340;
const measureWidth = ({ clientWidth }: HTMLElement): number | null => clientWidth || null;

/**
 * Returns the width in pixels of a chart's container (a `.chart-place`). Charts are drawn at their
 * real width, rather than scaled, so that their text keeps its size.
 */
export const useChartWidth = (place: RefObject<HTMLElement | null>): number =>
  useMeasured(place, measureWidth, PHONE_WIDTH);
