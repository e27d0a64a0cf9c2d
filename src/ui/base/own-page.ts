/** What a kind of system shows in place of the page's own parts. Each is fetched with the first such system. */
import type { ComponentType } from 'react';
import type { FlightFrame } from '../../store/state/app.ts';
import type { State } from '../../store/state/state.ts';
import type { MapModel } from '../../view/map-model.ts';
import type { Messages } from '../../words/en.ts';

type Seen = Pick<State, 'scenario' | 'slice'>;

export interface OwnPage {
  /** The page's catalogue, with the names of this system. */
  readonly words: Messages;
  readonly Phones: ComponentType;
  /** `cards`: whose phones were chosen. Null: what the page says by itself is right. */
  readonly caption: (state: Seen, cards: readonly string[]) => string | null;
  /** `short`: it is laid out as on a phone. */
  readonly map: (model: MapModel, state: Seen, short: boolean) => MapModel;
  /** Of a message that carries on what a hand asked for; undefined: the usual one. */
  readonly label: (flight: FlightFrame, state: Seen) => string | undefined;
}
