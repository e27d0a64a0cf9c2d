import { useEffect, useState } from 'react';
import { QuietButton } from '../../ui/kit/buttons.tsx';
import { useShell } from '../../ui/kit/context.ts';
import { saveFile } from '../../ui/kit/save-file.ts';
import { backupText } from './backup.ts';
import { requestPersistentStorage } from './persist.ts';
import type { WorkMessages } from './text/en.ts';

/**
 * Shows a button that exports all of My work, and a warning if the browser may evict the site's
 * storage.
 */
export function BackupControls({ text }: { readonly text: WorkMessages }) {
  const { app } = useShell();
  const [isAtRisk, setAtRisk] = useState(false);
  useEffect(() => {
    void requestPersistentStorage().then((isGranted) => setAtRisk(!isGranted));
  }, []);
  const exportAll = () =>
    saveFile('cap-local-work.json', new Blob([backupText(app)], { type: 'application/json' }));
  return (
    <div className="work-keeping">
      <QuietButton onClick={exportAll}>{text.exportAll}</QuietButton>
      {isAtRisk && <p className="second">{text.atRisk}</p>}
    </div>
  );
}
