/** Shows an exercise's URL as a QR code, so that the audience can do the exercise on their phones. */
import { useMemo } from 'react';
import { fragmentOf } from '../../../app/lesson/links.ts';
import { useProgress } from '../../../views/lessons/kit.ts';
import type { LessonTextProps } from '../../../views/lessons/kit.ts';
import { isLocalOnly, usePageAddress } from '../../../views/share/page-address.ts';
import { qrDataUrl } from '../../../views/share/share-qr.tsx';

export function TaskCode({ textContext }: LessonTextProps) {
  const { lesson, stepIndex } = useProgress();
  const address = usePageAddress();
  const code = useMemo(
    () =>
      lesson &&
      !isLocalOnly(address) &&
      qrDataUrl(`${address.url}#${fragmentOf({ lesson, stepIndex })}`),
    [address, lesson, stepIndex],
  );
  return (
    code && (
      <figure className="lesson-code only-wide" data-map-overlay="">
        <img src={code} alt="" />
        <figcaption>{textContext.text.task.scan}</figcaption>
      </figure>
    )
  );
}
