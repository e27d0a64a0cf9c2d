import { usePanelChunk } from '../../ui/kit/lazy.ts';
import { CourseOverview } from './course/course.tsx';
import { LearnPageLayout } from './learn-page.tsx';
import { useLessonTextContext } from '../lesson/views/kit.ts';
import { loadCourseText } from '../path/text/load.ts';

export function LessonsPage() {
  const textContext = useLessonTextContext();
  const text = usePanelChunk(loadCourseText);
  if (!textContext || !text) return null;
  return (
    <LearnPageLayout title={textContext.text.menu.title}>
      <CourseOverview text={text} textContext={textContext} />
    </LearnPageLayout>
  );
}
