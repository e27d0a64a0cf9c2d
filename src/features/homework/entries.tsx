/** The ways into the page. */
import { loadHomework } from '../../i18n/homework/load.ts';
import { Banner } from '../../kit/banner.tsx';
import { QuietButton } from '../../kit/buttons.tsx';
import { useShell } from '../../kit/context.ts';
import { endDetour } from '../../kit/detour.tsx';
import { useLazy } from '../../kit/lazy.ts';
import { PageSection } from '../../kit/page.tsx';
import { panelTitle } from '../../kit/registry.ts';

export function TeachSection() {
  const { app, language } = useShell();
  const text = useLazy(loadHomework);
  return (
    text && (
      <PageSection title={panelTitle('homework', language)}>
        <p>{text.lead}</p>
        <QuietButton onClick={() => app.actions.openPanel('homework')}>{text.open}</QuietButton>
      </PageSection>
    )
  );
}

export function ReturnBanner() {
  const { app } = useShell();
  const text = useLazy(loadHomework);
  return (
    text && (
      <Banner
        message={text.form.onMap}
        action={{ label: text.form.back, run: () => app.actions.openPanel('homework') }}
        onClose={() => endDetour(app)}
      />
    )
  );
}
