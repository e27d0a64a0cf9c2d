import { screen } from '@testing-library/react';
import { expect } from 'vitest';
import type { ToWorkerMessage } from '../../../src/worker/shared/messages.ts';
import type { RenderedApp } from '../../ui/shell/render-app.tsx';

/** Give `onPost` to the app. `open` then holds the replays that its workers have been told to keep. */
export function watchReplays() {
  const open = new Set<number>();
  const onPost = (message: ToWorkerMessage): void => {
    if (message.type === 'replay') open[message.request ? 'add' : 'delete'](message.replayId);
  };
  return { open, onPost };
}

/** Lets the worker measure every row of the open tab. */
export function untilMeasured(ui: RenderedApp): void {
  ui.settle();
  expect(screen.queryByRole('progressbar', { name: 'Replaying your run' })).toBeNull();
}
