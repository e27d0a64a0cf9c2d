import { loadPanels } from '../../i18n/panels/load.ts';
import { Banner } from '../../kit/banner.tsx';
import { useShell } from '../../kit/context.ts';
import { endDetour } from '../../kit/detour.tsx';
import { usePanelChunk } from '../../kit/lazy.ts';

export function ReturnBanner() {
  const { app } = useShell();
  const text = usePanelChunk(loadPanels)?.tested;
  return (
    text && (
      <Banner
        message={text.onMap}
        action={{ label: text.back, run: () => app.actions.openPanel('operate') }}
        onClose={() => endDetour(app)}
      />
    )
  );
}
