/**
 * The page on which the user builds a scenario, which is called the draft. The page has a map of
 * the sites, a form, and a footer with the validation problems. The form has a section for each of
 * the scenario's lists, such as sites and hosts.
 */

import { useEffect, useMemo, useRef, useState } from 'react';
import { useStore } from 'zustand';
import { useShallow } from 'zustand/shallow';
import { draftText } from '../../app/my-work/draft.ts';
import { draftWarnings } from './draft/draft.ts';
import { sectionOf } from './state/unfolded.ts';
import { editorOf, editorProblems } from './state/editing.ts';
import type { Editor } from './state/editing.ts';
import { list } from '../../ui/text/format.ts';
import { loadEditorMessages } from '../../ui/text/editor/load.ts';
import { loadProblemMessages } from '../../ui/text/problems/load.ts';
import type { EditorMessages } from '../../ui/text/editor/en.ts';
import type { ProblemMessages } from '../../ui/text/problems/en.ts';
import { Panel } from '../../ui/kit/panel/panel.tsx';
import { useActions, useShell, useMessages } from '../../ui/kit/context.ts';
import { usePanelChunk } from '../../ui/kit/lazy.ts';
import { AddSiteControl } from './add-place.tsx';
import { EditorSitesMap } from './site-map.tsx';
import { DraftTemplatePicker, ReplaceDraftButtons } from './template-picker.tsx';
import { NamedCutsSection } from './cuts-part.tsx';
import { EditorContext, useEditor, useEditorState } from './context.ts';
import type { EditorContextValue } from './context.ts';
import { DraftFileControls } from './documents.tsx';
import { EditorNumberField, EditorTextField, fieldId } from './fields.tsx';
import { CollapsibleSection } from './folds.tsx';
import { ReadOnlyValuesSection } from './other-values.tsx';
import { ClientsSection } from './phones-part.tsx';
import { scenarioWarningText, draftProblemText } from '../../ui/wording/problem-text.ts';
import { Button, LinkButton, QuietButton } from '../../ui/kit/buttons.tsx';
import { ServicesSection } from './service-part.tsx';
import { FibresSection, HostsSection, SitesSection } from './topology-sections.tsx';
import { TimelineSection } from './timeline-part.tsx';
import { ANNOUNCED_PROPS } from '../../ui/kit/announced.ts';
import './editor.css';

const MAX_LISTED_PROBLEMS = 8;

export function EditorPanel() {
  const strings = usePanelChunk(loadEditorMessages);
  const problems = usePanelChunk(loadProblemMessages);
  return strings && problems && <LoadedEditor text={strings} problemText={problems} />;
}

function LoadedEditor({
  text,
  problemText,
}: {
  readonly text: EditorMessages;
  readonly problemText: ProblemMessages;
}) {
  const { app, words } = useShell();
  const [editor] = useState(() => editorOf(app));
  const [draft, invalidNames] = useStore(
    editor.store,
    useShallow((editing) => [editing.draft, editing.invalidNames] as const),
  );
  const problems = useMemo(() => editorProblems({ draft, invalidNames }), [draft, invalidNames]);
  useUndoKeys(editor);
  const [refusal, setRefusal] = useState<{ reason: string | null; draft: typeof draft } | null>(
    null,
  );
  const contextValue: EditorContextValue = useMemo(
    () => ({
      editor,
      draft,
      text,
      problems,
      warnings: draftWarnings(draft, problems),
      setOpenError: (reason) => setRefusal({ reason, draft }),
      textContext: { words, text, problems: problemText },
    }),
    [editor, draft, text, problems, words, problemText],
  );
  return (
    <EditorContext value={contextValue}>
      <Panel title={text.title}>
        <div className="edit-body">
          <EditorSitesMap />
          <div className="edit-form">
            <ReplaceDraftButtons />
            <AddSiteControl />
            <SitesSection />
            <FibresSection />
            <HostsSection />
            <ServicesSection />
            <ClientsSection />
            <TimelineSection />
            <NamedCutsSection />
            <GeneralSection />
            <ReadOnlyValuesSection />
            <DraftTemplatePicker />
            <DraftFileControls />
            <p className="second">{text.lead}</p>
          </div>
        </div>
        <Footer openError={refusal?.draft === draft ? refusal.reason : null} />
        <FocusRequestedField />
      </Panel>
    </EditorContext>
  );
}

function useUndoKeys(editor: Editor): void {
  useEffect(() => {
    const onKeyDown = (event: KeyboardEvent) => {
      if (!(event.ctrlKey || event.metaKey) || event.altKey) return;
      const key = event.key.toLowerCase();
      if (key !== 'z' && key !== 'y') return;
      event.preventDefault();
      if (key === 'y' || event.shiftKey) editor.redo();
      else editor.undo();
    };
    document.addEventListener('keydown', onKeyDown);
    return () => document.removeEventListener('keydown', onKeyDown);
  }, [editor]);
}

function GeneralSection() {
  const { text } = useEditor();
  const { fields } = text;
  return (
    <CollapsibleSection name="whole" fieldPaths={['name', 'duration', 'detectionDelay']}>
      <EditorTextField path="name" label={fields.name} />
      <EditorNumberField path="duration" label={fields.duration} unit="s" />
      <p className="second">{text.durationMeans}</p>
      <EditorNumberField path="detectionDelay" label={fields.detectionDelay} unit="ms" />
    </CollapsibleSection>
  );
}

function Footer({ openError }: { readonly openError: string | null }) {
  const words = useMessages();
  const actions = useActions();
  const { editor, draft, text: strings, textContext, problems: wrong, warnings } = useEditor();
  const messages = [
    ...wrong.map((problem) => [problem, draftProblemText(textContext, draft, problem)] as const),
    ...warnings.map((warning) => [warning, scenarioWarningText(textContext, warning)] as const),
  ];
  // If this page closes because the user pressed Run, move the focus to the playback controls. The
  // Run button disappears with the page, so the focus would otherwise be lost.
  const hasRun = useRef(false);
  useEffect(
    () => () => {
      if (hasRun.current)
        document.querySelector<HTMLElement>('.bar button')?.focus({ preventScroll: true });
    },
    [],
  );
  const isEmpty = draft.sites.length === 0;
  const state = wrong.length === 0 ? strings.runs : strings.runsNot({ problemCount: wrong.length });
  const limit = useEditorState(({ refusedEdit }) => refusedEdit);
  const refusal = limit
    ? strings.notChanged({ reason: draftProblemText(textContext, draft, limit) })
    : openError;
  const canUndo = useEditorState(({ undoStack }) => undoStack.length > 0);
  const canRedo = useEditorState(({ redoStack }) => redoStack.length > 0);
  const removedDependents = useEditorState((editing) => editing.removedDependents);
  const alsoRemoved = Object.entries(removedDependents).map(([what, count]) =>
    strings.counts[what as keyof typeof removedDependents]({ count }),
  );
  return (
    <div className="edit-foot">
      {refusal !== null && (
        <p className="edit-refusal" role="alert">
          {refusal}
        </p>
      )}
      <p className="edit-state" {...ANNOUNCED_PROPS}>
        {isEmpty ? strings.lacks.place : state}
        {alsoRemoved.length > 0 &&
          ` ${strings.wentToo({ alsoRemoved: list(alsoRemoved, words.and) })}`}
      </p>
      {!isEmpty && messages.length > 0 && (
        <ul className="plain-list edit-wrong-list" aria-label={strings.wrong}>
          {messages.slice(0, MAX_LISTED_PROBLEMS).map(([{ path, kind }, text]) => (
            <li key={`${path} ${kind}`}>
              <LinkButton
                data-odd={wrong.length > 0 ? undefined : ''}
                onClick={() => editor.revealField(path)}
              >
                {text}
              </LinkButton>
            </li>
          ))}
        </ul>
      )}
      <div className="panel-buttons">
        <Button
          disabled={wrong.length > 0}
          onClick={() => {
            hasRun.current = true;
            editor.markAsRun();
            actions.openFile(draftText(draft));
          }}
        >
          {strings.run}
        </Button>
        <QuietButton disabled={!canUndo} onClick={() => editor.undo()}>
          {strings.undo}
        </QuietButton>
        <QuietButton disabled={!canRedo} onClick={() => editor.redo()}>
          {strings.redo}
        </QuietButton>
      </div>
    </div>
  );
}

/**
 * Focuses the requested field once its section is expanded. If the field is not rendered, focuses
 * its nearest ancestor that is.
 */
function FocusRequestedField() {
  const { editor } = useEditor();
  const pathToFocus = useEditorState((editing) => editing.pathToFocus);
  useEffect(() => {
    if (pathToFocus === null) return;
    const steps = pathToFocus.split('.');
    const within = steps.map((_, n) => steps.slice(0, steps.length - n).join('.'));
    const field = [...within, sectionOf(pathToFocus)]
      .map((path) => document.getElementById(fieldId(path)))
      .find((element) => element !== null);
    field?.focus();
    field?.scrollIntoView({ block: 'center' });
    editor.clearPathToFocus();
  }, [pathToFocus, editor]);
  return null;
}
