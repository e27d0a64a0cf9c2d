import { loadShare } from '../../../i18n/share/load.ts';
import { useLazy } from '../../../kit/lazy.ts';
import { ShareLink } from '../../../views/share/share-link.tsx';
import '../../../views/share/share.css';

/** A lesson's share link. Renders nothing if the lesson is too large for a link (`fragment` is empty). */
export function LessonLink(props: { readonly fragment: string; readonly title: string }) {
  const text = useLazy(loadShare);
  return text && props.fragment !== '' && <ShareLink text={text} {...props} />;
}
