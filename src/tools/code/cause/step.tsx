import type { CauseStep } from '../../model.ts';
import { LinkButton } from '../../../ui/kit/buttons.tsx';
import { useWorkbench } from '../use-workbench.ts';
import { lineInEditedSource } from './layout.ts';
import { stepDetails, stepTitle } from './sentences.ts';
import type { FailureTextContext } from './sentences.ts';
import { ANNOUNCED_PROPS } from '../../../ui/kit/announced.ts';

/** Reformats JSON with spaces between its parts, so that long lines can wrap. */
const spaced = (json: string): string =>
  JSON.stringify(JSON.parse(json), null, 1).replaceAll(/\n */g, ' ');

/**
 * Shows what one step of a failing run received, changed and sent, with links to the lines of code
 * that did so.
 */
export function StepDetailsView(props: {
  readonly telling: FailureTextContext;
  readonly step: CauseStep;
  readonly onGoToLine: (line: number) => void;
}) {
  const { telling, step } = props;
  const { cause } = telling.text;
  const { source, testedSource } = useWorkbench();
  const title = stepTitle(telling, step);
  const messages = [
    ...(step.trigger.kind === 'message' ? [step.trigger.message] : []),
    ...step.sent,
  ];
  const linkTo = (tested: number | undefined) => {
    const line = tested && lineInEditedSource(tested, testedSource, source);
    return (
      line && <LinkButton onClick={() => props.onGoToLine(line)}>{cause.line({ line })}</LinkButton>
    );
  };
  return (
    <div className="cause-step">
      <p {...ANNOUNCED_PROPS}>
        <b>{title.text}</b> {linkTo(step.calls[0]?.line ?? title.line)}
      </p>
      {stepDetails(telling, step).map(({ text, line, kind }, index) => (
        <p key={index} data-note={kind}>
          {text} {linkTo(line)}
        </p>
      ))}
      {messages.length > 0 && (
        <details>
          <summary>{cause.wholeMessages}</summary>
          {[...new Set(messages.map(({ json }) => json))].map((json) => (
            <pre key={json}>{spaced(json)}</pre>
          ))}
        </details>
      )}
    </div>
  );
}
