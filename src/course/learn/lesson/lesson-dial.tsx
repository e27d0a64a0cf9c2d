import { useEffect } from 'react';
import { dialForStep } from '../../lesson/lesson-dials.ts';
import { useApp } from '../../../ui/kit/context.ts';
import { useLazy } from '../../../ui/kit/lazy.ts';
import { DialFigure } from '../../figure/dial/dial-figure.tsx';
import { loadDialTexts } from '../../figure/dial/host.ts';
import { useLessonController } from '../../lesson/views/kit.ts';
import type { LessonStepProps } from './step.ts';

/**
 * Renders the step's dial (an interactive figure), if it has one. It also starts simulating the
 * next step's dial in the background.
 */
export function LessonDial({ lesson, progress: { stepIndex, stepGeneration } }: LessonStepProps) {
  const { dialTables: tables } = useLessonController();
  const id = dialForStep(lesson, stepIndex);
  const next = dialForStep(lesson, stepIndex + 1);
  const texts = useLazy((id ?? next) ? loadDialTexts : null);
  const stop = useApp(({ guided }) => guided?.dialStop ?? 0);
  useEffect(() => {
    for (const dialId of [id, next]) if (dialId) void tables(dialId);
  }, [tables, id, next]);
  if (!id) return null;
  const siteUrl = location.href.replace(/[?#].*$/s, '');
  return (
    <div className="system-mechanism lesson-view" data-diagram aria-busy={!texts}>
      <div className="run-figure">
        {texts && (
          <DialFigure
            key={`${id} ${stepGeneration}`}
            host={{ ...texts, tables, siteUrl }}
            id={id}
            stop={stop}
          />
        )}
      </div>
    </div>
  );
}
