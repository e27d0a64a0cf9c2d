import { protocolSourcesIn } from '../../engine/internal.ts';
import type { App } from '../state/app.ts';
import type { Notice } from '../state/state.ts';

/**
 * Calls `open` at once, unless `content` contains a user's protocol code. In that case, shows a
 * notice that asks for permission, and calls `open` only when the user agrees to run the code.
 */
export function openAfterCodeConsent(
  { store }: Pick<App, 'store'>,
  content: NonNullable<Notice['heldCode']>['link'] & { readonly steps?: readonly object[] },
  open: () => void,
): void {
  const sources = protocolSourcesIn(content);
  if (sources.length === 0) return open();
  const heldCode = { sources, link: content, run: open };
  const notice = { key: 'heldCode', parameters: {}, action: 'run-code', heldCode } as const;
  store.setState({ playing: false, panel: null, notice });
}
