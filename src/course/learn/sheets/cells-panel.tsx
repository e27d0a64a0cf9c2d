import { useEffect } from 'react';
import { currentLessonStep } from '../../lesson/progress.ts';
import { Panel } from '../../../ui/kit/panel/panel.tsx';
import {
  useLessonTextContext,
  useLessonController,
  useLessonProgress,
} from '../../lesson/views/kit.ts';
import { SettingsTable } from '../../lesson/views/settings-table.tsx';
import { ClosePanelOnMount } from './no-lesson.ts';

/**
 * A panel that tries every combination of an exercise's settings, and shows the results in a table.
 */
export function AllSettingsPanel() {
  const context = useLessonTextContext();
  const { grader } = useLessonController();
  const { settings = [] } = currentLessonStep(useLessonProgress())?.exercise ?? {};
  const hasSpace = settings.length > 0;
  useEffect(() => {
    if (hasSpace) grader.tryAllSettings();
  }, [grader, hasSpace]);
  if (!hasSpace) return <ClosePanelOnMount />;
  return (
    context && (
      <Panel title={context.text.task.allSettings}>
        <SettingsTable textContext={context} />
      </Panel>
    )
  );
}
