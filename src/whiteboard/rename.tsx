/**
 * The input fields in which the user edits a whiteboard's labels: its title, the names of its
 * clients, replicas and keys, and the words shown for its values.
 */
import { useEffect, useEffectEvent, useRef, useState } from 'react';
import type { KeyboardEvent } from 'react';
import type { DiagramLabel } from '../ui/pictures/diagram/labels.ts';
import type { DiagramLayout } from '../ui/pictures/diagram/layout.ts';
import { plotGeometry } from '../ui/pictures/diagram/plot.tsx';
import { Dropdown } from '../ui/kit/popup/dropdown.tsx';
import { actionsCompletingChoice, mainRequests } from './choice.ts';
import { beginChoice, useBoard } from './context.ts';
import type { BoardContext } from './context.ts';
import { assignmentText, keyName, valueText } from './labels.ts';
import { LABEL_LENGTHS, NON_MONEY_BOARD_KEYS, singleLine } from './model.ts';
import type { BoardLabels } from './model.ts';
import type { BoardMessages } from './text/en.ts';

interface FieldProps {
  readonly label: string;
  readonly value: string;
  readonly maxLength: number;
  readonly placeholder?: string;
  /**
   * Texts that the field rejects, because they are already used for something else on the board.
   */
  readonly taken?: readonly string[];
  /** True if the field takes the focus when it appears, with its text selected. */
  readonly takesFocus?: boolean;
  readonly onSave: (text: string) => void;
}

/**
 * Returns an error message if the typed text is too long or already in use, or null if it is valid.
 * We show an error instead of setting `maxLength` on the input, which would silently truncate the
 * text.
 */
function validationError(
  { rename }: BoardMessages,
  typed: string,
  limit: number,
  taken: readonly string[],
): string | null {
  if (typed.length > limit) return rename.tooLong({ limit });
  return taken.includes(singleLine(typed)) ? rename.taken : null;
}

/**
 * A text input for one label. It saves on Enter, on blur, and when its menu closes. Escape discards
 * the edit.
 */
function LabelField({
  label,
  value,
  maxLength,
  placeholder,
  taken = [],
  takesFocus,
  onSave,
}: FieldProps) {
  const { text } = useBoard();
  // Saving a label is asynchronous, so keep showing the typed text until the board's `value`
  // changes.
  const [draft, setDraft] = useState({ text: value, base: value });
  const shown = draft.base === value ? draft.text : value;
  if (draft.base !== value) setDraft({ text: value, base: value });
  const isUnsaved = useRef(false);
  const refusal =
    shown.trim() === value ? null : validationError(text, shown.trim(), maxLength, taken);
  const input = useRef<HTMLInputElement>(null);
  useEffect(() => {
    if (!takesFocus) return;
    input.current?.focus({ preventScroll: true });
    input.current?.select();
  }, [takesFocus]);
  const save = (): void => {
    if (!isUnsaved.current || refusal) return;
    isUnsaved.current = false;
    if (shown.trim() !== value) onSave(shown.trim());
  };
  const saveOnClose = useEffectEvent(save);
  useEffect(() => () => saveOnClose(), []);
  useEffect(() => {
    // Listen in the capture phase, because an open menu would otherwise handle Escape before this
    // field receives it.
    const cancel = ({ key }: globalThis.KeyboardEvent): void => {
      if (key !== 'Escape' || !isUnsaved.current) return;
      isUnsaved.current = false;
      setDraft(({ base }) => ({ text: base, base }));
    };
    addEventListener('keydown', cancel, true);
    return () => removeEventListener('keydown', cancel, true);
  }, []);
  const onKeyDown = ({ key, nativeEvent }: KeyboardEvent): void => {
    if (key === 'Enter' && !nativeEvent.isComposing) save();
  };
  return (
    <label className="board-label-field">
      <span>{label}</span>
      <input
        ref={input}
        type="text"
        aria-label={label}
        value={shown}
        placeholder={placeholder}
        autoComplete="off"
        autoCapitalize="off"
        enterKeyHint="done"
        aria-invalid={refusal !== null}
        onChange={({ target }) => {
          isUnsaved.current = true;
          setDraft({ text: target.value, base: value });
        }}
        onBlur={save}
        onKeyDown={onKeyDown}
      />
      {refusal && <small role="alert">{refusal}</small>}
    </label>
  );
}

export function TitleField() {
  const { board, view, text } = useBoard();
  return (
    <LabelField
      label={text.rename.title}
      value={view.labels.title ?? ''}
      maxLength={LABEL_LENGTHS.title}
      placeholder={text.rename.addTitle}
      onSave={(title) => board.relabel((labels) => ({ ...labels, title }))}
    />
  );
}

/**
 * The board's editable title. An empty title is hidden on a slide and on a small screen, where the
 * board's menu offers the field instead.
 */
export function BoardTitle() {
  const { view, isCompact, isSlide } = useBoard();
  const { title } = view.labels;
  if (!title && (isCompact || isSlide)) return null;
  return (
    <div className="board-title" data-empty={!title || undefined}>
      {isSlide ? <h3>{title}</h3> : <TitleField />}
    </div>
  );
}

const withName = (labels: BoardLabels, id: string, name: string): BoardLabels => ({
  ...labels,
  names: { ...labels.names, [id]: name },
});

const withWord = (labels: BoardLabels, key: string, data: number, word: string): BoardLabels => ({
  ...labels,
  values: { ...labels.values, [key]: { ...labels.values?.[key], [data]: word } },
});

export function LaneNameField({ lane }: { readonly lane: string }) {
  const { board, view, text, nameOf } = useBoard();
  return (
    <LabelField
      label={text.rename.name}
      value={nameOf(lane)}
      maxLength={LABEL_LENGTHS.name}
      taken={view.diagram.lanes.map(({ id }) => nameOf(id))}
      onSave={(name) => board.relabel((labels) => withName(labels, lane, name))}
    />
  );
}

/** Returns the texts that are shown for the key's initial value and for each value written to it. */
function wordsInUse(context: BoardContext, key: string): string[] {
  const written = context.view.requests.flatMap(({ request }) =>
    request.key === key && request.kind === 'change' && request.change.kind === 'set'
      ? request.change.amount
      : [],
  );
  return [0, ...written].map((data) => valueText(context, key, data));
}

/**
 * A form in which the user types a word as the value of the client's next write. Submitting it sets
 * that label and starts the write.
 */
export function WriteValueForm({ client }: { readonly client: string }) {
  const context = useBoard();
  const { board, view, text } = context;
  const [word, setWord] = useState('');
  const request = mainRequests(view).find(({ kind }) => kind === 'change');
  if (request?.kind !== 'change' || request.change.kind !== 'set') return null;
  const choice = { kind: 'request', client, request } as const;
  if (actionsCompletingChoice(view, choice).length === 0) return null;
  const { key } = request;
  const { amount } = request.change;
  const refusal = validationError(text, word.trim(), LABEL_LENGTHS.value, wordsInUse(context, key));
  const write = (): void => {
    board.relabel((labels) => withWord(labels, key, amount, word));
    beginChoice(context, choice);
  };
  // Use a form, so that Enter in the field clicks the submit button, which also closes the menu.
  return (
    <form className="board-label-field" onSubmit={(event) => event.preventDefault()}>
      <label>
        <span>{keyName(context, key)} =</span>
        <input
          type="text"
          aria-label={text.rename.word}
          value={word}
          placeholder={text.rename.word}
          autoComplete="off"
          autoCapitalize="off"
          aria-invalid={refusal !== null}
          onChange={({ target }) => setWord(target.value)}
        />
      </label>
      <button
        type="submit"
        className="button quiet"
        disabled={refusal !== null || !word.trim()}
        onClick={write}
      >
        {text.change}
      </button>
      {refusal && <small role="alert">{refusal}</small>}
    </form>
  );
}

function ValueFields({ boardKey, data }: { readonly boardKey: string; readonly data: number }) {
  const context = useBoard();
  const { board, text } = context;
  return (
    <>
      <LabelField
        label={text.rename.value}
        value={valueText(context, boardKey, data)}
        maxLength={LABEL_LENGTHS.value}
        taken={wordsInUse(context, boardKey)}
        takesFocus
        onSave={(word) => board.relabel((labels) => withWord(labels, boardKey, data, word))}
      />
      <LabelField
        label={text.rename.key}
        value={keyName(context, boardKey)}
        maxLength={LABEL_LENGTHS.name}
        taken={NON_MONEY_BOARD_KEYS.map((key) => keyName(context, key))}
        onSave={(name) => board.relabel((labels) => withName(labels, boardKey, name))}
      />
    </>
  );
}

/**
 * Returns the stored value that a label in the diagram shows, so that the user can rename the value
 * by clicking the label. Only two kinds of label qualify: that of a write, and that of the initial
 * value on the first replica's lane. Returns null for any other.
 */
function valueOn({ view }: BoardContext, { of, at, lane, request }: DiagramLabel) {
  const op = request?.record.op;
  if (of === 'start' && op?.f === 'write' && op.data !== null)
    return { key: op.key, data: op.data };
  const first = view.diagram.marks.find((mark) => mark.is === 'value');
  const isFirst = of === 'mark' && first?.lane === lane && first.at === at;
  return isFirst ? { key: first.key, data: 0 } : null;
}

/**
 * Places a button over each label of the diagram that introduces a value. The button opens the
 * fields for renaming that value and its key.
 */
export function ValueEditors({ layout }: { readonly layout: DiagramLayout }) {
  const context = useBoard();
  const geometry = plotGeometry(layout, context.view.diagram);
  return layout.labels.map((label) => {
    const value = valueOn(context, label);
    if (!value || !NON_MONEY_BOARD_KEYS.includes(value.key)) return null;
    const { lane, at, start, length, breadth } = label;
    const [width, height] = layout.direction === 'down' ? [breadth, length] : [length, breadth];
    const centre = geometry.fixedAt([start + length / 2, layout.acrossOf(lane)]);
    const name = context.text.rename.edit({
      value: assignmentText(context, value.key, value.data),
    });
    return (
      <div key={`${lane} ${at}`} className="board-value" style={centre}>
        <Dropdown
          className=""
          label={
            <span style={{ width: `${width}em`, height: `${height}em` }}>
              <span className="sr-only">{name}</span>
            </span>
          }
        >
          <ValueFields boardKey={value.key} data={value.data} />
        </Dropdown>
      </div>
    );
  });
}
