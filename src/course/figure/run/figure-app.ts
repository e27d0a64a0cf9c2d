/** Creates the instance of the app behind a figure or a practice question. It uses neither storage nor the URL. */
import { createApp } from '../../../app/create-app.ts';
import { lazyModule } from '../../../app/lazy-module.ts';
import { NO_STORAGE } from '../../../app/persistence/saved.ts';
import type { AppPorts } from '../../../app/ports.ts';
import type { App } from '../../../app/state/app.ts';

/** The browser services that a figure's instance of the app needs from its host. */
export type FigurePorts = Pick<AppPorts, 'openChannel' | 'everyFrame' | 'reducedMotion'>;

export const createFigureApp = (
  ports: FigurePorts,
  lazyCode: AppPorts['lazyCode'] = lazyModule(() => import('../../../app/lazy-code.ts')),
): App =>
  createApp({
    ...ports,
    storage: NO_STORAGE,
    tabStorage: NO_STORAGE,
    address: { read: () => '', write: () => undefined },
    embedded: true,
    lazyCode,
  });
