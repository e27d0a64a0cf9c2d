import { useMemo } from 'react';
import type { ReactNode } from 'react';
import { adviceOf } from '../../engine/internal.ts';
import { moment } from '../../i18n/format.ts';
import { placeName } from '../../i18n/names.ts';
import {
  causesOf,
  impactOf,
  incidentReport,
  summaryOf,
  timelineOf,
} from '../../formats/report/operate/incident-report.ts';
import { adviceText, hasImpact, noAdviceText } from '../../formats/report/operate/wording.ts';
import { linkTo } from './state.ts';
import { useApp, useShell } from '../../kit/context.ts';
import { systemMessage, useRunName } from '../../kit/controls.ts';
import { PrintedReport, rendered } from '../../kit/report.tsx';
import { OperationsLink } from '../../views/meters/operations-link.tsx';
import { usePageAddress } from '../../views/share/page-address.ts';
import { JobButton, OpenButton } from './parts.tsx';
import type { ViewProps } from './parts.tsx';

const linked = (ids: readonly number[], text: ReactNode) => (
  <OperationsLink n={ids.length} ids={() => ids} otherwise={text}>
    {text}
  </OperationsLink>
);

function AsOf({ w, at }: Pick<ViewProps, 'w'> & { readonly at: number }) {
  const isPlaying = useApp((state) => state.playing);
  const { asOf, trails } = w.messages.report;
  return (
    <p className="second">
      <b>{asOf({ at: moment(at) })}</b> {isPlaying && trails}
    </p>
  );
}

export function IncidentView(props: ViewProps) {
  const { w, operate, state } = props;
  const { live, targets } = state;
  const shell = useShell();
  const scenario = useApp((now) => now.scenario.name);
  const { name: setupName } = useRunName();
  const { url } = usePageAddress();
  const fragment = useMemo(
    () => live && linkTo({ run: live.run, until: live.incident.at }),
    [live],
  );
  if (!live) return !state.failed && <p>{w.messages.measuring}</p>;
  const { run, incident } = live;
  const { advice: says } = w.messages;
  // Use the cached advice (from rerunning the incident with other settings) only if it was computed for this run, at or
  // before the current time.
  const reruns =
    state.advice?.run === run && state.advice.before.at <= incident.at ? state.advice : null;
  const done = reruns?.incidents.filter((one) => one !== undefined).length ?? 0;
  const advice =
    reruns && done === reruns.others.length
      ? {
          list: adviceOf(reruns.before, reruns.others, reruns.incidents),
          reruns: reruns.incidents.filter(Boolean).length,
          before: reruns.before,
        }
      : null;
  const report = incidentReport(w, {
    language: shell.language,
    system: systemMessage(shell, 'name') ?? placeName(shell.words, scenario),
    setupName,
    seed: run.seed,
    incident,
    targets,
    advice,
    link: fragment && `${url}#${fragment}`,
  });
  const print = (): void => {
    shell.app.actions.play(false);
    window.print();
  };
  return (
    <>
      <AsOf w={w} at={incident.at} />
      {rendered(summaryOf(w, incident))}
      <button type="button" className="button quiet" onClick={print}>
        {w.messages.report.print}
      </button>
      {incident.unansweredOrInconsistent > 0 && rendered(causesOf(w, incident), 'h3', linked)}
      {hasImpact(incident) && rendered(impactOf(w, incident), 'h3', linked)}
      {incident.unansweredOrInconsistent > 0 && (
        <>
          <h3>{says.title}</h3>
          <p className="second">{says.lead}</p>
          <JobButton
            {...props}
            job="advice"
            label={says.find}
            start={operate.advise}
            done={done}
            of={reruns?.others.length ?? 0}
          />
          {advice && (
            <ul className="plain-list operate-results">
              {advice.list.map((one) => {
                const { title, text } = adviceText(w, advice.before, one);
                return (
                  <li key={`${one.kind} ${one.id}`}>
                    <span>
                      <b>{title}</b>: {text}
                    </span>
                    <OpenButton w={w} what={title} run={one.run} at={advice.before.at} />
                  </li>
                );
              })}
            </ul>
          )}
          <output className="second">
            {advice &&
              (advice.list.length > 0
                ? says.asOf({ at: moment(advice.before.at) })
                : noAdviceText(w, advice.reruns))}
          </output>
        </>
      )}
      {rendered(timelineOf(w, incident), 'h3')}
      <PrintedReport report={report} />
    </>
  );
}
