import { useEffect, useRef } from 'react';
import { flushSync } from 'react-dom';
import type { DemoQuestion } from '../model.ts';
import { duration as durationText } from '../../ui/text/format.ts';
import { Select } from '../../ui/kit/inputs.tsx';
import { IconButton } from './icon-button.tsx';
import { QuestionFields } from './question-fields.tsx';
import { stepName } from './step-name.ts';
import { mergeSteps } from './steps.ts';
import { TextBox } from './text-box.tsx';
import type { RecordingProps } from './use-recording.ts';

const DURATIONS = [0, 20, 100, 500, 1200, 2000, 4000, 10_000, 30_000].map((ms) => ms * 1000);
const NEW_QUESTION: DemoQuestion = {
  text: '',
  options: [{ label: '' }, { label: '' }],
  answer: null,
};

interface StepProps extends RecordingProps {
  readonly index: number;
  /**
   * Applies `edit`, and then focuses the element that matches `selector` in the selected step. Use
   * it for edits that remove the clicked button from the DOM.
   */
  readonly editAndFocus: (edit: () => void, selector?: string) => void;
}

export function StepList({ recording }: RecordingProps) {
  const { demo, selected, text } = recording;
  const list = useRef<HTMLOListElement>(null);
  useEffect(() => {
    const element = list.current!;
    const item = element.children[selected] as HTMLElement;
    // Scroll only the list to the selected step. `scrollIntoView` would also scroll the page, which
    // moves the map out of view on a phone.
    const observer = new ResizeObserver(() => {
      const least = item.offsetTop + item.offsetHeight - element.clientHeight;
      element.scrollTop = Math.min(item.offsetTop, Math.max(element.scrollTop, least));
    });
    observer.observe(item);
    observer.observe(element);
    return () => observer.disconnect();
  }, [selected]);
  const editAndFocus: StepProps['editAndFocus'] = (edit, selector = '.record-name') => {
    flushSync(edit);
    list.current?.querySelector<HTMLElement>(`[data-selected=true] ${selector}`)?.focus();
  };
  return (
    <ol ref={list} className="record-steps" aria-label={text.steps}>
      {demo.steps.map((_, index) => (
        <Step key={index} recording={recording} index={index} editAndFocus={editAndFocus} />
      ))}
    </ol>
  );
}

function Step(props: StepProps) {
  const { recording, index, editAndFocus } = props;
  const { demo, selected, text, recorder } = recording;
  const step = demo.steps[index]!;
  const { question, ...unasked } = step;
  const isSelected = index === selected;
  const isTitle = index === 0;
  return (
    <li data-selected={isSelected}>
      <div className="record-row">
        <button
          type="button"
          className="record-name"
          aria-current={isSelected ? 'step' : undefined}
          onClick={() => recorder.select(index)}
        >
          <b className="story-number">{index + 1}</b>{' '}
          <span>{isTitle ? text.opening : stepName(recording, step)}</span>{' '}
          {question && !isSelected && <small>{text.question}</small>}
        </button>
        {isSelected && !isTitle && <OrderTools {...props} />}
      </div>
      {isSelected && question && (
        <QuestionFields
          text={text}
          question={question}
          onChange={(changed, focus) => {
            const write = () => recorder.write(index, { ...step, question: changed });
            if (focus) editAndFocus(write, focus);
            else write();
          }}
          onRemove={() => editAndFocus(() => recorder.write(index, unasked))}
        />
      )}
      <TextBox
        text={text}
        label={isTitle ? text.name : text.caption({ step: index + 1 })}
        placeholder={isTitle ? text.name : text.captionHint}
        value={step.caption}
        // Focusing a caption selects its step, but focusing the title (the first step) does not.
        // New actions are inserted after the selected step, so editing the title midway would
        // otherwise send the next action to the start of the demo.
        onFocus={() => isTitle || recorder.select(index)}
        onChange={(caption) => recorder.write(index, { ...step, caption })}
      />
      {isSelected && !isTitle && !step.goal && <StepOptions {...props} />}
    </li>
  );
}

function OrderTools({ recording: { demo, text, recorder }, index, editAndFocus }: StepProps) {
  return (
    <>
      <IconButton
        icon="down"
        className="record-up"
        label={text.moveUp}
        isDisabled={index === 1}
        onPress={() => editAndFocus(() => recorder.move(-1), '.record-up')}
      />
      <IconButton
        icon="down"
        className="record-down"
        label={text.moveDown}
        isDisabled={index === demo.steps.length - 1}
        onPress={() => editAndFocus(() => recorder.move(1), '.record-down')}
      />
      <IconButton
        icon="delete"
        label={text.remove}
        onPress={() => editAndFocus(() => recorder.remove())}
      />
    </>
  );
}

function StepOptions({ recording: { demo, text, recorder }, index, editAndFocus }: StepProps) {
  const step = demo.steps[index]!;
  const lastAction = step.interventions.at(-1)?.after ?? -1;
  const durations = new Set([
    ...DURATIONS.filter((duration) => duration > lastAction),
    step.duration,
  ]);
  const ask = (): void => recorder.write(index, { ...step, question: NEW_QUESTION });
  return (
    <div className="record-options">
      {!step.question && (
        <button type="button" onClick={() => editAndFocus(ask, 'textarea')}>
          {text.ask}
        </button>
      )}
      {mergeSteps(demo.steps[index - 1]!, step) && (
        <button type="button" onClick={() => editAndFocus(() => recorder.joinWithPrevious())}>
          {text.join({ step: index })}
        </button>
      )}
      {!step.run && (
        <label>
          {text.duration}{' '}
          <Select
            value={step.duration}
            options={[...durations]
              .toSorted((a, b) => a - b)
              .map((option) => [option, durationText(option)])}
            onChange={(duration) => recorder.setDuration(duration)}
          />
        </label>
      )}
    </div>
  );
}
