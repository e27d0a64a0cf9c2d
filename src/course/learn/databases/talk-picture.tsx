import { usePanelChunk } from '../../../ui/kit/lazy.ts';
import { RecordingsChart } from './picture.tsx';
import { RECORDED_SETTINGS, findRecording } from './recordings.ts';
import { loadRecordingWords } from './text/load.ts';

/**
 * The database settings that each step of the lecture shows. The first step shows one setting per
 * database, and the second shows all of MongoDB's settings. A projector has room for only about
 * five rows at a time.
 */
export const LECTURE_SETTINGS_BY_STEP = [
  RECORDED_SETTINGS.filter(
    (setting, index) =>
      RECORDED_SETTINGS[index - 1]?.database !== setting.database &&
      findRecording(setting, 'minority')?.leader === 'minority',
  ),
  RECORDED_SETTINGS.filter(({ database }) => database === 'mongodb'),
];

export function LectureRecordingsChart({ stepIndex }: { readonly stepIndex: number }) {
  const words = usePanelChunk(loadRecordingWords);
  return (
    <div className="system-mechanism lesson-view recorded-stage" data-diagram aria-busy={!words}>
      {words && (
        <RecordingsChart
          words={words}
          settings={LECTURE_SETTINGS_BY_STEP[stepIndex]!}
          leader="minority"
        />
      )}
    </div>
  );
}
