/**
 * Defines the dials. A dial is an interactive figure with adjustable parameters. Each parameter is
 * called an axis, and a position is one value for every axis.
 *
 * `runs.ts` turns a position into simulation runs. The page that shows a dial needs only the
 * definitions here.
 */

const range = (first: number, last: number, step: number): number[] =>
  Array.from({ length: (last - first) / step + 1 }, (_, index) => first + index * step);

type Axes = Readonly<Record<string, readonly (string | number)[]>>;
type PositionOn<Own extends Axes> = { readonly [Axis in keyof Own]: Own[Axis][number] };

/**
 * Defines a dial. `stops` are preset positions that illustrate the dial's topic well. The dial
 * opens at the first stop, and a presenter's remote control steps through the stops. A printout
 * shows the stop at index `printed`.
 */
const dial = <const Own extends Axes>(
  axes: Own,
  stops: readonly NoInfer<PositionOn<Own>>[],
  printed = 0,
) => ({ axes, stops, printed });

const MODES = ['ap', 'cp'] as const;
/** The amounts that a client can pay. With the amount 0, the client reads the balance instead. */
const AMOUNTS = range(0, 400, 100);

/**
 * All dials by id. Times are in ms. `readAt` counts from the start of the diagram, and its values
 * are chosen so that the read never coincides with another event.
 */
export const DIALS = {
  'one-copy': dial({ readAt: range(1, 171, 2) }, [{ readAt: 139 }, { readAt: 87 }, { readAt: 43 }]),
  'stale-read': dial({ mode: MODES, readAt: range(1, 171, 2) }, [
    { mode: 'ap', readAt: 71 },
    { mode: 'ap', readAt: 41 },
    { mode: 'cp', readAt: 71 },
    { mode: 'cp', readAt: 165 },
  ]),
  payments: dial(
    { mode: MODES, cables: ['cut', 'repaired'], ravi: AMOUNTS, asha: AMOUNTS },
    [
      { mode: 'ap', cables: 'cut', ravi: 100, asha: 0 },
      { mode: 'ap', cables: 'repaired', ravi: 100, asha: 200 },
      { mode: 'cp', cables: 'repaired', ravi: 100, asha: 200 },
    ],
    1,
  ),
  proof: dial(
    { reply: ['none', 600, 500, 'refuse'] },
    [{ reply: 'none' }, { reply: 600 }, { reply: 500 }, { reply: 'refuse' }],
    1,
  ),
  'single-leader': dial(
    { way: ['leader', 'follower', 'promote'] },
    [{ way: 'leader' }, { way: 'follower' }, { way: 'promote' }],
    2,
  ),
  overlap: dial({ write: range(1, 5, 1), read: range(1, 5, 1) }, [
    { write: 3, read: 2 },
    { write: 3, read: 3 },
    { write: 1, read: 5 },
  ]),
  'second-read': dial({ readRepair: ['off', 'blocking'], readAt: range(1.5, 217.5, 3) }, [
    { readRepair: 'off', readAt: 127.5 },
    { readRepair: 'blocking', readAt: 127.5 },
  ]),
  distance: dial({ cable: [0.2, ...range(4, 100, 4)] }, [
    { cable: 20 },
    { cable: 100 },
    { cable: 0.2 },
  ]),
};

/** The id of a dial, which is an interactive figure whose parameters the reader adjusts. */
export type DialId = keyof typeof DIALS;
/** A position of the dial `Id`: one value for each of its axes (parameters). */
export type DialPosition<Id extends DialId> = (typeof DIALS)[Id]['stops'][number];
/** A position of any dial: its parameter values, keyed by parameter name. */
export type AnyDialPosition = PositionOn<Axes>;

/** Returns the axes (adjustable parameters) of a dial, each with its possible values. */
export const dialAxes = (id: DialId): Axes => DIALS[id].axes;

/**
 * Returns a key that is unique to this position of the dial. It consists of the position's values,
 * joined by spaces.
 */
export const dialPositionKey = (id: DialId, position: AnyDialPosition): string =>
  Object.keys(dialAxes(id))
    .map((axis) => position[axis])
    .join(' ');

/** Returns every combination of the values of the dial's axes. */
export const allDialPositions = (id: DialId): AnyDialPosition[] =>
  Object.entries(dialAxes(id)).reduce<AnyDialPosition[]>(
    (partial, [axis, values]) =>
      partial.flatMap((position) => values.map((value) => ({ ...position, [axis]: value }))),
    [{}],
  );
