/**
 * The keys of a clicker: forth and back, a dark screen, from the start again, and out. Some clickers send
 * arrows instead of pages. Wherever the last press has left the focus, they lead on.
 */
import type { App } from '../../../store/state/app.ts';
import { loadRoom } from '../../../words/load-room.ts';
import type { ShellContext } from '../../base/context.ts';
import { goBack, goOn } from './lead-on.ts';

type Led = Pick<ShellContext, 'app' | 'screen'>;

const page = document.documentElement;

const ON: ReadonlySet<string> = new Set(['PageDown', 'ArrowRight', 'ArrowDown']);
const BACK: ReadonlySet<string> = new Set(['PageUp', 'ArrowLeft', 'ArrowUp']);

/** Whoever types means something else. */
const TYPES = 'input:not([type=radio], [type=checkbox]), textarea';
/** What arrows move once it was chosen by keyboard; a pointer only leaves the focus there. */
const HAS_ARROWS = 'input, select, summary, [role=slider], [tabindex], [role=button]';

/** Everybody looks at the lecturer: nothing is shown, and no time passes. */
function blanked(app: App, blank: boolean): void {
  page.toggleAttribute('data-blanked', blank);
  app.actions.holdFor(blank);
}

/** A key pressed by mistake in front of a hall: it is said what it did, and how to take that back. */
async function startAgain({ store, actions }: App): Promise<void> {
  const { beat, lock, language } = store.getState();
  actions.startAgain();
  const { again } = await loadRoom(language);
  // The opening begins anew; a run that is only watched keeps its hands.
  const undo = beat === null && lock === 'none' ? ({ action: 'undo' } as const) : {};
  store.setState({ notice: { key: 'told', parameters: { story: again }, ...undo } });
}

/** An open panel, or a glossary entry over it, is read to its end, then it closes; whether there was one. */
function readOn({ app: { store, actions }, screen }: Led, direction: 1 | -1): boolean {
  const entry = document.querySelector('.term-dialog');
  const open = entry ?? document.querySelector('dialog[open]:not(.end-card)');
  if (!open || (!entry && store.getState().panel === null)) return false;
  const text = [open, ...open.querySelectorAll('.panel-inside')].find(
    ({ scrollHeight, clientHeight }) => scrollHeight > clientHeight + 1,
  );
  const before = text?.scrollTop;
  text?.scrollBy({ top: direction * text.clientHeight * 0.8, behavior: 'instant' });
  if (text?.scrollTop !== before) return true;
  if (entry) screen.setState({ term: null });
  else actions.openPanel(null);
  return true;
}

/** Until the returned function is called. */
export function hearClicker(led: Led, leave: () => void): () => void {
  const { app, screen } = led;
  const { store } = app;
  const isBlank = (): boolean => page.hasAttribute('data-blanked');
  const acts: Readonly<Record<string, () => void>> = {
    b: () => blanked(app, true),
    r: () => void startAgain(app).catch(app.actions.cannotOpen),
    Escape: leave,
  };
  const actOf = (key: string): (() => void) | undefined => {
    const { leader } = screen.getState();
    if (ON.has(key)) return () => readOn(led, 1) || (leader ? leader(1) : goOn(led));
    if (BACK.has(key)) return () => readOn(led, -1) || (leader ? leader(-1) : goBack(led));
    return acts[key.length === 1 ? key.toLowerCase() : key];
  };
  const isTaken = ({ target, key }: KeyboardEvent): boolean => {
    const on = (kinds: string): boolean => target instanceof Element && !!target.closest(kinds);
    const { panel, singleKeys } = store.getState();
    if (on(TYPES)) return true;
    if (key.startsWith('Arrow')) return on(HAS_ARROWS) && !on('[data-pointed]');
    if (key.startsWith('Page')) return false;
    if (key === 'Escape') return screen.getState().drawing || panel !== null || on('.term-dialog');
    return !singleKeys || on('dialog:not(.end-card)');
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.ctrlKey || event.metaKey || event.altKey || event.repeat) return;
    const act = actOf(event.key);
    if (isBlank()) blanked(app, false);
    else if (act && !isTaken(event)) act();
    else return;
    event.preventDefault();
    event.stopPropagation();
  };
  const onPress = (): void => {
    if (isBlank()) blanked(app, false);
  };
  // Before the page's own keys, of which some mean something else.
  addEventListener('keydown', onKeyDown, true);
  addEventListener('pointerdown', onPress, true);
  return () => {
    removeEventListener('keydown', onKeyDown, true);
    removeEventListener('pointerdown', onPress, true);
    onPress();
  };
}
