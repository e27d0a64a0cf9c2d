import { useState } from 'react';
import { lastOpenedItem } from '../../app/my-work/resume.ts';
import { inLesson, inOpening, isPlayingRecording } from '../../app/player/guided.ts';
import { STANDARD_PLAYGROUND_SETTINGS } from '../../app/run/initial.ts';
import { isPlayground } from '../../app/state/destinations.ts';
import type { PlaygroundMap } from '../../app/state/state.ts';
import { hasPanel } from '../../app/state/panels.ts';
import type { State } from '../../app/state/state.ts';
import { Button, QuietButton } from '../../ui/kit/buttons.tsx';
import { useApp, useShell } from '../../ui/kit/context.ts';
import { useLazy } from '../../ui/kit/lazy.ts';
import { PageSection } from '../../ui/kit/page.tsx';
import { recorderOf } from './recorder.ts';
import { demoOfRun } from './steps.ts';
import { loadRecorderText } from './text/load.ts';
import { demoWorkItemOpener } from './work-form.ts';
import './record.css';

const hasOwnRun = (state: State): boolean =>
  !(inOpening(state) || inLesson(state) || isPlayingRecording(state)) &&
  (state.run.interventions.length > 0 || !isPlayground(state.run));

export function RecordSection() {
  const { app } = useShell();
  const text = useLazy(loadRecorderText);
  const offersOwnRun = useApp(hasOwnRun);
  const [hasFailed, setFailed] = useState(false);
  // Offer recording only if the lessons feature is installed, because a demo is played as a lesson.
  if (!text || !hasPanel('learn')) return null;
  const last = lastOpenedItem(app, 'demo');
  const startOn = (map: PlaygroundMap): void => {
    app.actions.beginVisit(map);
    // Turn off background traffic, so that a balance changes only through the recorded steps.
    const run = { ...app.store.getState().run, settings: STANDARD_PLAYGROUND_SETTINGS };
    recorderOf(app).load(demoOfRun(run, undefined), 0);
  };
  const startFromRun = (): void => {
    const { run, scenario } = app.store.getState();
    recorderOf(app).open(demoOfRun(run, scenario.shown));
  };
  return (
    <PageSection title={text.title} hint={text.hint}>
      <p className="record-introduction">{text.introduction}</p>
      <div className="panel-buttons record-buttons">
        <Button onClick={() => startOn('mumbai')}>{text.start}</Button>
        <QuietButton onClick={() => startOn('india')}>{text.startOnIndia}</QuietButton>
        {offersOwnRun && <QuietButton onClick={startFromRun}>{text.startFromRun}</QuietButton>}
        {last && (
          <QuietButton onClick={() => setFailed(demoWorkItemOpener.open(app, last) !== null)}>
            {text.resume({ name: last.name || last.title || text.untitled })}
          </QuietButton>
        )}
      </div>
      {hasFailed && <p role="alert">{text.notOpened}</p>}
    </PageSection>
  );
}
