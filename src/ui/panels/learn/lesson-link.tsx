/** A lesson's link, with all the ways in which the page shares one. */
import { loadShare } from '../../../words/load-share.ts';
import { useLate } from '../../base/late.ts';
import { ShareLink } from '../share/share-link.tsx';
import '../share/share.css';

/** Nothing where it is too large for a link. */
export function LessonLink(props: { readonly fragment: string; readonly title: string }) {
  const says = useLate(loadShare);
  return says && props.fragment !== '' && <ShareLink says={says} {...props} />;
}
