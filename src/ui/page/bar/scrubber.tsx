import { useMemo } from 'react';
import type { TimeMessages } from '../../../i18n/timeline/en.ts';
import { useActions, useApp } from '../../base/context.ts';
import { useLazy } from '../../base/lazy.ts';
import { Bands, useBands } from '../../panels/timeline/bands.tsx';
import { loadCatalogues, useCreateTimelineText } from '../../text/time-kit.ts';
import type { Catalogues } from '../../text/time-kit.ts';
import { InThePast } from '../../panels/timeline/past.tsx';
import { COLUMNS, evenScale, timelineSpan } from '../../panels/timeline/scale.ts';
import type { Scale } from '../../panels/timeline/scale.ts';
import { TimeSlider } from '../../panels/timeline/slider.tsx';
import { useForks } from '../../panels/timeline/use-forks.ts';
import { useMarksOf } from '../../panels/timeline/use-marks.ts';
import '../../panels/timeline/timeline.css';

export function Scrubber() {
  const catalogues = useLazy(loadCatalogues);
  return catalogues && <LoadedScrubber catalogues={catalogues} />;
}

function LoadedScrubber({ catalogues }: { readonly catalogues: Catalogues }) {
  useForks(useCreateTimelineText(catalogues));
  const { says: text } = catalogues;
  const open = useApp((state) => state.panel === 'time');
  return !open && <Edge says={text} />;
}

function Edge({ says: text }: { readonly says: TimeMessages }) {
  const bands = useBands();
  const { openPanel } = useActions();
  const span = useApp((state) => timelineSpan(state.frontier));
  const scale = useMemo(() => evenScale(span), [span]);
  return (
    <>
      <TimeSlider says={text} scale={scale} className="time-edge" onTap={() => openPanel('time')}>
        <Bands bands={bands} scale={scale} />
        <ViolationMarks scale={scale} />
      </TimeSlider>
      <InThePast says={text} />
    </>
  );
}

function ViolationMarks({ scale }: { readonly scale: Scale }) {
  return useMarksOf('contradiction', scale)?.map(
    (n, column) =>
      n > 0 && (
        <span
          key={column}
          className="time-clash"
          style={{ left: `${((column + 0.5) / COLUMNS) * 100}%` }}
        />
      ),
  );
}
