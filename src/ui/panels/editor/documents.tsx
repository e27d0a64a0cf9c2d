/** The draft as a file, from a file, and as a link. */
import { useMemo, useState } from 'react';
import { draftLink, draftText, readDraft, reducedIn } from '../../../store/draft/draft.ts';
import { CopyField } from '../../base/copy-field.tsx';
import { saveFile } from '../../base/save-file.ts';
import { usePageAddress } from '../share/page-address.ts';
import { ReachNote } from '../share/reach-note.tsx';
import { useDesk } from './context.ts';
import { refusalText } from '../../told/problem-text.ts';

/** Whatever it is called, a file has a name. */
const fileName = (name: unknown): string =>
  `${typeof name === 'string' && /^[\p{L}\p{N}][\p{L}\p{M}\p{N} _-]*$/u.test(name) ? name : 'scenario'}.json`;

export function Documents() {
  const { editor, draft, says, tongue, problems, refuse } = useDesk();
  const reduced = useMemo(() => (problems.length > 0 ? [] : reducedIn(draft)), [draft, problems]);
  const save = () => {
    saveFile(fileName(draft.name), new Blob([draftText(draft)], { type: 'application/json' }));
  };
  const open = async (file: File | undefined) => {
    if (!file) return;
    const read = await readDraft(file);
    if (read.ok) editor.replace(read.draft);
    refuse(read.ok ? null : says.refused({ reason: refusalText(tongue, read.notice) }));
  };
  return (
    <div className="edit-documents">
      {reduced.length > 0 && <output>{says.reduced({ fields: reduced.join(', ') })}</output>}
      <div className="panel-buttons">
        <button type="button" className="button quiet" onClick={save}>
          {says.save}
        </button>
        {/* The browser's own button speaks the browser's language: the label is the button. */}
        <label className="button quiet file">
          {says.open}
          <input
            type="file"
            className="sr-only"
            accept=".json,.jsonc,application/json"
            onChange={({ target }) => {
              void open(target.files?.[0]);
              // The same file again is a change, too.
              target.value = '';
            }}
          />
        </label>
      </div>
      <Link key={problems.length === 0 ? 'sound' : 'unsound'} />
      <p className="second">
        {/* In a window of its own: what is being built here stays. */}
        <a href="scenario.schema.json" target="_blank" rel="noreferrer">
          {says.schema}
        </a>
      </p>
      <p className="second">{says.schemaMeans}</p>
    </div>
  );
}

/** The link of the draft as it was when asked for: an edit makes another. */
function Link() {
  const { draft, says, problems } = useDesk();
  const [shared, setShared] = useState<{ of: typeof draft; fragment: string } | null>(null);
  const fragment = shared?.of === draft ? shared.fragment : null;
  return (
    <>
      <button
        type="button"
        className="button quiet"
        disabled={problems.length > 0}
        onClick={() => setShared({ of: draft, fragment: draftLink(draft) })}
      >
        {says.share}
      </button>
      {fragment === '' && <p>{says.linkTooLarge}</p>}
      {fragment !== null && fragment !== '' && <LinkField fragment={fragment} />}
    </>
  );
}

function LinkField({ fragment }: { readonly fragment: string }) {
  const { says } = useDesk();
  const address = usePageAddress();
  return (
    <>
      <CopyField
        says={says}
        label={says.link}
        copy={says.copy}
        text={`${address.url}#${fragment}`}
      />
      <ReachNote address={address} />
    </>
  );
}
