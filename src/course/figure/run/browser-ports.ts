import { openWorker } from '../../../worker/client/channel.ts';
import { sharedChannel } from '../../../worker/client/shared-channel.ts';
import { everyFrame } from '../../../app/frames.ts';
import type { FigurePorts } from './figure-run.ts';

const openChannel = sharedChannel(openWorker);

/**
 * Returns the browser services that a figure needs. All figures in a document share one simulation
 * worker.
 */
export const browserFigurePorts = (): FigurePorts => ({
  openChannel,
  everyFrame,
  reducedMotion: matchMedia('(prefers-reduced-motion: reduce)').matches,
});
