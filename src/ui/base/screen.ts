/** UI-only state, such as the amounts on the phones' buttons, the open panel section and the map view. */
import { createStore } from 'zustand/vanilla';
import type { StoreApi } from 'zustand/vanilla';
import type { View } from '../../engine/internal.ts';
import { WHOLE } from '../../render/view.ts';
import type { MapViewTransform } from '../../render/view.ts';
import type { Term } from '../../i18n/glossary/terms.ts';

/** The faults panel's selection: the open section, and the last replica and link chosen. */
export interface FaultSelection {
  readonly part: 'copy' | 'cable' | 'pair' | 'weather' | 'phone' | 'message';
  readonly host: string | null;
  readonly fibre: string | null;
}

export interface Screen {
  /** Client id -> amount that its button pays or announces. Defaults to the first amount offered. */
  readonly amounts: Readonly<Record<string, number>>;
  /** The views of the system on screen, which may say what the phones offer. */
  readonly views?: readonly View[] | undefined;
  /** The prices that the viewer has edited, by the system's name and then the reading's. */
  readonly prices?: Readonly<Record<string, Readonly<Record<string, number>>>>;
  /** By client id, which of its transfers a phone's button makes. */
  readonly transfers?: Readonly<Record<string, number>>;
  /** The section of the measurements to bring into view. */
  readonly section: 'none' | 'promises';
  readonly view: MapViewTransform;
  /** Client ids shown on the two phone cards when there are more than two phones. '' means the default. */
  readonly cards: readonly [first: string, second: string];
  /** The phone that was chosen last, and the latest operation at that time: a newer one takes the trail over. */
  readonly followed?: { readonly client: string; readonly since: number | undefined };
  /** True in presenter view, which enlarges everything. */
  readonly room: boolean;
  /** Result of the presentation remote's last step, shown in place of the caption. */
  readonly captionOverride: string | null;
  /** True while the user draws a cut on the map. The map must not move meanwhile. */
  readonly drawing: boolean;
  readonly aim: FaultSelection;
  /** The host whose value label is highlighted during a demo. */
  readonly look: string | null;
  /** The try that is playing, and the key of its latest caption; `over`: its ending is on screen. */
  readonly showing: {
    readonly id: string;
    readonly say: string | null;
    readonly over: boolean;
  } | null;
  /** Stands beside the caption; `name` is its accessible name. */
  readonly captionButton: {
    readonly label: string;
    readonly name: string;
    readonly press: () => void;
  } | null;
  /** Set by an open lesson to handle the presentation remote's presses instead of the run. */
  readonly leader?: ((direction: 1 | -1) => void) | undefined;
  /** True if the open lesson has no current or upcoming prediction that the map could give away. */
  readonly betSettled: boolean;
  /** Duration in microseconds of the storm being aimed but not yet released, or null. */
  readonly storm: number | null;
  /** The name of the system or the lesson on screen, for the document's title. */
  readonly subject: string | null;
  /** The glossary entry open over the page, or null. */
  readonly term: Term | null;
  /** The reading whose cases were asked for last. */
  readonly cases: string | null;
  /** Single-key shortcuts that the system on screen overrides. */
  readonly keys: Readonly<Record<string, () => void>>;
}

/** The two phones shown as cards: the selected phones, or else the first two. */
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
