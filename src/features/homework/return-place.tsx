import { useStore } from 'zustand';
import { useShell } from '../../kit/context.ts';
import { lazyComponent } from '../../kit/slot.tsx';
import { isSolvingStore } from './is-solving.ts';

const ReturnBanner = lazyComponent(async () => (await import('./entries.tsx')).ReturnBanner);

export function ReturnPlace() {
  return useStore(isSolvingStore(useShell().app)) && <ReturnBanner />;
}
