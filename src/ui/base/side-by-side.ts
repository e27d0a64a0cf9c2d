/** The door to several systems side by side: what opened it closes it. */
import type { App } from '../../store/state/app.ts';
import type { ShellContext } from './context.ts';

export function turnSideBySide(app: App, system?: ShellContext['system']): void {
  const { compare, cannotOpen } = app.actions;
  if (app.store.getState().lanes.length > 0) compare([]);
  // What knows how rules are switched comes with the first press.
  else
    import('./compare-rules.ts').then(
      ({ compareRules }) => compareRules(app, system?.record),
      cannotOpen,
    );
}
