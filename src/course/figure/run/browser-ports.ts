import { openRunWorker } from '../../../worker/client/channel.ts';
import { sharedChannel } from './shared-channel.ts';
import { onEveryFrame } from '../../../app/frames.ts';
import type { FigurePorts } from './figure-app.ts';

const openChannel = sharedChannel(openRunWorker);

/**
 * Returns the browser services that a figure needs. All figures in a document share one simulation
 * worker.
 */
export const browserFigurePorts = (): FigurePorts => ({
  openChannel,
  everyFrame: onEveryFrame,
  reducedMotion: matchMedia('(prefers-reduced-motion: reduce)').matches,
});
