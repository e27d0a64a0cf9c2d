import { createContext, use } from 'react';
import { useStore } from 'zustand';
import type { Scenario, Problem } from '../../engine/internal.ts';
import type { ScenarioWarning } from '../../formats/scenario/warnings.ts';
import type { EditorState, Editor } from './state/editing.ts';
import type { EditorMessages } from '../../ui/text/editor/en.ts';
import { editorMessagesAt } from '../../ui/wording/words-at.ts';
import type { ProblemTextContext } from '../../ui/wording/problem-text.ts';

export interface EditorContextValue {
  readonly editor: Editor;
  readonly draft: Scenario;
  readonly text: EditorMessages;
  readonly textContext: ProblemTextContext;
  readonly problems: readonly Problem[];
  /** Warnings about a draft that can run, but probably not as the user intended. */
  readonly warnings: readonly ScenarioWarning[];
  /**
   * Shows a message that says why a file could not be opened. The message stays until the draft
   * changes, or until this function is called with null.
   */
  readonly setOpenError: (reason: string | null) => void;
}

export const EditorContext = createContext<EditorContextValue | null>(null);

export function useEditor(): EditorContextValue {
  const context = use(EditorContext);
  if (!context) throw new Error('outside the editor');
  return context;
}

/**
 * Returns the editor's labels for the fields under `path`. Their units match the data being edited, e.g. minutes rather
 * than rupees.
 */
export function useMessagesAt(path: string): EditorMessages {
  const { text, draft } = useEditor();
  return editorMessagesAt(text, draft, path);
}

export function useEditorState<T>(select: (editing: EditorState) => T): T {
  return useStore(useEditor().editor.store, select);
}
