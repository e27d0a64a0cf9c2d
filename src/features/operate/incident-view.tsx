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
import { systemMessage, useRunName } from '../../views/choices/controls.ts';
import { PrintedReport, rendered } from '../../kit/report.tsx';
import { OperationsLink } from '../../views/meters/operations-link.tsx';
import { usePageAddress } from '../../views/share/page-address.ts';
import { JobButton, OpenButton } from './parts.tsx';
import type { ViewProps } from './parts.tsx';

const linked = (ids: readonly number[], text: ReactNode) => (
  <OperationsLink count={ids.length} ids={() => ids} fallback={text}>
    {text}
  </OperationsLink>
);

function AsOf({ wording, at }: Pick<ViewProps, 'wording'> & { readonly at: number }) {
  const isPlaying = useApp((state) => state.playing);
  const { asOf, trails } = wording.messages.report;
  return (
    <p className="second">
      <b>{asOf({ simulatedUntil: moment(at) })}</b> {isPlaying && trails}
    </p>
  );
}

export function IncidentView(props: ViewProps) {
  const { wording, operate, state } = props;
  const { liveIncident, targets } = state;
  const shell = useShell();
  const scenario = useApp((now) => now.scenario.name);
  const { name: setupName } = useRunName();
  const { url } = usePageAddress();
  const fragment = useMemo(
    () => liveIncident && linkTo({ run: liveIncident.run, until: liveIncident.incident.at }),
    [liveIncident],
  );
  if (!liveIncident) return !state.failed && <p>{wording.messages.measuring}</p>;
  const { run, incident } = liveIncident;
  const { advice: strings } = wording.messages;
  // Use the cached advice (from rerunning the incident with other settings) only if it was computed for this run, at or
  // before the current time.
  const reruns =
    state.advice?.run === run && state.advice.before.at <= incident.at ? state.advice : null;
  const done = reruns?.incidents.filter((one) => one !== undefined).length ?? 0;
  const advice =
    reruns && done === reruns.otherReruns.length
      ? {
          list: adviceOf(reruns.before, reruns.otherReruns, reruns.incidents),
          rerunCount: reruns.incidents.filter(Boolean).length,
          before: reruns.before,
        }
      : null;
  const report = incidentReport(wording, {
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
      <AsOf wording={wording} at={incident.at} />
      {rendered(summaryOf(wording, incident))}
      <button type="button" className="button quiet" onClick={print}>
        {wording.messages.report.print}
      </button>
      {incident.unansweredOrInconsistent > 0 && rendered(causesOf(wording, incident), 'h3', linked)}
      {hasImpact(incident) && rendered(impactOf(wording, incident), 'h3', linked)}
      {incident.unansweredOrInconsistent > 0 && (
        <>
          <h3>{strings.title}</h3>
          <p className="second">{strings.lead}</p>
          <JobButton
            {...props}
            job="advice"
            label={strings.find}
            onStart={operate.advise}
            doneCount={done}
            totalCount={reruns?.otherReruns.length ?? 0}
          />
          {advice && <AdviceList wording={wording} advice={advice} />}
          <output className="second">
            {advice &&
              (advice.list.length > 0
                ? strings.asOf({ simulatedUntil: moment(advice.before.at) })
                : noAdviceText(wording, advice.rerunCount))}
          </output>
        </>
      )}
      {rendered(timelineOf(wording, incident), 'h3')}
      <PrintedReport report={report} />
    </>
  );
}

type Advice = NonNullable<Parameters<typeof incidentReport>[1]['advice']>;

function AdviceList({ wording, advice }: Pick<ViewProps, 'wording'> & { readonly advice: Advice }) {
  return (
    <ul className="plain-list operate-results">
      {advice.list.map((one) => {
        const { title, text } = adviceText(wording, advice.before, one);
        return (
          <li key={`${one.kind} ${one.id}`}>
            <span>
              <b>{title}</b>: {text}
            </span>
            <OpenButton wording={wording} description={title} run={one.run} at={advice.before.at} />
          </li>
        );
      })}
    </ul>
  );
}
