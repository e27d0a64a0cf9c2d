import { PANEL_LABELS } from '../../i18n/panels/labels.ts';
import { useShell } from '../../kit/context.ts';
import { Panel } from '../../kit/panel/panel.tsx';
import { usePanelWords } from '../../views/panel-words.tsx';

export function ManualPanel() {
  const { language } = useShell();
  const { manual } = usePanelWords();
  return (
    <Panel title={PANEL_LABELS.manual[language].title}>
      {manual.map(({ task, how }) => (
        <section key={task}>
          <h3>{task}</h3>
          <p>{how}</p>
        </section>
      ))}
    </Panel>
  );
}
