/**
 * Lets a page send the user to the map temporarily. The map then shows a banner that leads back to
 * the page.
 */
import type { ComponentType } from 'react';
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import type { App } from '../../app/state/app.ts';
import { perApp } from '../../app/state/per-app.ts';
import { useShell } from './context.ts';

const detourStore = perApp(() =>
  createStore<{ Back: ComponentType | null }>(() => ({ Back: null })),
);

/** Shows the component `Back` as the banner on the map. */
export const showReturnBanner = (app: App, Back: ComponentType): void =>
  detourStore(app).setState({ Back });
/**
 * Removes the banner. If `Back` is given, the banner is removed only if it is still that component.
 */
export function hideReturnBanner(app: App, Back?: ComponentType): void {
  if (!Back || detourStore(app).getState().Back === Back) detourStore(app).setState({ Back: null });
}

export function ReturnBannerHost() {
  const { Back } = useStore(detourStore(useShell().app));
  return Back && <Back />;
}
