import { useMemo } from 'react';
import { useShallow } from 'zustand/shallow';
import type { Run } from '../../engine/internal.ts';
import { mainServiceOf } from '../../app/run/main-service.ts';
import type { CityMessages } from './text/en.ts';
import { loadServiceTimeText } from './text/load.ts';
import { useActions, useApp, useMessages } from '../../ui/kit/context.ts';
import { usePanelChunk } from '../../ui/kit/lazy.ts';
import { QuietButton } from '../../ui/kit/buttons.tsx';
import { Radio } from '../../ui/kit/inputs.tsx';
import { placeName } from '../../ui/text/names.ts';
import { linkGlossaryTerms } from '../../ui/kit/terms.tsx';

/**
 * Choices for a host's processing time per message, in µs. With 200 clients, a host keeps up at 300 µs and is
 * overloaded at 1000 µs.
 */
const SERVICE_TIMES = [0, 300, 1000] as const;

export function ServiceTimeSettings() {
  const text = usePanelChunk(loadServiceTimeText)?.crowd;
  if (!text) return null;
  return linkGlossaryTerms(
    <>
      <p className="second">{text.lead}</p>
      <ServiceTimeChoice text={text} />
      <Overload text={text} />
    </>,
  );
}

type CrowdText = CityMessages['crowd'];

/**
 * Returns the number that the user set at `path`, if any. It is read from the run's settings, which
 * change at once. The store's scenario gets the new number only after the run has been replayed.
 */
function chosen({ settings }: Run, path: string): number | undefined {
  const value = settings.findLast((setting) => setting.path === path)?.value;
  return typeof value === 'number' ? value : undefined;
}

function ServiceTimeChoice({ text }: { readonly text: CrowdText }) {
  const actions = useActions();
  const [service, now] = useApp(
    useShallow(({ run, scenario }) => {
      const { id, settings } = mainServiceOf(scenario);
      const micros = chosen(run, `services.${id}.serviceMicros`) ?? settings.serviceMicros ?? 0;
      return [id, micros] as const;
    }),
  );
  const works = SERVICE_TIMES.some((time) => time === now)
    ? SERVICE_TIMES
    : [...SERVICE_TIMES, now];
  return (
    <fieldset className="choices">
      <legend>{text.work}</legend>
      {works.map((micros) => (
        <Radio
          key={micros}
          name="crowd-work"
          checked={micros === now}
          onChange={() => actions.setScenarioField(`services.${service}.serviceMicros`, micros)}
        >
          {micros === 0 ? text.noTime : text.workFor({ serviceTimeMs: String(micros / 1000) })}
        </Radio>
      ))}
      <p className="second">{text.workMeans}</p>
    </fieldset>
  );
}

function Overload({ text }: { readonly text: CrowdText }) {
  const words = useMessages();
  const actions = useActions();
  const [operations, queues, hosts] = useApp(
    useShallow(({ summary, scenario }) => [
      summary.operations,
      summary.meters.queueLengths,
      scenario.hosts,
    ]),
  );
  const refused = useMemo(
    () => operations.filter(({ outcome, why }) => outcome === 'failed' && why === 'overload'),
    [operations],
  );
  const longest = queues.reduce((most, n, i) => (n > (queues[most] ?? 0) ? i : most), 0);
  const waits = queues[longest] ?? 0;
  return (
    <section>
      <h3>{text.soFar}</h3>
      <p>{text.overload({ refusedCount: refused.length, requestCount: operations.length })}</p>
      <p className="second">
        {waits === 0
          ? text.noQueue
          : text.waiting({
              place: placeName(words, hosts[longest]?.site ?? ''),
              queueLength: waits,
            })}
      </p>
      {refused.length > 0 && (
        <QuietButton
          onClick={() =>
            actions.openPanel(
              'operations',
              refused.map(({ id }) => id),
            )
          }
        >
          {text.show}
        </QuietButton>
      )}
    </section>
  );
}
