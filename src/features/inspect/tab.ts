import type { ComponentType } from 'react';
import type { InspectMessages } from './text/en.ts';
import type { PanelId, State } from '../../app/state/state.ts';
import type { ShellContext } from '../../kit/context.ts';
import type { Load } from '../../kit/lazy.ts';

export interface ViewProps {
  readonly text: InspectMessages;
}

export interface InspectView {
  /** Needed only if the tab has several views. */
  readonly name?: (text: InspectMessages) => string;
  /** The ids by which `openPanel` leads here from elsewhere. Choosing the view opens the first. */
  readonly panels?: readonly PanelId[];
  /** A view that does not apply to the run gives way to the first of its tab that does. */
  readonly applies?: (state: State, shell: ShellContext) => boolean;
  /** Called when the user chooses the view in the drawer. */
  readonly onChoose?: (shell: ShellContext) => void;
  readonly load: Load<ComponentType<ViewProps>>;
}

export interface InspectTab {
  readonly name: (text: InspectMessages) => string;
  /** Set if the guided opening offers the tab too. */
  readonly inOpening?: true;
  readonly views: readonly [InspectView, ...InspectView[]];
}
