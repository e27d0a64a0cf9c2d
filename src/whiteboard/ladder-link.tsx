import { NOT_ANNOUNCED_PROPS } from '../ui/kit/announced.ts';
import { LinkButton } from '../ui/kit/buttons.tsx';
import { useShell } from '../ui/kit/context.ts';
import { useBoard } from './context.ts';

/**
 * A link next to the consistency verdict that opens the list of all consistency models. It appears
 * once a request has been answered.
 */
export function ConsistencyModelsLink() {
  const { app } = useShell();
  const { view, text } = useBoard();
  if (view.verdicts.availability.answered === 0) return null;
  return (
    <LinkButton
      {...NOT_ANNOUNCED_PROPS}
      data-slide="omit"
      onClick={() => app.actions.openPanel('board-ladder')}
    >
      {text.allModels}
    </LinkButton>
  );
}
