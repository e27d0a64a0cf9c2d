import type { Happening } from '../engine/index.ts';
import type { SentenceParts, TextContext } from './parts.ts';

export function touchedSentence(
  { inside }: TextContext,
  parts: SentenceParts,
  { deed: action, messageClass, serves }: Extract<Happening, { readonly kind: 'touched' }>,
): string {
  const { touched, messages, background } = inside.feed.says;
  const message =
    serves === 0 ? background[messageClass] : messages[messageClass]({ what: parts.what(serves) });
  return touched[action]({ message });
}
