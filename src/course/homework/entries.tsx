/** The two components that lead to the Homework page from elsewhere in the app. */
import { loadHomeworkText } from './text/load.ts';
import { Banner } from '../../ui/kit/banner.tsx';
import { QuietButton } from '../../ui/kit/buttons.tsx';
import { useShell } from '../../ui/kit/context.ts';
import { hideReturnBanner } from '../../ui/kit/detour.tsx';
import { useLazy } from '../../ui/kit/lazy.ts';
import { PageSection } from '../../ui/kit/page.tsx';
import { panelTitle } from '../../ui/kit/registry.ts';

/** The section of the Teach page that introduces homework and opens the Homework page. */
export function HomeworkTeachSection() {
  const { app, language } = useShell();
  const text = useLazy(loadHomeworkText);
  return (
    text && (
      <PageSection title={panelTitle('homework', language)}>
        <p>{text.lead}</p>
        <QuietButton onClick={() => app.actions.openPanel('homework')}>{text.open}</QuietButton>
      </PageSection>
    )
  );
}

/**
 * The banner that leads back to the Homework page. It is shown while the teacher is on the map,
 * making the run from which a custom task is built.
 */
export function BackToHomeworkBanner() {
  const { app } = useShell();
  const text = useLazy(loadHomeworkText);
  return (
    text && (
      <Banner
        message={text.form.onMap}
        action={{ label: text.form.back, run: () => app.actions.openPanel('homework') }}
        onClose={() => hideReturnBanner(app)}
      />
    )
  );
}
