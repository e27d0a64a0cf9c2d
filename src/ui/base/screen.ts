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
  /**
   * Client id -> amount that the button on that client's phone pays or announces. Defaults to the first amount
   * offered.
   */
  readonly amounts: Readonly<Record<string, number>>;
  /** The views of the system on screen, which may say what the phones offer. */
  readonly views?: readonly View[] | undefined;
  /** The prices that the viewer has edited, by the system's name and then the reading's. */
  readonly prices?: Readonly<Record<string, Readonly<Record<string, number>>>>;
  /** Client id -> index of the transfer that the button on that client's phone makes. */
  readonly transfers?: Readonly<Record<string, number>>;
  /** The section of the measurements to bring into view. */
  readonly section: 'none' | 'promises';
  readonly view: MapViewTransform;
  /**
   * Ids of the two clients whose phones are shown, when there are more than two to choose from. '' means the
   * default.
   */
  readonly cards: readonly [first: string, second: string];
  /**
   * The client that the user last selected. The page lists its payment's calls to other services until an
   * operation newer than `since` starts.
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
  /** The demonstration being played, with its latest caption key (`say`). `over` is true once its ending shows. */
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
  /** Set by an open lesson to handle the presentation remote's presses instead of the run. */
  readonly leader?: ((direction: 1 | -1) => void) | undefined;
  /** True if the open lesson has no current or upcoming prediction question whose answer the map could give away. */
  readonly betSettled: boolean;
  /**
   * While the user is placing the draggable storm that makes links lossy: its duration in microseconds. Otherwise
   * null.
   */
  readonly storm: number | null;
  readonly subject: string | null;
  /** The glossary entry open over the page, or null. */
  readonly term: Term | null;
  /** The name of the metric whose underlying operations were last opened. */
  readonly cases: string | null;
  /** Single-key shortcuts that the case study on screen overrides. */
  readonly keys: Readonly<Record<string, () => void>>;
}

/** The two clients whose phones are shown: the selected ones, or else the first two. */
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
