import { usePanelChunk } from '../../../ui/kit/lazy.ts';
import { RecordingsPicture } from './picture.tsx';
import { RECORDED_SETTINGS, recordingOf } from './recordings.ts';
import { loadRecordingWords } from './text/load.ts';

/**
 * The database settings that each step of the lecture shows: first one setting per database, and
 * then all of MongoDB's. A projector has room for about five rows.
 */
export const TALK_ROWS = [
  RECORDED_SETTINGS.filter(
    (setting, index) =>
      RECORDED_SETTINGS[index - 1]?.database !== setting.database &&
      recordingOf(setting, 'minority')?.leader === 'minority',
  ),
  RECORDED_SETTINGS.filter(({ database }) => database === 'mongodb'),
];

export function TalkPicture({ stepIndex }: { readonly stepIndex: number }) {
  const words = usePanelChunk(loadRecordingWords);
  return (
    <div className="system-mechanism lesson-view recorded-stage" data-diagram aria-busy={!words}>
      {words && (
        <RecordingsPicture words={words} settings={TALK_ROWS[stepIndex]!} leader="minority" />
      )}
    </div>
  );
}
