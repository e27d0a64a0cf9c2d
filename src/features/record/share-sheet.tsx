import { useEffect } from 'react';
import { LESSON_LIMITS } from '../../engine/internal.ts';
import type { Lesson } from '../../engine/internal.ts';
import { fragmentOf } from '../../app/lesson/links.ts';
import { isRecording } from '../../app/player/guided.ts';
import { loadShare } from '../../i18n/share/load.ts';
import { Button, QuietButton } from '../../kit/buttons.tsx';
import { useActions, useApp, useShell } from '../../kit/context.ts';
import { usePanelChunk } from '../../kit/lazy.ts';
import { Panel } from '../../kit/panel/panel.tsx';
import { provided } from '../../kit/registry.ts';
import { saveFile } from '../../kit/save-file.ts';
import { titleOf } from '../../views/lessons/lesson-text.ts';
import { ShareEmbed } from '../../views/share/share-embed.tsx';
import { ShareLink } from '../../views/share/share-link.tsx';
import { preview, publish } from './publish.ts';
import { useRecording } from './use-recording.ts';
import type { RecordingProps } from './use-recording.ts';
import '../../views/share/share.css';

export function ShareSheet() {
  const recording = useRecording();
  const { openPanel } = useActions();
  const isOpen = useApp(isRecording);
  // The browser's Forward can open this sheet after the recorder was closed.
  useEffect(() => {
    if (!isOpen) openPanel(null);
  }, [isOpen, openPanel]);
  if (!recording) return null;
  const { text, recorder, selected } = recording;
  const published = publish(recording);
  const edit = (step = selected): void => {
    recorder.select(step);
    openPanel(null);
  };
  return (
    <Panel title={text.share}>
      {published.lesson ? (
        <Ready recording={recording} lesson={published.lesson} />
      ) : (
        <>
          <p role="alert">{published.problem}</p>
          <div className="panel-buttons record-buttons">
            <Button onClick={() => edit(published.step)}>{text.edit}</Button>
          </div>
        </>
      )}
    </Panel>
  );
}

function Ready({ recording, lesson }: RecordingProps & { readonly lesson: Lesson }) {
  const { text, demo, recorder, lessonContext } = recording;
  const shell = useShell();
  const shareText = usePanelChunk(loadShare);
  const present = provided('enterPresenterView');
  const printSlides = provided('printSlides');
  const print = (): void => {
    preview(recording);
    printSlides?.(shell);
  };
  const fragment = fragmentOf({ lesson, stepIndex: 0 });
  const title = titleOf(lessonContext, lesson);
  const opening = demo.steps[0]!;
  const save = (): void =>
    saveFile(
      'lesson.json',
      new Blob([JSON.stringify(lesson, null, 2)], { type: 'application/json' }),
    );
  return (
    <>
      <label className="field">
        {text.name}
        <input
          type="text"
          maxLength={LESSON_LIMITS.text}
          placeholder={text.untitled}
          value={opening.caption}
          onChange={({ target }) => recorder.write(0, { ...opening, caption: target.value })}
        />
      </label>
      {fragment === '' ? (
        <p role="alert">{text.tooLong}</p>
      ) : (
        shareText && <ShareLink text={shareText} fragment={fragment} title={title} />
      )}
      <p className="second">{text.linkNote}</p>
      <div className="panel-buttons record-buttons">
        {present && <QuietButton onClick={() => present(shell)}>{text.present}</QuietButton>}
        {printSlides && <QuietButton onClick={print}>{text.print}</QuietButton>}
        <QuietButton onClick={save}>{text.save}</QuietButton>
      </div>
      {shareText && fragment !== '' && (
        <ShareEmbed text={shareText} {...{ fragment, title, lesson }} />
      )}
    </>
  );
}
