import { useMemo } from 'react';
import type { ShareMessages } from '../../i18n/share/en.ts';
import type { PagePanel } from '../../app/state/destinations.ts';
import { QuietButton } from '../../kit/buttons.tsx';
import { useShell } from '../../kit/context.ts';
import { usePanelChunk } from '../../kit/lazy.ts';
import { Panel } from '../../kit/panel/panel.tsx';
import { saveFile } from '../../kit/save-file.ts';
import { ShareLink } from '../../views/share/share-link.tsx';
import { contentReaderOf } from './page-content.ts';

export function PageShare({
  text,
  page,
}: {
  readonly text: ShareMessages;
  readonly page: PagePanel;
}) {
  const { app, words } = useShell();
  const read = usePanelChunk(contentReaderOf(page));
  const content = useMemo(() => read?.(app), [read, app]);
  if (!content) return null;
  const { kind, link, file } = content;
  return (
    <Panel title={text.page.title}>
      <p>{link || kind === 'invalid' ? text.page[kind] : text.tooLarge}</p>
      {link && <ShareLink says={text} title={words.navigation[page]} {...link} />}
      {file && (
        <div className="panel-buttons">
          <QuietButton
            onClick={() => saveFile(file.name, new Blob([file.text], { type: 'application/json' }))}
          >
            {text.page.save}
          </QuietButton>
        </div>
      )}
    </Panel>
  );
}
