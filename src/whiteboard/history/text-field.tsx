/**
 * The text area in which the user types a history, with its parse error and a summary of the
 * notation.
 */
import { useStore } from 'zustand';
import { explainTextbookProblem } from '../../tools/model.ts';
import type { TextbookProblem } from '../../tools/model.ts';
import { ANNOUNCED_PROPS } from '../../ui/kit/announced.ts';
import type { HistoryEditor } from './state.ts';
import type { HistoryMessages } from './text/en.ts';

const NOTATION = [
  ['spellings', 'W(x)1  w(x,1)  Wx1  write x=1'],
  ['nil', 'R(x)NIL'],
  ['longer', 'W(x)1------'],
  ['open', 'W(x)1...'],
  ['initial', 'initially x = 0'],
  ['comment', '# Exercise 4'],
] as const;

const ROWS = { least: 3, most: 10 } as const;

function Problem(props: { readonly text: HistoryMessages; readonly problem: TextbookProblem }) {
  const { place, problems, example } = props.text.textbook;
  const problem = explainTextbookProblem(props.problem);
  return (
    <>
      <b>{place(problem)}:</b> {problems[problem.kind](problem)} {example}{' '}
      <code>{problem.example}</code>
    </>
  );
}

export function HistoryTextField(props: {
  readonly typed: HistoryEditor;
  readonly text: HistoryMessages;
}) {
  const { typed, text } = props;
  const { text: value, problem, isLinkDamaged } = useStore(typed.store);
  return (
    <div className="history-text" data-slide="omit">
      <textarea
        aria-label={text.field}
        aria-invalid={problem !== null}
        aria-describedby="history-problem"
        placeholder={'P1: W(x)a\nP2:        R(x)a'}
        value={value}
        rows={Math.min(Math.max(value.split('\n').length, ROWS.least), ROWS.most)}
        wrap="off"
        spellCheck={false}
        autoCapitalize="off"
        autoCorrect="off"
        autoComplete="off"
        onChange={({ target }) => typed.type(target.value)}
      />
      <p id="history-problem" {...ANNOUNCED_PROPS}>
        {isLinkDamaged && text.damagedLink}
        {problem && <Problem text={text} problem={problem} />}
      </p>
      <details>
        <summary>{text.notation.title}</summary>
        <dl>
          {NOTATION.map(([topic, example]) => (
            <div key={topic}>
              <dt>
                <code>{example}</code>
              </dt>
              <dd>{text.notation[topic]}</dd>
            </div>
          ))}
        </dl>
      </details>
    </div>
  );
}
