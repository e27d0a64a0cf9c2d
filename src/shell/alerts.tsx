import { useStore } from 'zustand';
import { useScreen, useShell } from '../kit/context.ts';
import { useLazy } from '../kit/lazy.ts';
import { newerBuild } from './newer-build.ts';
import { Slot } from '../kit/slot.tsx';

const loadBanner = () => import('../kit/banner.tsx');

export function AppAlerts() {
  const { app, words } = useShell();
  const hasWorkAlert = useStore(
    app.work.status,
    ({ unsavedItems, conflictingItem }) => unsavedItems.length > 0 || conflictingItem !== null,
  );
  const { reload } = useStore(newerBuild);
  const isPresenting = useScreen(({ isPresenterView }) => isPresenterView);
  const kit = useLazy(reload && loadBanner);
  // A reload would lose unsaved work, or interrupt a talk.
  if (hasWorkAlert) return <Slot name="workAlert" />;
  if (!reload || !kit || isPresenting) return null;
  const run = (): void => {
    app.save();
    reload();
  };
  return (
    <kit.Banner
      message={words.update.ready}
      action={{ label: words.update.reload, run }}
      onClose={() => newerBuild.setState({ reload: null })}
    />
  );
}
