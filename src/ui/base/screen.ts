/**
 * What only the screen knows: the amounts on the phones' buttons, which part of a panel is open and
 * which part of the map is looked at.
 */
import { createStore } from 'zustand/vanilla';
import type { StoreApi } from 'zustand/vanilla';
import { WHOLE } from '../../view/view.ts';
import type { View } from '../../view/view.ts';
import type { Term } from '../../words/glossary/terms.ts';

/** Media query: a panel stands beside the map, and does not cover it. */
export const BESIDE_MAP = '(min-width: 56.25em) and (min-height: 37.5em)';

/** What Break more is aimed at: its part, and the copy and the cable chosen last. */
export interface Aim {
  readonly part: 'copy' | 'cable' | 'pair' | 'weather' | 'phone' | 'message';
  readonly host: string | null;
  readonly fibre: string | null;
}

export interface Screen {
  /** Client id -> what its button pays, or announces; absent = the first that are offered. */
  readonly amounts: Readonly<Record<string, number>>;
  /** By client id, which of its transfers a phone's button makes. */
  readonly transfers?: Readonly<Record<string, number>>;
  /** The part of the numbers that is asked for. */
  readonly section: 'none' | 'promises';
  readonly view: View;
  /** Whose phones the two cards show, where there are more; '' = nobody chose. */
  readonly cards: readonly [first: string, second: string];
  /** The phone that was chosen last, and the latest operation at that time: a newer one takes the trail over. */
  readonly followed?: { readonly client: string; readonly since: number | undefined };
  /** Shown to a room: all of it larger. */
  readonly room: boolean;
  /** What a clicker's last step led to, said in the caption's place. */
  readonly told: string | null;
  /** A line is being drawn on the map: nothing may move it. */
  readonly drawing: boolean;
  readonly aim: Aim;
  /** The host whose sign tells what comes of what is being shown. */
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
  /** Who takes a clicker's presses in place of the run: a lesson. */
  readonly leader?: ((direction: 1 | -1) => void) | undefined;
  /** The open lesson has no bet, now or next, that the map could give away. */
  readonly betSettled: boolean;
  /** A storm in the hand, not yet let go: how long it will last, in micros. */
  readonly storm: number | null;
  /** The name of the system or the lesson on screen, for the document's title. */
  readonly subject: string | null;
  /** The glossary entry that lies over the page. */
  readonly term: Term | null;
  /** The reading whose cases were asked for last. */
  readonly cases: string | null;
  /** Single keys that do something else with the system on screen. */
  readonly keys: Readonly<Record<string, () => void>>;
}

/** The two phones that have a card: those chosen, else the first ones. */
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
    told: null,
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
