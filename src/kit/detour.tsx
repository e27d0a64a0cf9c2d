/** A page that sends the user to the map leaves a banner there that leads back. */
import type { ComponentType } from 'react';
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import type { App } from '../app/state/app.ts';
import { perApp } from '../app/state/per-app.ts';
import { useShell } from './context.ts';

const detourOf = perApp(() => createStore<{ Back: ComponentType | null }>(() => ({ Back: null })));

export const startDetour = (app: App, Back: ComponentType): void =>
  detourOf(app).setState({ Back });
export const endDetour = (app: App): void => detourOf(app).setState({ Back: null });

export function DetourBanner() {
  const { Back } = useStore(detourOf(useShell().app));
  return Back && <Back />;
}
