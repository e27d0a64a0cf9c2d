import { useMemo } from 'react';
import { draftText } from '../../app/my-work/draft.ts';
import { readDraft, prunedSystemFields } from './draft/draft.ts';
import { saveFile } from '../../ui/kit/save-file.ts';
import { useEditor } from './context.ts';
import { rejectedInputText } from '../../ui/wording/problem-text.ts';
import { QuietButton } from '../../ui/kit/buttons.tsx';
import { FileButton } from '../../ui/kit/inputs.tsx';
import { scenarioToWorkContent } from '../../app/my-work/scenario-content.ts';
import { useShell } from '../../ui/kit/context.ts';
import { ANNOUNCED_PROPS } from '../../ui/kit/announced.ts';

const fileName = (name: unknown): string =>
  `${typeof name === 'string' && /^[\p{L}\p{N}][\p{L}\p{M}\p{N} _-]*$/u.test(name) ? name : 'scenario'}.json`;

/**
 * Shows the buttons that save the draft as a JSON file and open a file, with a link to the file's
 * schema.
 */
export function DraftFileControls() {
  const { editor, draft, text, textContext, problems, setOpenError } = useEditor();
  const { work } = useShell().app;
  const reduced = useMemo(
    () => (problems.length > 0 ? [] : prunedSystemFields(draft)),
    [draft, problems],
  );
  const save = () => {
    saveFile(fileName(draft.name), new Blob([draftText(draft)], { type: 'application/json' }));
  };
  const open = async (file: File) => {
    const read = await readDraft(file);
    if (read.ok) editor.replace(read.draft, work.open(work.add(scenarioToWorkContent(read.draft))));
    setOpenError(
      read.ok ? null : text.refused({ reason: rejectedInputText(textContext, read.notice) }),
    );
  };
  return (
    <div className="edit-documents">
      {reduced.length > 0 && (
        <output {...ANNOUNCED_PROPS}>{text.reduced({ affectedFields: reduced.join(', ') })}</output>
      )}
      <div className="panel-buttons">
        <QuietButton onClick={save}>{text.save}</QuietButton>
        <FileButton onFile={open}>{text.open}</FileButton>
      </div>
      <p className="second">
        {/* Open the schema in a new tab, so that the draft is not lost. */}
        <a href="scenario.schema.json" target="_blank" rel="noreferrer">
          {text.schema}
        </a>
      </p>
      <p className="second">{text.schemaMeans}</p>
    </div>
  );
}
