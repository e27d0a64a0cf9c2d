/** What single keys do: one record a command. The listener obeys them, and the panel Keys lists them. */
import type { StoreApi } from 'zustand/vanilla';
import type { App } from '../../store/state/app.ts';
import { PANELS } from '../../store/state/panels.ts';
import type { Panel } from '../../store/state/state.ts';
import { blockOf } from '../../store/run/groups.ts';
import { MODES, ruleNow } from '../../store/run/main-service.ts';
import { MIDDLE, WHOLE, isWhole, panned, zoomed } from '../../view/view.ts';
import type { View } from '../../view/view.ts';
import type { PanelMessages } from '../../words/load-panels.ts';
import { press } from './offered.ts';
import { shownPhones } from './screen.ts';
import type { Screen } from './screen.ts';
import { turnSideBySide } from './side-by-side.ts';

interface Here {
  readonly app: App;
  readonly screen: StoreApi<Screen>;
  /** Where the focus is. */
  readonly target: Element | null;
}

/** False where the key means nothing: then it stays the browser's. */
type Act = (here: Here) => unknown;

export interface Command {
  /** Its sentence in the list of keys. */
  readonly says: keyof PanelMessages['keys']['list'];
  /** As the list prints the key, or the name that the key has in each language. */
  readonly shown: string;
  /** By `KeyboardEvent.key` in lower case, after `shift+` where that makes a difference. */
  readonly keys?: Readonly<Record<string, Act>>;
  /** Held down it goes on. */
  readonly repeats?: true;
}

/** One press zooms by this much, or moves a closer look by this share of the stage. */
const ZOOM = 1.5;
const PAN = 0.2;

/** On the whole map arrows and Home are the page's own, and in a field they always are. */
const looks =
  (change: (view: View) => View, isPages = true): Act =>
  ({ screen, target }) => {
    const { view, drawing } = screen.getState();
    if (drawing || (isPages && (isWhole(view) || target?.closest('input, summary')))) return false;
    screen.setState({ view: change(view) });
    return true;
  };
const closer = looks((view) => zoomed(view, MIDDLE, ZOOM), false);

const cuts =
  (index: number): Act =>
  ({ app: { store, actions } }) => {
    const { scenario } = store.getState();
    const cut = scenario.cuts[index];
    if (cut?.oneWay) actions.hand(blockOf(scenario, cut));
    else if (cut) actions.cut(cut.fibres, cut.where);
    return cut !== undefined;
  };

const pays =
  (index: number): Act =>
  ({ app, screen }) => {
    const { store, actions } = app;
    const { asked, slice } = store.getState();
    const shown = screen.getState();
    const phone = shownPhones(shown, slice.phones)[index];
    if (asked === 'pay' && index === 0) actions.proceed();
    else if (phone) press(app, shown, phone.client, index);
  };

const steps =
  (direction: 1 | -1): Act =>
  ({ app: { actions } }) =>
    actions.travel({ kind: 'step', by: 'decision', direction });

function nextRule({ app: { store, actions } }: Here): void {
  const state = store.getState();
  if (state.asked === 'rule') actions.proceed();
  else actions.setMode(MODES[(MODES.indexOf(ruleNow(state)) + 1) % MODES.length] ?? 'cp');
}

/** In the order of the list; those without keys are heard elsewhere. */
export const COMMANDS: readonly Command[] = [
  { says: 'enter', shown: 'enter' },
  {
    says: 'cuts',
    shown: '1 2 3',
    keys: Object.fromEntries('123456789'.split('').map((key, index) => [key, cuts(index)])),
  },
  { says: 'zero', shown: '0', keys: { '0': ({ app }) => app.actions.repairAll() } },
  { says: 'm', shown: 'M', keys: { m: nextRule } },
  { says: 'pay', shown: 'Q / W', keys: { q: pays(0), w: pays(1) } },
  { says: 'undo', shown: 'U', keys: { u: ({ app }) => app.actions.undo() } },
  { says: 'redo', shown: 'Shift + U', keys: { 'shift+u': ({ app }) => app.actions.redo() } },
  {
    says: 'space',
    shown: 'space',
    keys: { ' ': ({ app }) => app.actions.play(!app.store.getState().playing) },
  },
  {
    says: 'step',
    shown: ', .',
    keys: { ',': ({ app }) => app.actions.step(-1), '.': ({ app }) => app.actions.step(1) },
    repeats: true,
  },
  { says: 'leap', shown: '[ ]', keys: { '[': steps(-1), ']': steps(1) } },
  { says: 'beside', shown: 'S', keys: { s: ({ app }) => turnSideBySide(app) } },
  { says: 'a', shown: 'A', keys: { a: ({ app }) => app.actions.setSpeed('auto') } },
  {
    says: 'zoom',
    shown: '+ / −',
    // '=' is the same key without Shift.
    keys: { '+': closer, '=': closer, '-': looks((view) => zoomed(view, MIDDLE, 1 / ZOOM), false) },
    repeats: true,
  },
  {
    says: 'pan',
    shown: '← ↑ ↓ →',
    keys: {
      arrowleft: looks((view) => panned(view, PAN, 0)),
      arrowright: looks((view) => panned(view, -PAN, 0)),
      arrowup: looks((view) => panned(view, 0, PAN)),
      arrowdown: looks((view) => panned(view, 0, -PAN)),
    },
    repeats: true,
  },
  { says: 'whole', shown: 'home', keys: { home: looks(() => WHOLE) }, repeats: true },
  { says: 'escape', shown: 'escape' },
];

/** Panels that a key opens and closes. */
export const PANEL_KEYS: readonly (readonly [key: string, panel: Panel])[] = Object.entries(
  PANELS,
).flatMap(([panel, known]) => ('key' in known ? [[known.key, panel as Panel] as const] : []));

const toggles =
  (panel: Panel): Act =>
  ({ app: { store, actions } }) =>
    actions.openPanel(store.getState().panel === panel ? null : panel);

const ACTS: ReadonlyMap<string, { readonly act: Act; readonly repeats: boolean }> = new Map([
  ...COMMANDS.flatMap(({ keys = {}, repeats = false }) =>
    Object.entries(keys).map(([key, act]) => [key, { act, repeats }] as const),
  ),
  ...PANEL_KEYS.map(([key, panel]) => [key, { act: toggles(panel), repeats: false }] as const),
]);

/** Does what a key is for; whether it meant something. A key held down is one press, but for some. */
export function obey({ key, shiftKey, repeat }: KeyboardEvent, here: Here): boolean {
  const name = key.toLowerCase();
  const known = (shiftKey && ACTS.get(`shift+${name}`)) || ACTS.get(name);
  if (!known || (repeat && !known.repeats)) return false;
  return (here.screen.getState().keys[name] ?? known.act)(here) !== false;
}
