import { Meters } from '../../ui/meters/meters.tsx';
import { TimeLine } from '../../ui/time-line/time-line.tsx';

/** The playground's meters and time line, under the picture of a run with background traffic. */
export function FigureTrafficMeters({ hasTimeLine }: { readonly hasTimeLine: boolean }) {
  return (
    <>
      <Meters isBrief hasControls={false} />
      {hasTimeLine && <TimeLine variant="picture" />}
    </>
  );
}
