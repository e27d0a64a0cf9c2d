import { isPlayground } from '../../../app/state/destinations.ts';
import { useApp } from '../../../kit/context.ts';
import { lazyComponent } from '../../../kit/slot.tsx';

const AtWork = lazyComponent(async () => (await import('./at-work.tsx')).SafeguardAtWork);

export function SafeguardSlot() {
  const isWanted = useApp(
    ({ summary, guided, run, embedded }) =>
      !!summary.safeguard && !summary.election && !guided && !embedded && isPlayground(run),
  );
  return isWanted && <AtWork />;
}
