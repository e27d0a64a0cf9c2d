/**
 * Banners that tell the user when their work could not be saved, was saved as a copy, is damaged,
 * or was deleted because a limit was reached.
 */
import { useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { loadWorkMessages } from './text/load.ts';
import { Banner } from '../../ui/kit/banner.tsx';
import { LISTED_BRANCHES_MAX } from '../../app/saved-runs/branch-limit.ts';
import { EARLIER_RUNS_MAX } from '../../app/saved-runs/run-items.ts';
import type { WorkAlert, WorkItem } from '../../app/state/work.ts';
import { useShell } from '../../ui/kit/context.ts';
import { useLazy } from '../../ui/kit/lazy.ts';
import { exportItem } from './export.ts';
import { useItemNamer } from './names.ts';
import type { ItemNamer } from './names.ts';
import type { WorkMessages } from './text/en.ts';

const askBeforeLeaving = (event: Event): void => event.preventDefault();

/**
 * Returns the key that records the dismissal of an item's "not saved" warning. All runs share one
 * key, so dismissing the warning for one run dismisses it for every run.
 */
const warningKeyOf = ({ kind, id }: WorkItem): string => (kind === 'run' ? kind : id);

export function WorkAlerts() {
  const text = useLazy(loadWorkMessages);
  const { unsavedItems, alerts } = useStore(useShell().app.work.status);
  const nameOf = useItemNamer(text, [...unsavedItems, ...alerts.map(({ item }) => item)]);
  // The unsaved items that the user has downloaded, which need no warning. Items are compared by
  // identity, so an edit after the download brings the warning back.
  const [downloaded, setDownloaded] = useState<readonly WorkItem[]>([]);
  const [dismissed, setDismissed] = useState<readonly string[]>([]);
  const onlyHere = unsavedItems.filter((item) => !downloaded.includes(item));
  const atRisk = onlyHere.findLast((item) => !dismissed.includes(warningKeyOf(item)));
  // Ask before the user leaves the page if unsaved work would be lost. An unsaved run does not
  // count, because a reload restores it from the page's URL.
  const wouldLoseWork = onlyHere.some(({ kind }) => kind !== 'run');
  useEffect(() => {
    if (wouldLoseWork) addEventListener('beforeunload', askBeforeLeaving);
    return () => removeEventListener('beforeunload', askBeforeLeaving);
  }, [wouldLoseWork]);
  if (!text || !nameOf) return null;
  if (atRisk) {
    const close = () => setDismissed([...dismissed, warningKeyOf(atRisk)]);
    const download = (): void => {
      exportItem(nameOf(atRisk), atRisk);
      if (atRisk.kind === 'run') close();
      else setDownloaded([...downloaded, atRisk]);
    };
    return (
      <Banner
        message={text.full({ name: nameOf(atRisk) })}
        action={{ label: text.download, run: download }}
        onClose={close}
      />
    );
  }
  if (!alerts[0]) return null;
  const alike = alerts.filter(({ kind }) => kind === alerts[0]!.kind);
  return <AlertBanner text={text} nameOf={nameOf} alerts={alike} />;
}

/** Shows a single banner for all the alerts of one kind. */
function AlertBanner(props: {
  readonly text: WorkMessages;
  readonly nameOf: ItemNamer;
  readonly alerts: readonly WorkAlert[];
}) {
  const { text, nameOf, alerts } = props;
  const { work } = useShell().app;
  const { kind, item: last } = alerts.at(-1)!;
  const close = (): void =>
    work.status.setState((now) => ({ alerts: now.alerts.filter((alert) => alert.kind !== kind) }));
  const forEach = (label: string, act: (item: WorkItem) => void) => ({
    label,
    run: (): void => {
      for (const { item } of alerts) act(item);
      close();
    },
  });
  const named = { name: nameOf(last), itemCount: alerts.length };
  if (kind === 'conflict') return <Banner message={text.conflict(named)} onClose={close} />;
  if (kind === 'damaged') {
    const download = forEach(text.download, (item) => exportItem(nameOf(item), item));
    return <Banner message={text.foundDamaged(named)} action={download} onClose={close} />;
  }
  const limit = kind === 'oldestRun' ? EARLIER_RUNS_MAX : LISTED_BRANCHES_MAX;
  // When the storage limit is reached, only unnamed runs are deleted. So give the restored run a
  // name, to stop it being deleted again.
  const keep = forEach(text.keep, (item) => work.restore([{ ...item, name: nameOf(item) }]));
  return <Banner message={text[kind]({ ...named, limit })} action={keep} onClose={close} />;
}
