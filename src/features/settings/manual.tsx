import { useShell } from '../../kit/context.ts';
import { Panel } from '../../kit/panel/panel.tsx';
import { usePanelWords } from '../../views/panel-words.tsx';
import { panelTitle } from '../../kit/registry.ts';

export function ManualPanel() {
  const { language } = useShell();
  const { manual } = usePanelWords();
  return (
    <Panel title={panelTitle('manual', language)}>
      {manual.map(({ task, how }) => (
        <section key={task}>
          <h3>{task}</h3>
          <p>{how}</p>
        </section>
      ))}
    </Panel>
  );
}
