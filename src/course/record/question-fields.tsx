import { LESSON_LIMITS } from '../../formats/lesson/types.ts';
import type { DemoQuestion } from '../model.ts';
import { IconButton } from './icon-button.tsx';
import { TextBox } from './text-box.tsx';
import type { RecordMessages } from './text/en.ts';

function withoutOption({ text, options, answer }: DemoQuestion, index: number): DemoQuestion {
  const shifted = answer !== null && answer > index ? answer - 1 : answer;
  return { text, options: options.toSpliced(index, 1), answer: answer === index ? null : shifted };
}

export function QuestionFields(props: {
  readonly text: RecordMessages;
  readonly question: DemoQuestion;
  /**
   * Called with the edited question. `focus` is a CSS selector for the field to focus afterwards.
   */
  readonly onChange: (question: DemoQuestion, focus?: string) => void;
  readonly onRemove: () => void;
}) {
  const { text, question, onChange, onRemove } = props;
  const { options, answer } = question;
  const add = (): void =>
    onChange(
      { ...question, options: [...options, { label: '' }] },
      `[name=option-${options.length}]`,
    );
  return (
    <fieldset className="record-question">
      <legend>{text.askedBefore}</legend>
      <TextBox
        text={text}
        label={text.question}
        value={question.text}
        onChange={(value) => onChange({ ...question, text: value })}
      />
      {options.map((option, index) => {
        const numbered = { option: index + 1 };
        const write = (fields: Partial<typeof option>): void =>
          onChange({ ...question, options: options.with(index, { ...option, ...fields }) });
        return (
          <div key={index} className="record-row">
            <TextBox
              text={text}
              name={`option-${index}`}
              label={text.option(numbered)}
              value={option.label}
              onChange={(label) => write({ label })}
            />
            {option.feedback !== undefined && (
              <TextBox
                text={text}
                label={text.feedback(numbered)}
                value={option.feedback}
                onChange={(feedback) => write({ feedback })}
              />
            )}
            <label>
              <input
                type="radio"
                name="answer"
                checked={index === answer}
                onChange={() => onChange({ ...question, answer: index })}
              />
              <span className="sr-only">{text.option(numbered)}:</span> {text.correct}
            </label>
            {options.length > 2 && (
              <IconButton
                icon="delete"
                label={text.removeOption(numbered)}
                onPress={() => onChange(withoutOption(question, index), 'textarea')}
              />
            )}
          </div>
        );
      })}
      <div className="record-options">
        {options.length < LESSON_LIMITS.options && (
          <button type="button" onClick={add}>
            {text.addOption}
          </button>
        )}
        <button type="button" onClick={onRemove}>
          {text.removeQuestion}
        </button>
      </div>
    </fieldset>
  );
}
