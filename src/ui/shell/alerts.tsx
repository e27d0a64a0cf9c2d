import { useStore } from 'zustand';
import { Banner } from '../kit/banner.tsx';
import { useScreen, useShell } from '../kit/context.ts';
import { renderFailureStore } from '../kit/guard.tsx';
import { newerBuildStore } from './newer-build.ts';
import { Slot } from '../kit/slot.tsx';

const forgetFailures = () => renderFailureStore.setState({ failures: [] });

export function AppAlerts() {
  const { app, words } = useShell();
  const hasWorkAlert = useStore(
    app.work.status,
    ({ unsavedItems, alerts }) => unsavedItems.length + alerts.length > 0,
  );
  const { failures } = useStore(renderFailureStore);
  const { reload } = useStore(newerBuildStore);
  const isPresenting = useScreen(({ isPresenterView }) => isPresenterView);
  // Show the alert about unsaved work instead of any other alert. In particular, offer no reload,
  // which would lose that work.
  if (hasWorkAlert) return <Slot name="workAlert" />;
  if (failures.length > 0) {
    const run = (): void => {
      forgetFailures();
      for (const { retry } of failures) retry();
    };
    const action = { label: words.trouble.reload, run };
    // Do not let the user close the banner while part of the interface has failed to load, because
    // the banner's button is the only way to retry.
    const close = failures.some(({ isMissing }) => isMissing) ? undefined : forgetFailures;
    return <Banner message={words.trouble.part} action={action} onClose={close} />;
  }
  // Offer no reload for a newer build during a presentation, because it would interrupt the talk.
  if (!reload || isPresenting) return null;
  const run = (): void => {
    app.save();
    reload();
  };
  return (
    <Banner
      message={words.update.ready}
      action={{ label: words.update.reload, run }}
      onClose={() => newerBuildStore.setState({ reload: null })}
    />
  );
}
