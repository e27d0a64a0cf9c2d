import { useEffect } from 'react';
import { stepOf } from '../../lesson/progress.ts';
import { Panel } from '../../../ui/kit/panel/panel.tsx';
import { useLessonTextContext, useLessons, useProgress } from '../../lesson/views/kit.ts';
import { SettingsTable } from '../../lesson/views/settings-table.tsx';
import { NoLesson } from './no-lesson.ts';

/**
 * A panel that tries every combination of an exercise's settings, and shows the results in a table.
 */
export function CellsPanel() {
  const context = useLessonTextContext();
  const { grader } = useLessons();
  const { settings = [] } = stepOf(useProgress())?.exercise ?? {};
  const hasSpace = settings.length > 0;
  useEffect(() => {
    if (hasSpace) grader.tryAllSettings();
  }, [grader, hasSpace]);
  if (!hasSpace) return <NoLesson />;
  return (
    context && (
      <Panel title={context.text.task.allSettings}>
        <SettingsTable textContext={context} />
      </Panel>
    )
  );
}
