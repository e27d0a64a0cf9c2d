import { useEffect, useRef } from 'react';
import { CHALLENGES } from '../../engine/internal.ts';
import type { Counterexample } from '../../engine/internal.ts';
import { fineMoment } from '../../i18n/format.ts';
import { LinkButton } from '../../kit/buttons.tsx';
import { useMessages } from '../../kit/context.ts';
import { GradeMark } from '../../views/meters/grade-mark.tsx';
import { answerText, eventsOf } from './counterexample-text.ts';
import { showMap } from './show-map.ts';
import type { TextProps } from './text/load.ts';
import { useWorkbench } from './use-workbench.ts';

export function TestResult({ text }: TextProps) {
  const { workbench, test, testedSource, source, challenge } = useWorkbench();
  const place = useRef<HTMLDivElement>(null);
  const kind = test?.kind;
  const shownKind = useRef(kind);
  useEffect(() => {
    if (kind && kind !== shownKind.current) place.current?.scrollIntoView({ block: 'nearest' });
    shownKind.current = kind;
  }, [kind]);
  if (!challenge) return null;
  const index = CHALLENGES.findIndex(({ id }) => id === challenge);
  const [total, next] = [CHALLENGES[index]!.runs, CHALLENGES[index + 1]];
  const isCurrent = testedSource === source;
  return (
    <div ref={place} className="code-test" aria-live="polite">
      {(test?.kind === 'searching' || test?.kind === 'shrinking') && (
        <label className="code-result" aria-live="off">
          <progress value={test.runCount} max={total} />{' '}
          {test.kind === 'searching'
            ? text.test.searching({ done: test.runCount, total })
            : text.test.shrinking}
        </label>
      )}
      {kind === 'crashed' && (
        <p className="code-result" data-grade="bad">
          {text.test.crashed}
        </p>
      )}
      {test?.kind === 'passed' && isCurrent && (
        <div className="code-result" data-grade="good">
          <h3>
            <GradeMark grade="good" /> {text.challenges.passed(test)}
          </h3>
          <p>
            {text.lessons[challenge]}{' '}
            {(challenge === 'always-answer' || challenge === 'converge') && text.live.staleAllowed}
          </p>
          {next && (
            <LinkButton onClick={() => workbench.openChallenge(next.id)}>
              {text.test.next}
            </LinkButton>
          )}
          <LinkButton onClick={() => workbench.share()}>{text.test.share}</LinkButton>
        </div>
      )}
      {test?.kind === 'failed' && (
        <div className="code-result" data-grade={isCurrent ? 'bad' : 'none'}>
          <h3>
            <GradeMark grade="bad" /> {text.challenges.failures[test.counterexample.kind]}{' '}
            <small>
              {isCurrent
                ? !test.counterexample.twin &&
                  text.test.failedIn({ runNumber: test.runCount, total })
                : text.test.outdated}
            </small>
          </h3>
          <Failure text={text} counterexample={test.counterexample} />
        </div>
      )}
    </div>
  );
}

function Failure({
  text,
  counterexample,
}: TextProps & { readonly counterexample: Counterexample }) {
  const words = useMessages();
  const { workbench } = useWorkbench();
  const { kind, run, twin } = counterexample;
  const play = (which: typeof run): void => {
    workbench.playFailure(counterexample, which);
    showMap();
  };
  // The failure may lie in the execution without the payment, and then the other one has it.
  const other =
    twin && twin.run.interventions.length > run.interventions.length
      ? 'withPayment'
      : 'withoutPayment';
  return (
    <>
      <ol>
        {eventsOf(text, words, counterexample).map(({ at, sentence, isWrong }, index) => (
          <li key={index}>
            <time>{fineMoment(at)}</time>{' '}
            {isWrong ? <strong>{sentence}</strong> : <span>{sentence}</span>}
          </li>
        ))}
      </ol>
      {twin && (
        <p>
          <b>
            {kind === 'unanswered' ? text.proof.gaveUpAvailability : text.proof.gaveUpConsistency}
          </b>{' '}
          {text.proof[other]({ answer: answerText(text, twin.read) })} {text.lessons['beat-cap']}
        </p>
      )}
      <LinkButton onClick={() => play(run)}>{text.test.replay}</LinkButton>
      {twin && <LinkButton onClick={() => play(twin.run)}>{text.proof.playOther}</LinkButton>}
    </>
  );
}
