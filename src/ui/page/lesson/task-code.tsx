/** In a talk a task stands on the wall as a QR code: pairs solve it on their own phones. */
import { useMemo } from 'react';
import { fragmentOf } from '../../../store/lesson/links.ts';
import { addressOf, useProgress } from '../../panels/learn/kit.ts';
import type { Spoken } from '../../panels/learn/kit.ts';
import { pictureOf } from '../../panels/share/share-qr.tsx';

export function TaskCode({ tongue }: Spoken) {
  const { lesson, step } = useProgress();
  const code = useMemo(
    () => lesson && pictureOf(addressOf(fragmentOf({ lesson, step }))),
    [lesson, step],
  );
  return (
    code && (
      <figure className="lesson-code only-wide">
        <img src={code} alt="" />
        <figcaption>{tongue.says.task.scan}</figcaption>
      </figure>
    )
  );
}
