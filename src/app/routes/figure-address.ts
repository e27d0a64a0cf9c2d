/**
 * Parses and builds the URL query of a figure, which is a small embeddable view of a run. The URL's
 * fragment holds the run, and the query selects the view and the controls.
 */
import { queryIn } from '../../formats/link/address.ts';

/**
 * The views that a figure can show. With `scene`, a lesson link shows the view of its current step,
 * and any other link shows the map.
 */
const FIGURE_VIEWS = ['scene', 'map', 'mechanism', 'sequence'] as const;
export type FigureView = (typeof FIGURE_VIEWS)[number];

/** A control that the query adds to a figure. */
export type FigureControl =
  | { readonly kind: 'mode' | 'repair' | 'play' | 'reset' }
  | { readonly kind: 'read'; readonly client: string }
  | { readonly kind: 'pay'; readonly client: string; readonly amount: number };

export interface FigureOptions {
  readonly view: FigureView;
  readonly controls: readonly FigureControl[];
}

/**
 * The maximum number of buttons that the query can ask for. A figure also always has an Open
 * button.
 */
export const MAX_FIGURE_BUTTONS = 4;

const DEFAULT_CONTROLS = 'mode,repair,play';

function controlOf(text: string): FigureControl | null {
  if (text === 'mode' || text === 'repair' || text === 'play' || text === 'reset')
    return { kind: text };
  const [, reader] = /^read:([^:]+)$/.exec(text) ?? [];
  if (reader) return { kind: 'read', client: reader };
  const [, client, amount] = /^pay:([^:]+):([1-9]\d{0,6})$/.exec(text) ?? [];
  return client ? { kind: 'pay', client, amount: Number(amount) } : null;
}

/** An error in a figure's query: an unknown view or control, or too many buttons. */
export type FigureProblem =
  | { readonly kind: 'unknown'; readonly text: string }
  | { readonly kind: 'tooMany' };

export function parseFigureQuery(search: string): FigureOptions | FigureProblem {
  const query = queryIn(search);
  const name = query.get('figure') || 'scene';
  const view = FIGURE_VIEWS.find((candidate) => candidate === name);
  if (!view) return { kind: 'unknown', text: `figure=${name}` };
  const controls: FigureControl[] = [];
  for (const text of (query.get('controls') ?? DEFAULT_CONTROLS).split(',')) {
    if (text.trim() === '') continue;
    const control = controlOf(text.trim());
    if (!control) return { kind: 'unknown', text: `controls=${text}` };
    controls.push(control);
  }
  const buttons = controls.reduce((sum, { kind }) => sum + (kind === 'mode' ? 2 : 1), 0);
  return buttons > MAX_FIGURE_BUTTONS ? { kind: 'tooMany' } : { view, controls };
}

/** Builds the URL query that shows a run as an embeddable figure. */
export const figureQuery = (view: FigureView, controls?: string): string =>
  `?figure${view === 'scene' ? '' : `=${view}`}${controls === undefined ? '' : `&controls=${controls}`}`;
