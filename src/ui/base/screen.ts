import { createStore } from 'zustand/vanilla';
import type { StoreApi } from 'zustand/vanilla';
import type { View } from '../../engine/internal.ts';
import { WHOLE } from '../../render/view.ts';
import type { MapViewTransform } from '../../render/view.ts';
import type { Term } from '../../i18n/glossary/terms.ts';

export interface FaultSelection {
  readonly part: 'copy' | 'cable' | 'pair' | 'weather' | 'phone' | 'message';
  readonly host: string | null;
  readonly fibre: string | null;
}

export interface Screen {
  /** Client id -> the amount that the client's write button sends. Defaults to the first amount offered. */
  readonly amounts: Readonly<Record<string, number>>;
  /** The current case study's views (service and key), which may set the amounts that clients can send. */
  readonly views?: readonly View[] | undefined;
  /** Prices edited by the user, keyed by case study name and then by metric name. */
  readonly prices?: Readonly<Record<string, Readonly<Record<string, number>>>>;
  /** Client id -> index of the transfer that the client's button makes. */
  readonly transfers?: Readonly<Record<string, number>>;
  /** The section of the metrics panel to scroll into view. */
  readonly section: 'none' | 'promises';
  readonly view: MapViewTransform;
  /** Ids of the two clients whose cards are shown, if there are more than two clients. '' means the default. */
  readonly cards: readonly [first: string, second: string];
  /**
   * The client that the user last selected. The UI shows its payment's progress until an operation newer than `since`
   * starts.
   */
  readonly followed?: { readonly client: string; readonly since: number | undefined };
  /** True in presenter view, which enlarges everything. */
  readonly room: boolean;
  /** Description of the event that the presentation remote last stepped to, shown in place of the caption. */
  readonly captionOverride: string | null;
  /** True while the user draws a cut on the map. The map must not move meanwhile. */
  readonly drawing: boolean;
  readonly aim: FaultSelection;
  /** The host whose value label on the map is highlighted during a scripted demo. */
  readonly look: string | null;
  /** The scripted demo being played, with its latest caption key (`say`). `over` is true once its closing text shows. */
  readonly showing: {
    readonly id: string;
    readonly say: string | null;
    readonly over: boolean;
  } | null;
  /** A button shown beside the caption; `name` is its accessible name. */
  readonly captionButton: {
    readonly label: string;
    readonly name: string;
    readonly press: () => void;
  } | null;
  /** Set by an open lesson, so that the presentation remote steps through the lesson instead of the run. */
  readonly leader?: ((direction: 1 | -1) => void) | undefined;
  /** True if the open lesson has no current or upcoming prediction question whose answer the map could give away. */
  readonly betSettled: boolean;
  /** Duration in microseconds of the storm (a draggable area of message loss) being placed on the map, or null. */
  readonly storm: number | null;
  readonly subject: string | null;
  /** The glossary entry open over the page, or null. */
  readonly term: Term | null;
  /** Name of the metric that the user last opened to see the operations behind it. */
  readonly cases: string | null;
  /** Single-key shortcuts that the case study on screen overrides. */
  readonly keys: Readonly<Record<string, () => void>>;
}

/** The two clients whose cards are shown: the selected ones, or else the first two. */
export function shownPhones<T extends { readonly client: string }>(
  { cards }: Screen,
  phones: readonly T[],
): readonly T[] {
  const [first, second] = cards.map((client) => phones.find((phone) => phone.client === client));
  const one = first ?? phones.find((phone) => phone !== second);
  const other = second ?? phones.find((phone) => phone !== one);
  return [one, other].filter((phone) => phone !== undefined);
}

export function createScreen(): StoreApi<Screen> {
  return createStore<Screen>(() => ({
    amounts: {},
    room: false,
    captionOverride: null,
    section: 'none',
    view: WHOLE,
    cards: ['', ''],
    drawing: false,
    aim: { part: 'copy', host: null, fibre: null },
    look: null,
    showing: null,
    captionButton: null,
    betSettled: false,
    storm: null,
    subject: null,
    term: null,
    cases: null,
    keys: {},
  }));
}
