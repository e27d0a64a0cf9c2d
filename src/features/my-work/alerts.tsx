/** Says when work could not be saved, or was saved as a copy. */
import { useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { loadWork } from './text/load.ts';
import { Banner } from '../../kit/banner.tsx';
import type { WorkItem } from '../../app/state/work.ts';
import { useShell } from '../../kit/context.ts';
import { useLazy } from '../../kit/lazy.ts';
import { exportItem, nameOf } from './export.ts';

const askBeforeLeaving = (event: Event): void => event.preventDefault();

export function WorkAlerts() {
  const text = useLazy(loadWork);
  const { status } = useShell().app.work;
  const { unsavedItems, conflictingItem } = useStore(status);
  // A further edit makes a new object, so its warning returns.
  const [downloaded, setDownloaded] = useState<readonly WorkItem[]>([]);
  const [dismissed, setDismissed] = useState<readonly string[]>([]);
  const onlyHere = unsavedItems.filter((item) => !downloaded.includes(item));
  const atRisk = onlyHere.findLast(({ id }) => !dismissed.includes(id));
  const wouldLoseWork = onlyHere.length > 0;
  useEffect(() => {
    if (wouldLoseWork) addEventListener('beforeunload', askBeforeLeaving);
    return () => removeEventListener('beforeunload', askBeforeLeaving);
  }, [wouldLoseWork]);
  if (!text) return null;
  if (atRisk) {
    const close = () => setDismissed([...dismissed, atRisk.id]);
    const download = (): void => {
      exportItem(text, atRisk);
      setDownloaded([...downloaded, atRisk]);
    };
    return (
      <Banner
        message={text.full({ name: nameOf(text, atRisk) })}
        action={{ label: text.download, run: download }}
        onClose={close}
      />
    );
  }
  return (
    conflictingItem && (
      <Banner
        message={text.conflict({ name: nameOf(text, conflictingItem) })}
        onClose={() => status.setState({ conflictingItem: null })}
      />
    )
  );
}
