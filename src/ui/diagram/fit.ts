/** Chooses the direction of time, the arrangement of the runs and the size of the type with which diagrams fit their box. */
import type { Diagram, Micros } from '../../engine/internal.ts';
import { briefOf } from './brief.ts';
import { labelsOf, laneName, lastingRole } from './labels.ts';
import type { DiagramWords } from './labels.ts';
import { layoutOf } from './layout.ts';
import type { Layout, Space } from './layout.ts';
import { CHIP_HEIGHT, LINE, textWidth, wrapped } from './measure.ts';
import type { Size } from './measure.ts';

export interface FitOptions {
  /** Makes the axis true, and this long. */
  readonly span?: Micros | undefined;
  /** By default time runs down in a narrow box, unless the diagram fits only the other way. */
  readonly direction?: Space['direction'] | undefined;
  /** Stretches the time axis, which then scrolls. */
  readonly zoom?: number | undefined;
  /** Room after the axis, in em, for what stands at the lanes' ends. */
  readonly endRoom?: Readonly<Record<Space['direction'], number>> | undefined;
  /** The same for controls, whose size does not follow the diagram's type. */
  readonly endRoomPx?: number | undefined;
  readonly mostFontPx?: number | undefined;
  /** It gains a step at a time. It then scrolls before its type gets small, and keeps its end in view. */
  readonly grows?: boolean | undefined;
  readonly hasHeadings?: boolean | undefined;
}

export interface Fit {
  readonly fontSizePx: number;
  readonly isSideBySide: boolean;
  /** The room that the lanes' names take before the axis, and their ends after it, in em. */
  readonly names: number;
  readonly ends: number;
  readonly layouts: readonly Layout[];
}

const NARROW_PX = 480;
/** In a lower box, the lanes' names would leave no room for time to run down. */
const LOW_PX = 220;
const LEAST_FONT_PX = 11;
const MOST_FONT_PX = 26;
const HEADING = 1.6;
/** How much wider than its column a label may be. The picture has this much margin in all. */
const STICKS_OUT = 0.8;
const LEAST_PITCH = { right: CHIP_HEIGHT + 0.15, down: 3.3 };
/** On a true axis the labels must leave most of the room to the time. */
const LEAST_TRUE_LENGTH = { right: 18, down: 14 };
const MOST_PITCH = { right: 5.5, down: 9 };

interface Arrangement {
  readonly direction: Space['direction'];
  readonly fontSizePx: number;
  readonly isBrief: boolean;
  /** `scrolled` gives each run the whole box. */
  readonly runs: 'stacked' | 'sideBySide' | 'scrolled';
}

/** From the best to the worst. */
function* arrangementsOf(
  diagrams: readonly Diagram[],
  box: Size,
  options: FitOptions,
): Generator<Arrangement> {
  const count = diagrams.length;
  const isNarrow = box.width < NARROW_PX;
  const directions = options.direction
    ? [options.direction]
    : isNarrow
      ? (['down', 'right'] as const)
      : (['right'] as const);
  const roomy = Math.min(
    options.mostFontPx ?? MOST_FONT_PX,
    box.width / 36,
    box.height / (9 + 7 * count),
  );
  const most = Math.round(Math.max(isNarrow ? 14 : 12, roomy));
  const together = count === 1 ? (['stacked'] as const) : (['stacked', 'sideBySide'] as const);
  for (const ways of count === 1 ? [together] : [together, ['scrolled'] as const])
    for (const direction of directions)
      for (const isBrief of [false, true]) {
        // Fewer words in type that can be read beat all of them in small type.
        const least = isBrief ? LEAST_FONT_PX : Math.max(12, Math.round(0.72 * most));
        for (let fontSizePx = most; fontSizePx >= least; fontSizePx -= fontSizePx > 16 ? 2 : 1)
          for (const runs of ways) yield { direction, fontSizePx, isBrief, runs };
      }
}

export function fitted(
  context: DiagramWords,
  diagrams: readonly Diagram[],
  box: Size,
  options: FitOptions,
): Fit {
  const { span, zoom = 1, endRoom, endRoomPx = 0, hasHeadings } = options;
  const labelled = (isBrief: boolean) =>
    (isBrief ? diagrams.map(briefOf) : diagrams).map((diagram) => ({
      diagram,
      labels: labelsOf({ ...context, isBrief }, diagram),
    }));
  const known: ReturnType<typeof labelled>[] = [];
  const lanes = diagrams.flatMap((diagram) => diagram.lanes);
  const count = diagrams.length;
  const attempt = ({ direction, fontSizePx, isBrief, runs }: Arrangement, stretch = 1) => {
    const isDown = direction === 'down';
    const isSideBySide = runs === 'sideBySide';
    const width =
      (box.width / fontSizePx - (isSideBySide ? count - 1 : 0)) / (isSideBySide ? count : 1) -
      (isDown ? STICKS_OUT : 0.1);
    const share = { stacked: 1 / count, sideBySide: 1, scrolled: isDown ? 0.85 : 0.7 }[runs];
    const height = (share * box.height) / fontSizePx - (hasHeadings ? HEADING : 0) - 0.1;
    const roomy = diagrams.map(
      (diagram) => (isDown ? width : height) / Math.max(1, diagram.lanes.length),
    );
    const pitches = roomy.map((pitch) =>
      Math.min(MOST_PITCH[direction], Math.max(LEAST_PITCH[direction], pitch)),
    );
    const names = Math.max(
      0,
      ...lanes.map((lane) => {
        const name = laneName(context, lane);
        const role = lastingRole(lane);
        if (!isDown) return textWidth(name) + (role === 'leader' ? 2 : 1.1);
        return wrapped(name, Math.min(...pitches) - 0.2).height + (role ? LINE : 0) + 0.5;
      }),
    );
    const ends = endRoom?.[direction] ?? endRoomPx / fontSizePx;
    const length = Math.max(1, (isDown ? height : width) - names - ends);
    const layouts = (known[Number(isBrief)] ??= labelled(isBrief)).map(({ diagram, labels }, at) =>
      layoutOf(diagram, labels, {
        direction,
        pitch: pitches[at]!,
        length: length * stretch,
        span,
      }),
    );
    const fits =
      Math.min(...roomy) >= LEAST_PITCH[direction] &&
      layouts.every(
        (layout) =>
          layout.length <= length + 0.01 &&
          layout.labels.every(
            ({ start, breadth }) =>
              start >= -0.01 &&
              (!isDown || fontSizePx === LEAST_FONT_PX || breadth <= layout.pitch + STICKS_OUT),
          ),
      ) &&
      (!span || length >= LEAST_TRUE_LENGTH[direction]);
    return { fontSizePx, isSideBySide, names, ends, layouts, fits, length };
  };
  const arrangements = [...arrangementsOf(diagrams, box, options)];
  const isNarrow = box.width < NARROW_PX;
  const direction =
    options.direction ?? (box.height < LOW_PX ? 'right' : arrangements[0]!.direction);
  const scrolled = {
    direction,
    fontSizePx: isNarrow || box.height < LOW_PX ? LEAST_FONT_PX : 14,
    isBrief: isNarrow,
    runs: 'stacked',
  } as const;
  const { layouts, length, fits } = attempt(scrolled);
  const isWorthTrying = ({ fontSizePx }: Arrangement): boolean =>
    !options.grows || (fits && fontSizePx >= scrolled.fontSizePx);
  for (const arrangement of arrangements.filter(isWorthTrying)) {
    const fit = attempt(arrangement);
    if (fit.fits) return zoom === 1 ? fit : attempt({ ...arrangement, isBrief: false }, zoom);
  }
  // The time axis scrolls, so it need not be cramped.
  const needed = Math.max(span ? 24 : 0, ...layouts.map((layout) => layout.length));
  return attempt(scrolled, zoom * Math.max(1, ((options.grows ? 1.5 : 1.1) * needed) / length));
}
