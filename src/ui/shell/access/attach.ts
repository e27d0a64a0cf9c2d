/**
 * Starts the keyboard shortcuts, the focus management and the screen reader announcer. This module
 * is loaded after the first frame.
 */
import type { ShellContext } from '../../kit/context.ts';
import { attachKeys } from '../keys/attach-keys.ts';
import { watchPointerFocus } from '../keys/pointer-focus.ts';
import { attachAnnouncer } from './announcer.ts';
import { attachFocusKeeper } from './keep-focus.ts';
import { runActivityOf } from './run-pace.ts';

export function attachAccessibility(
  { app, screen }: Pick<ShellContext, 'app' | 'screen'>,
  earlyKeys: readonly KeyboardEvent[],
): void {
  const pointer = watchPointerFocus(document);
  attachKeys(app, screen, earlyKeys, pointer);
  attachFocusKeeper(pointer);
  attachAnnouncer(() => runActivityOf(app.store.getState()));
}
