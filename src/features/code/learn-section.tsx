import { useShell } from '../../kit/context.ts';
import { useLazy } from '../../kit/lazy.ts';
import { CardButton, PageSection } from '../../kit/page.tsx';
import { useDestinationText } from '../../screen/navigation/use-destination.ts';
import { loadCode } from './text/load.ts';

export function LearnSection() {
  const { actions } = useShell().app;
  const { title, hint } = useDestinationText('code');
  const text = useLazy(loadCode);
  return (
    text && (
      <PageSection title={text.page.challenges}>
        <div className="page-cards">
          <CardButton title={title} hint={hint} onPress={() => actions.openPanel('code')} />
        </div>
      </PageSection>
    )
  );
}
