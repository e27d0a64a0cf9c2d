import { useState } from 'react';
import { traceFile } from './trace-file.ts';
import type { TraceFormat } from './diagram-store.ts';
import { personName } from '../../../../i18n/names.ts';
import { saveFile } from '../../../../kit/save-file.ts';
import { useShell } from '../../../../kit/context.ts';
import { QuietButton } from '../../../../kit/buttons.tsx';
import type { DiagramProps, DiagramTextContext } from './text-context.ts';
import { ANNOUNCED } from '../../../../kit/announced.ts';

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

const FORMATS = ['json', 'log'] as const satisfies readonly TraceFormat[];

export function Save({ textContext, diagram }: DiagramProps) {
  const { app } = useShell();
  const { save } = textContext.text;
  const [writing, setWriting] = useState(false);
  const [failed, setFailed] = useState(false);
  const write = (format: TraceFormat) => (): void => {
    setFailed(false);
    setWriting(true);
    traceFile(app, format, diagram.stretches[0]?.from ?? 0, idNames(textContext))
      .then((file) => saveFile(file.name, file))
      .catch(() => setFailed(true))
      .finally(() => setWriting(false));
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
      <output {...ANNOUNCED}>{writing && save.writing}</output>
      {failed && <p role="alert">{save.failed}</p>}
    </section>
  );
}
