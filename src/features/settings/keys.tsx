/** Lists the keyboard shortcuts. Single-key ones can be disabled, as they may clash with speech input or the browser. */
import type { PanelId } from '../../app/state/state.ts';
import { cutName } from '../../i18n/names.ts';
import { KEY_COMMANDS, PANEL_KEYS } from '../../kit/commands.ts';
import { useActions, useApp, useShell, useMessages } from '../../kit/context.ts';
import { panelLabel } from '../../i18n/panels/labels.ts';
import { usePanelWords } from '../../views/panel-words.tsx';
import { Panel } from '../../kit/panel/panel.tsx';
import { Checkbox } from '../../kit/inputs.tsx';

export function KeysPanel() {
  const words = useMessages();
  const messages = usePanelWords();
  const actions = useActions();
  const on = useApp((state) => state.singleKeys);
  const { list, names, clicks } = messages.keys;
  const { language } = useShell();
  // The scenario's first nine named partitions can be triggered with the keys 1 to 9.
  const cuts = useApp(({ scenario }) => scenario.cuts)
    .slice(0, 9)
    .map(({ id }) => cutName(words, id))
    .join(', ');
  const own = names as Readonly<Record<string, string>>;
  const panelRow = (panel: PanelId, key: string) => {
    const { title, key: does = title } = panelLabel(panel, language);
    return [key.toUpperCase(), does] as const;
  };
  const rows = KEY_COMMANDS.flatMap(({ says: what, shown }) => {
    const does = list[what];
    const text = typeof does === 'string' ? does : cuts && does({ clauses: cuts });
    const row = text === '' ? [] : [[own[shown] ?? shown, text] as const];
    // Insert the panel shortcuts before the A row, except the shortcut for this help panel, which goes before Escape.
    const panels = PANEL_KEYS.filter(([, panel]) =>
      what === 'a' ? panel !== 'keys' : what === 'escape' && panel === 'keys',
    );
    return [...panels.map(([key, panel]) => panelRow(panel, key)), ...row];
  });
  const clicker: readonly (readonly [string, string])[] = [
    ['PageDown', clicks.next],
    ['PageUp', clicks.back],
    ['B', clicks.dark],
    ['R', clicks.again],
    [names.escape, clicks.leave],
  ];
  return (
    <Panel title={messages.keys.title}>
      <Checkbox checked={on} onChange={actions.setSingleKeys}>
        {messages.keys.on}
      </Checkbox>
      <KeyList rows={rows} />
      <h3>{messages.keys.clicker}</h3>
      <KeyList rows={clicker} />
    </Panel>
  );
}

function KeyList({ rows }: { readonly rows: readonly (readonly [key: string, does: string])[] }) {
  return (
    <dl className="keys">
      {rows.map(([key, does]) => (
        <div key={key}>
          <dt>
            <kbd>{key}</kbd>
          </dt>
          <dd>{does}</dd>
        </div>
      ))}
    </dl>
  );
}
