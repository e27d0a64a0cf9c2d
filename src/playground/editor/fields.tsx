import { useEffect, useState } from 'react';
import type { ComponentProps, ReactNode } from 'react';
import { withValue } from './draft/edits.ts';
import { nameFieldPath, isSameEntity } from './state/names.ts';
import type { DraftEntity } from './state/names.ts';
import { placeName } from '../../ui/text/names.ts';
import { useMessages, useShell } from '../../ui/kit/context.ts';
import { useEditor, useEditorState } from './context.ts';
import { scenarioWarningText, draftProblemText } from '../../ui/wording/problem-text.ts';
import { formatInUnit, type DisplayUnit } from '../../ui/wording/units.ts';
import { Checkbox, Select, type SelectOption } from '../../ui/kit/inputs.tsx';
import { fromDisplayUnit } from '../../ui/wording/units.ts';
import { NumberField } from '../../ui/kit/number-field.tsx';

/** Returns the DOM id of the input that edits the draft's value at `path`. */
export const fieldId = (path: string): string => `edit-${path}`;

/**
 * Splits a dotted path into its steps. A numeric step is a list index, because names are never
 * numeric.
 */
const stepsOf = (path: string): (string | number)[] =>
  path.split('.').map((step) => (/^\d+$/.test(step) ? Number(step) : step));

/** Returns the draft's value at a dotted path such as `hosts.0.site`. */
export function useDraftValue(path: string): unknown {
  const { draft } = useEditor();
  return stepsOf(path).reduce<unknown>(
    (at, step) => (at as Record<string | number, unknown> | undefined)?.[step],
    draft,
  );
}

/**
 * Returns a function that sets the draft's value at a path. A value of `undefined` removes the
 * field. Consecutive edits with `typing` set are undone together.
 */
export function useSetDraftValue(): (path: string, value: unknown, typing?: boolean) => void {
  const { editor } = useEditor();
  return (path, value, typing = false) =>
    editor.edit(typing ? path : null, (draft) => withValue(draft, stepsOf(path), value));
}

function useProblem(path: string, within: boolean) {
  const { draft, textContext, problems, warnings } = useEditor();
  const isHere = (issue: { readonly path: string }): boolean =>
    issue.path === path || (within && issue.path.startsWith(`${path}.`));
  const problem = problems.find(isHere);
  const warning = warnings.find(isHere);
  if (problem) return { text: draftProblemText(textContext, draft, problem), isWrong: true };
  return { text: warning ? scenarioWarningText(textContext, warning) : null, isWrong: false };
}

function useFieldValidation(path: string, within = false) {
  const { text, isWrong } = useProblem(path, within);
  const id = `${fieldId(path)}-wrong`;
  return {
    aria:
      text === null
        ? {}
        : ({ ...(isWrong && { 'aria-invalid': true }), 'aria-describedby': id } as const),
    // The ARIA attributes for a `<fieldset>`, which does not support `aria-invalid`.
    described: text === null ? {} : { 'aria-describedby': id },
    note: text !== null && (
      <span className="edit-wrong" data-odd={isWrong ? undefined : ''} id={id}>
        {text}
      </span>
    ),
  };
}

function FieldFrame(props: {
  readonly path: string;
  readonly wide?: boolean;
  readonly label: string;
  readonly note: ReactNode;
  readonly children: ReactNode;
}) {
  return (
    <div className="field edit-field" data-wide={props.wide ? '' : undefined}>
      <label htmlFor={fieldId(props.path)}>{props.label}</label>
      {props.children}
      {props.note}
    </div>
  );
}

interface FieldProps {
  readonly path: string;
  readonly label: string;
  readonly optional?: boolean;
}

/**
 * Renders an input with its label and validation message. All edits until the input loses the focus
 * are undone together.
 */
export function InputField({ path, label, ...input }: FieldProps & ComponentProps<'input'>) {
  const { editor } = useEditor();
  const { aria, note } = useFieldValidation(path);
  return (
    <FieldFrame path={path} label={label} note={note}>
      <input
        id={fieldId(path)}
        type="text"
        spellCheck={false}
        autoComplete="off"
        onBlur={editor.endUndoStep}
        {...input}
        {...aria}
      />
    </FieldFrame>
  );
}

export function EditorNumberField({
  path,
  label,
  unit,
  optional,
  fallback,
}: FieldProps & {
  readonly unit: DisplayUnit;
  /** The value that applies while the field is empty. */
  readonly fallback?: number;
}) {
  const { editor } = useEditor();
  const set = useSetDraftValue();
  const value = useDraftValue(path);
  const { aria, note } = useFieldValidation(path);
  return (
    <FieldFrame path={path} label={label} note={note}>
      <NumberField
        id={fieldId(path)}
        required={!optional}
        placeholder={fallback === undefined ? undefined : formatInUnit(unit, fallback)}
        unit={unit}
        hasOwnError
        value={Number.isFinite(value) ? Number(formatInUnit(unit, Number(value))) : null}
        onChange={(number) => set(path, fromDisplayUnit(unit, number), true)}
        // Store NaN for an empty or invalid input, so that the draft's validation reports it with
        // the other problems.
        onEmpty={() => set(path, optional ? undefined : Number.NaN, true)}
        onInvalid={() => set(path, Number.NaN, true)}
        onBlur={editor.endUndoStep}
        {...aria}
      />
    </FieldFrame>
  );
}

export function EditorTextField({ path, label, optional }: FieldProps) {
  const set = useSetDraftValue();
  const value = useDraftValue(path);
  return (
    <InputField
      path={path}
      label={label}
      value={typeof value === 'string' ? value : ''}
      onChange={({ target }) =>
        set(path, optional && target.value === '' ? undefined : target.value, true)
      }
    />
  );
}

/**
 * An input for an item's id, which other items may refer to. Pressing Enter or leaving the input
 * renames the item and updates all references.
 */
export function NameField({
  entity,
  label,
}: {
  readonly entity: DraftEntity;
  readonly label?: string;
}) {
  const { editor, draft, text } = useEditor();
  const { places, people, fibres, cuts } = useMessages();
  const shownAs = {
    site: places,
    host: places,
    client: people,
    fibre: fibres,
    cut: cuts,
    service: {},
    wallet: {},
  }[entity.kind];
  const path = nameFieldPath(draft, entity);
  const stray = useEditorState(({ invalidNames }) =>
    invalidNames.find((name) => isSameEntity(name.entity, entity)),
  );
  const [typed, setTyped] = useState<string | null>(null);
  const commit = () => {
    if (typed !== null) editor.rename(entity, typed, shownAs);
    setTyped(null);
  };
  // The typed name is normally committed on blur. Also commit it when the page changes, because the
  // browser's Back button removes the input without firing a blur event.
  const { store } = useShell().app;
  useEffect(() => store.subscribe(({ page }, before) => page !== before.page && commit()));
  return (
    <InputField
      path={path}
      label={label ?? text.name}
      value={typed ?? stray?.text ?? entity.id}
      onChange={({ target }) => setTyped(target.value)}
      onBlur={commit}
      onKeyDown={(event) => {
        if (event.key === 'Enter' || event.key === 'Escape') commit();
        // While the user is typing, bypass the editor's shortcuts, so that Ctrl+Z undoes only the typing.
        else if (typed !== null) event.stopPropagation();
      }}
    />
  );
}

/** Returns select options whose labels are the same as their values. */
export const optionsFromNames = (names: readonly string[]): SelectOption[] =>
  names.map((name) => [name, name]);

/**
 * Returns a function that turns sites, hosts, fibres or clients into select options with display
 * names.
 */
export function useEntityOptions(nameOf = placeName) {
  const words = useMessages();
  return (items: readonly (string | { readonly id: string })[]): SelectOption[] =>
    items
      .map((item) => (typeof item === 'string' ? item : item.id))
      .map((id) => [id, nameOf(words, id)]);
}

/**
 * Renders a select for the field at `path`. A value that is not among the options is still shown,
 * so that the user can see the error.
 */
export function ChoiceField(props: {
  readonly path: string;
  readonly label: string;
  readonly options: readonly SelectOption[];
  /** Parses an option's value. It is not called for '', which removes the field. */
  readonly parse?: (value: string) => unknown;
  readonly onChoose?: (value: string) => void;
  readonly value?: string;
  readonly wide?: boolean;
}) {
  const set = useSetDraftValue();
  const here = useDraftValue(props.path);
  const { aria, note } = useFieldValidation(props.path);
  const value =
    props.value ?? (typeof here === 'string' || typeof here === 'number' ? String(here) : '');
  const known = props.options.some(([optionValue]) => optionValue === value);
  const options: readonly SelectOption[] = known
    ? props.options
    : [[value, value], ...props.options];
  const choose = (chosen: string) => {
    if (props.onChoose) props.onChoose(chosen);
    else set(props.path, chosen === '' ? undefined : (props.parse?.(chosen) ?? chosen));
  };
  return (
    <FieldFrame path={props.path} label={props.label} note={note} wide={props.wide === true}>
      <Select
        id={fieldId(props.path)}
        value={value}
        options={options}
        onChange={choose}
        {...aria}
      />
    </FieldFrame>
  );
}

export function CheckboxField({ path, label }: { readonly path: string; readonly label: string }) {
  const set = useSetDraftValue();
  const value = useDraftValue(path);
  return (
    <Checkbox
      className="edit-choice"
      id={fieldId(path)}
      checked={value === true}
      onChange={(checked) => set(path, checked)}
    >
      {label}
    </Checkbox>
  );
}

export function MultiChoiceField(props: {
  readonly path: string;
  readonly label: string;
  readonly options: readonly SelectOption[];
  readonly chosen: readonly string[];
  readonly onChoose: (chosen: readonly string[]) => void;
}) {
  const { described, note } = useFieldValidation(props.path, true);
  return (
    <fieldset className="edit-picks" id={fieldId(props.path)} tabIndex={-1} {...described}>
      <legend>{props.label}</legend>
      <div className="edit-picks-row">
        {props.options.map(([value, label]) => (
          <Checkbox
            key={value}
            className="edit-choice"
            checked={props.chosen.includes(value)}
            onChange={() => props.onChoose(toggleSelection(props, value))}
          >
            {label}
          </Checkbox>
        ))}
      </div>
      {note}
    </fieldset>
  );
}

/** Toggles `value` in the selection, keeping the selection in the order of `options`. */
function toggleSelection(
  {
    options,
    chosen,
  }: { readonly options: readonly SelectOption[]; readonly chosen: readonly string[] },
  value: string,
): readonly string[] {
  if (chosen.includes(value)) return chosen.filter((selected) => selected !== value);
  const rank = (wanted: string): number => options.findIndex(([option]) => option === wanted);
  const next = chosen.findIndex((selected) => rank(selected) > rank(value));
  return chosen.toSpliced(next < 0 ? chosen.length : next, 0, value);
}
