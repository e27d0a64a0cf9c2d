/** Map layer that shows, next to each replica, its value in the compared branch if that differs. */
import type { Micros } from '../../engine/index.ts';
import type { HighlightLayers } from '../../map/components/map-stage.tsx';
import { plateType } from '../../map/render/layout.ts';
import type { MapLayout } from '../../map/render/layout.ts';
import { grown } from '../../map/render/geometry.ts';
import { textWidth } from '../../map/render/text-width.ts';
import { loadTime } from '../../i18n/timeline/load.ts';
import type { TimeMessages } from '../../i18n/timeline/en.ts';
import type { Language } from '../../i18n/load.ts';
import { useShallow } from 'zustand/shallow';
import { useApp } from '../../kit/context.ts';
import './timeline.css';

export async function differencesIn(language: Language): Promise<HighlightLayers> {
  const strings = await loadTime(language);
  return {
    cableOverlay: () => null,
    signOverlay: (layout) => <OtherNumbers layout={layout} text={strings} />,
  };
}

/** While paused, a comparison with another branch is shown only if its time is this close to the playhead. */
const NEAR: Micros = 500_000;

function OtherNumbers({
  layout,
  text: strings,
}: {
  readonly layout: MapLayout;
  readonly text: TimeMessages;
}) {
  const [scenario, comparison, isCurrent] = useApp(
    useShallow((state) => {
      const comparison = state.timelineResults?.comparison ?? null;
      // While paused, show the comparison with another branch only if it was computed near the playhead. While playing,
      // always show it, because it will soon be refreshed.
      const isCurrent =
        comparison !== null &&
        (state.playing || Math.abs(state.playhead - comparison.time) <= NEAR);
      return [state.scenario, comparison, isCurrent] as const;
    }),
  );
  if (!comparison || !isCurrent) return null;
  const { inCurrentRun, inOtherRun } = comparison;
  const hosts = Object.values(scenario.services).flatMap((service) => service.hosts);
  const size = plateType(layout, 0.78);
  return (
    <g className="time-others" aria-hidden="true">
      {layout.signs.map(({ host, rect }) => {
        const slot = hosts.indexOf(host);
        const otherBranchValue = inOtherRun.values[slot];
        if (otherBranchValue === undefined || otherBranchValue === inCurrentRun.values[slot])
          return null;
        const text =
          otherBranchValue === null
            ? strings.comparison.copyNone
            : strings.comparison.copy({ otherBranchValue });
        const width = textWidth(text, size) + 0.9 * size;
        const x = Math.min(rect.x, layout.width - width - 4);
        const y = rect.y + rect.height + 3;
        return (
          <g key={host}>
            <rect className="time-ring" {...grown(rect, 3)} rx={6} />
            <rect x={x} y={y} width={width} height={1.6 * size} rx={3} />
            <text x={x + width / 2} y={y + 1.14 * size} fontSize={size} textAnchor="middle">
              {text}
            </text>
          </g>
        );
      })}
    </g>
  );
}
