import type { Scenario } from '../../../engine/index.ts';
import { loadFaultMessages } from '../../../i18n/faults/load.ts';
import { moment } from '../../../i18n/format.ts';
import { placeName } from '../../../i18n/names.ts';
import { LinkButton, ToolButton } from '../../../kit/buttons.tsx';
import { useMessages } from '../../../kit/context.ts';
import { ToolIcon } from '../../../kit/icons/icons.tsx';
import { useLazy } from '../../../kit/lazy.ts';
import { faultEvents, requestEvents, violationText } from '../counterexample-text.ts';
import { EventList } from '../event-list.tsx';
import type { TextProps } from '../text/load.ts';
import { useWorkbench } from '../use-workbench.ts';
import { failingRunOf } from '../workbench.ts';
import { Diagram } from './diagram.tsx';
import './cause.css';

/** A verdict may cite several steps, such as two elections. The last one completes the violation. */
function focusFailingStep(): void {
  const step = [...document.querySelectorAll<HTMLElement>('.cause [data-failing] > button')].at(-1);
  step?.focus({ preventScroll: true });
  step?.scrollIntoView({ block: 'center' });
}

/** Takes the map's place, like the help, so that it can be read beside the code. */
export function CausePanel({
  text,
  onGoToLine,
}: TextProps & { readonly onGoToLine: (line: number) => void }) {
  const words = useMessages();
  const faultText = useLazy(loadFaultMessages);
  const { workbench, test } = useWorkbench();
  const failing = failingRunOf(test);
  if (!failing) return null;
  const { run, cause, requests, at } = failing;
  const failure = test?.kind === 'failed' ? test.counterexample : undefined;
  const names = (run.scenario as Scenario).hosts.map(({ id }) => placeName(words, id));
  const events = [
    ...faultEvents(text, words, failing, faultText),
    ...requestEvents(text, words, run, requests),
  ];
  const close = (): void => {
    document.getElementById('code-cause')?.focus();
    workbench.showCause(false);
  };
  const { legend } = text.cause;
  return (
    <section className="code-help cause" aria-labelledby="cause-title">
      <header>
        <h2 id="cause-title" tabIndex={-1}>
          {text.cause.title}
        </h2>
        <ToolButton aria-label={words.buttons.close} onClick={close}>
          <ToolIcon kind="close" />
        </ToolButton>
      </header>
      <div className="cause-summary">
        {failure?.raft && violationText(text, failure.raft, (replica) => names[replica]!)}
        {failure?.kind === 'no-leader' && text.cause.noLeader({ time: moment(at) })}
        {failure?.operation && (
          <>
            {text.challenges.failures[failure.kind]}
            <EventList
              events={requestEvents(text, words, run, [...failure.others, failure.operation])}
              wrong={failure.operation}
            />
          </>
        )}
      </div>
      <p className="cause-legend">
        {text.cause.extent({ count: cause.steps.length, total: cause.stepCount })}{' '}
        {cause.failing.length > 0 && (
          <LinkButton onClick={focusFailingStep}>{text.cause.toFailing}</LinkButton>
        )}
        <span aria-hidden="true">
          <span data-note="lost">× {legend.lost}</span>
          <span data-note="delayed">╌╌ {legend.late}</span>
          {cause.steps.some(({ declared }) => declared?.role === 'leader') && (
            <span data-note="leader">{legend.leader}</span>
          )}
          {cause.steps.some(({ declared }) => declared?.log.length) && (
            <>
              <span className="cause-log">
                <i data-colour="2">2</i> {legend.entry}
              </span>
              <span className="cause-log">
                <i data-colour="2" data-committed>
                  2
                </i>{' '}
                {legend.committed}
              </span>
            </>
          )}
        </span>
      </p>
      <Diagram
        text={text}
        failing={failing}
        names={names}
        faultIndex={failure?.raft?.index ?? 0}
        onGoToLine={onGoToLine}
      />
      {events.length > 0 && (
        <details>
          <summary>{text.cause.allEvents}</summary>
          <EventList events={events} wrong={failure?.operation} />
        </details>
      )}
    </section>
  );
}
