import { useScreen } from '../../../ui/kit/context.ts';
import { useLazy } from '../../../ui/kit/lazy.ts';

const loadParts = async () => {
  const { PresenterView, SteppingButton } = await import('./presenter-view.tsx');
  return { PresenterView, SteppingButton };
};

/** Returns the components of presenter view, or null unless the user is presenting and they have loaded. */
function usePresenterParts() {
  const isPresenterView = useScreen((state) => state.isPresenterView);
  const parts = useLazy(isPresenterView ? loadParts : null);
  return isPresenterView ? parts : null;
}

export function LazyPresenterView() {
  const parts = usePresenterParts();
  return parts && <parts.PresenterView />;
}

export function LazySteppingButton() {
  const parts = usePresenterParts();
  return parts && <parts.SteppingButton />;
}
