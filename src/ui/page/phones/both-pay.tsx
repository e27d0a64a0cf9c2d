import { playgroundOf } from '../../../store/state/destinations.ts';
import { ToolButton } from '../../base/buttons.tsx';
import { useApp, useShell } from '../../base/context.ts';
import { ToolIcon } from '../../base/icons/icons.tsx';
import { press } from '../../base/offered.ts';
import { shownPhones } from '../../base/screen.ts';

export function BothPay() {
  const { app, screen, words } = useShell();
  const isOffered = useApp((state) => playgroundOf(state) !== null);
  const pay = () =>
    shownPhones(screen.getState(), app.store.getState().slice.phones).forEach(({ client }, index) =>
      press(app, screen.getState(), client, index),
    );
  return (
    isOffered && (
      <ToolButton className="both-pay" onClick={pay}>
        <ToolIcon kind="together" />
        {words.bar.bothPay}
      </ToolButton>
    )
  );
}
