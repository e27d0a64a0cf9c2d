import { loadShare } from '../../../i18n/catalogues.ts';
import { useLazy } from '../../base/lazy.ts';
import { ShareLink } from '../share/share-link.tsx';
import '../share/share.css';

/** Renders nothing if `fragment` is empty, which means that the lesson is too large for a link. */
export function LessonLink(props: { readonly fragment: string; readonly title: string }) {
  const text = useLazy(loadShare);
  return text && props.fragment !== '' && <ShareLink says={text} {...props} />;
}
