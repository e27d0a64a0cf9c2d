import {
  acceptCompletion,
  autocompletion,
  closeBrackets,
  closeBracketsKeymap,
} from '@codemirror/autocomplete';
import { defaultKeymap, history, historyKeymap, indentWithTab } from '@codemirror/commands';
import { localCompletionSource, typescriptLanguage } from '@codemirror/lang-javascript';
import { bracketMatching, indentOnInput } from '@codemirror/language';
import { lintGutter, setDiagnostics } from '@codemirror/lint';
import { Compartment, EditorState } from '@codemirror/state';
import {
  EditorView,
  highlightActiveLine,
  highlightSpecialChars,
  keymap,
  lineNumbers,
} from '@codemirror/view';
import { useEffect, useEffectEvent, useImperativeHandle, useRef } from 'react';
import type { Ref } from 'react';
import type { TextProps } from '../text/load.ts';
import { protocolApiCompletions } from './completion.ts';
import { EDITOR_INPUT_HANDLERS } from './input.ts';
import { EDITOR_THEME } from './theme.ts';

export interface EditorHandle {
  readonly goToLine: (line: number) => void;
}

/**
 * An error or a warning about the code. It is marked in the editor only if it has a line number.
 */
export interface CodeDiagnostic {
  readonly severity: 'error' | 'warning';
  readonly line: number | undefined;
  readonly message: string;
}

interface Props extends TextProps {
  readonly ref: Ref<EditorHandle>;
  readonly source: string;
  readonly remarks: readonly CodeDiagnostic[];
  readonly onChange: (source: string) => void;
  readonly onRun: () => void;
}

const EXTENSIONS = [
  lineNumbers(),
  lintGutter(),
  history(),
  highlightActiveLine(),
  highlightSpecialChars(),
  indentOnInput(),
  bracketMatching(),
  closeBrackets(),
  typescriptLanguage,
  EDITOR_THEME,
  EDITOR_INPUT_HANDLERS,
  // Wrap long lines, so that code from somebody else cannot hide anything beyond the right edge.
  EditorView.lineWrapping,
  keymap.of([
    { key: 'Tab', run: acceptCompletion },
    indentWithTab,
    ...closeBracketsKeymap,
    ...defaultKeymap,
    ...historyKeymap,
  ]),
];

const translated = new Compartment();

const lineOf = ({ state: { doc } }: EditorView, line: number) =>
  doc.line(Math.max(1, Math.min(line, doc.lines)));

/** The CodeMirror editor for a protocol's source code. */
export function ProtocolEditor({ ref, text, source, remarks, onChange, onRun }: Props) {
  const host = useRef<HTMLDivElement>(null);
  const view = useRef<EditorView>(null);
  const firstSource = useRef(source);
  const change = useEffectEvent(onChange);
  const run = useEffectEvent(() => {
    onRun();
    return true;
  });
  useEffect(() => {
    // Mount the editor in a shadow root, because there CodeMirror adds its styles as an adopted
    // style sheet. Outside a shadow root it would add a <style> element, which the Content Security
    // Policy blocks.
    const root = host.current!.shadowRoot ?? host.current!.attachShadow({ mode: 'open' });
    const created = new EditorView({
      root,
      parent: root,
      doc: firstSource.current,
      extensions: [
        keymap.of([{ key: 'Mod-Enter', run: () => run() }]),
        EXTENSIONS,
        translated.of([]),
        EditorView.updateListener.of(
          ({ docChanged, state }) => docChanged && change(state.doc.toString()),
        ),
      ],
    });
    // Stop key events from reaching the page. Its shortcut handler cannot see that the focus is
    // inside the shadow root, and would treat typing as shortcuts.
    for (const type of ['keydown', 'keyup'])
      created.dom.addEventListener(type, (event) => event.stopPropagation());
    view.current = created;
    return () => created.destroy();
  }, []);
  useEffect(() => {
    const { label, keys, completions } = text.editor;
    const effects = translated.reconfigure([
      autocompletion({
        icons: false,
        override: [protocolApiCompletions(text), localCompletionSource],
      }),
      EditorView.contentAttributes.of({
        'aria-label': label,
        'aria-description': keys,
        tabindex: '0',
      }),
      EditorState.phrases.of({ Completions: completions }),
    ]);
    view.current!.dispatch({ effects });
  }, [text]);
  useEffect(() => {
    const { doc } = view.current!.state;
    if (doc.toString() !== source)
      view.current!.dispatch({ changes: { from: 0, to: doc.length, insert: source } });
  }, [source]);
  useEffect(() => {
    const editor = view.current!;
    const diagnostics = remarks.flatMap(({ severity, line, message }) => {
      if (line === undefined) return [];
      const { from, to } = lineOf(editor, line);
      return { from, to, severity, message };
    });
    editor.dispatch(setDiagnostics(editor.state, diagnostics));
  }, [remarks]);
  useImperativeHandle(ref, () => ({
    goToLine(line) {
      const editor = view.current!;
      editor.focus();
      editor.dispatch({ selection: { anchor: lineOf(editor, line).to }, scrollIntoView: true });
    },
  }));
  return <div ref={host} className="code-editor" />;
}
