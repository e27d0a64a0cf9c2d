import { useShell } from '../../kit/context.ts';
import { Page } from '../../kit/page.tsx';
import { panelTitle } from '../../kit/registry.ts';
import { Slot } from '../../kit/slot.tsx';
import { PresentSection } from './present-section.tsx';

export function TeachPage() {
  return (
    <Page title={panelTitle('teach', useShell().language)}>
      <PresentSection />
      <Slot name="teachSection" />
    </Page>
  );
}
