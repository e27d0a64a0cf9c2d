import { useEffect, useState } from 'react';
import type { Diagram } from '../../../../engine/internal.ts';
import { personName } from '../../../../ui/text/names.ts';
import { createTaskRunner } from '../../../../worker/tasks/client.ts';
import { saveFile } from '../../../../ui/kit/save-file.ts';
import { useShell } from '../../../../ui/kit/context.ts';
import { QuietButton } from '../../../../ui/kit/buttons.tsx';
import type { DiagramTextContext } from './text-context.ts';
import { ANNOUNCED_PROPS } from '../../../../ui/kit/announced.ts';

/** Maps host and client ids to display names, so that an exported trace is readable by itself. */
function idNames({
  words,
  scenario,
  places,
}: DiagramTextContext): Readonly<Record<string, string>> {
  return Object.fromEntries([
    ...scenario.hosts.map(({ id }) => [id, places.hostName(id)]),
    ...scenario.clients.map(({ id }) => [id, personName(words, id)]),
  ]);
}

const FORMATS = ['json', 'log'] as const;

export function TraceExportSection({
  textContext,
  diagram,
}: {
  readonly textContext: DiagramTextContext;
  readonly diagram: Diagram;
}) {
  const { app } = useShell();
  const { save } = textContext.text;
  const [writing, setWriting] = useState(false);
  const [failed, setFailed] = useState(false);
  const [runner] = useState(createTaskRunner);
  useEffect(() => () => runner.stop(), [runner]);
  const write = (format: (typeof FORMATS)[number]) => (): void => {
    const { scenario, run, playhead } = app.store.getState();
    const from = diagram.from;
    const until = format === 'log' ? diagram.until : Math.floor(playhead);
    const name = `${scenario.name}-seed-${run.seed}.trace.${format}`;
    setFailed(false);
    setWriting(true);
    runner.start('traceFile', [{ run, format, from, until, names: idNames(textContext) }], {
      onResult: (text) => saveFile(name, new File([text], name)),
      onDone: () => setWriting(false),
      onError: () => {
        setFailed(true);
        setWriting(false);
      },
    });
  };
  return (
    <section>
      <h3>{save.title}</h3>
      <p className="second">{save.means}</p>
      <div className="panel-buttons">
        {FORMATS.map((format) => (
          <QuietButton key={format} disabled={writing} onClick={write(format)}>
            {save[format]}
          </QuietButton>
        ))}
      </div>
      <output {...ANNOUNCED_PROPS}>{writing && save.writing}</output>
      {failed && <p role="alert">{save.failed}</p>}
    </section>
  );
}
