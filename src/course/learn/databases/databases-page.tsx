/**
 * The page that compares recorded histories of real databases under the same partition. The address
 * selects the view:
 * - `?databases=majority` shows the overview with the leader on the majority side.
 * - `?databases=mongodb-one-minority` opens one recording.
 * - `?databases=kafka` expands a database that has no recording.
 * - `?databases=wallet` lists the settings that were linearizable in every recording.
 */
import { useEffect, useRef } from 'react';
import { REAL_DATABASES } from '../../content/chapters.ts';
import { isLatest, markEnded } from '../../path/marks.ts';
import { continueCourse } from '../../path/navigation.ts';
import { DATABASES } from '../../content/answers/databases.ts';
import { list } from '../../../ui/text/format.ts';
import { Button } from '../../../ui/kit/buttons.tsx';
import { useShell } from '../../../ui/kit/context.ts';
import { usePanelChunk } from '../../../ui/kit/lazy.ts';
import { linkTerms } from '../../../ui/kit/terms.tsx';
import { useOnwardLabel } from '../../path/use-onward-label.ts';
import { roughTime } from '../../../ui/lanes/lanes.tsx';
import { LearnPage } from '../learn-page.tsx';
import { Documented } from './documented.tsx';
import { RecordingsPicture } from './picture.tsx';
import { LeaderChoice, PlaceLink, usePlace } from './place-controls.tsx';
import type { Place } from './place-controls.tsx';
import { RecordingPage } from './recording-page.tsx';
import {
  RECORDED_SETTINGS,
  RECORDINGS,
  UNRECORDED,
  recordingAt,
  recordingOf,
} from './recordings.ts';
import type { Side } from './recordings.ts';
import { findingOf, nameOf } from './sentences.ts';
import { loadRecordingWords } from './text/load.ts';
import type { RecordingWords } from './text/load.ts';
import { WALLET, Wallet } from './wallet.tsx';
import './databases.css';

export function DatabasesPage() {
  const words = usePanelChunk(loadRecordingWords);
  return words && <Databases words={words} />;
}

function Databases({ words }: { readonly words: RecordingWords }) {
  const { app } = useShell();
  const place = usePlace();
  const recording = recordingAt(place.name);
  const isWallet = place.name === WALLET;
  const introduction = words.text.lead({ cut: roughTime(RECORDINGS[0]!.lanes.faultMs!) });
  return (
    <LearnPage title={words.databases.title} {...(!recording && !isWallet && { introduction })}>
      {recording ? (
        <RecordingPage
          key={recording.database + recording.setting}
          words={words}
          place={place}
          recording={recording}
        />
      ) : isWallet ? (
        <Wallet words={words} place={place} />
      ) : (
        <Overview words={words} place={place} />
      )}
      {isLatest(app.storage, REAL_DATABASES) && <ContinueCourseButton />}
    </LearnPage>
  );
}

function Overview({ words, place }: { readonly words: RecordingWords; readonly place: Place }) {
  const { text } = words;
  // Ignore a setting in the address, because a database without a recording shows all its settings
  // together.
  const opened = place.name.toLowerCase().split('-')[0]!;
  const leader: Side = opened === 'majority' ? opened : 'minority';
  const shown = RECORDED_SETTINGS.flatMap((setting) => recordingOf(setting, leader) ?? []);
  const losers = shown
    .filter((recording) => findingOf(recording) === 'lost')
    .map((loser) => nameOf(text, loser));
  const lost = losers.length;
  const clean = shown.filter((recording) => findingOf(recording) === 'none').length;
  const names = list(
    UNRECORDED.map((id) => DATABASES[id].name),
    text.and,
  );
  const picture = useRef<HTMLDivElement>(null);
  // When the user returns from a recording, move the focus to that recording's row.
  const previousId = recordingAt(place.before)?.id;
  useEffect(() => {
    if (previousId)
      picture.current?.querySelector<HTMLElement>(`a[href$="=${previousId}"]`)?.focus();
  }, [previousId]);
  return (
    <>
      <div className="databases-lead">
        <div className="databases-summary">
          <p>
            <b>{text.tally({ lost, wrong: shown.length - lost - clean, clean })}</b>{' '}
            {lost > 0 && <small>{text.lostBy({ names: list(losers, text.and) })} </small>}
            <small>
              {text.notRecorded({ names })}{' '}
              <PlaceLink to={WALLET} onNavigate={place.visit}>
                {text.wallet.link}
              </PlaceLink>
            </small>
          </p>
          <details className="database-note">
            <summary>
              {text.workload} <u>{text.terms}</u>
            </summary>
            {linkTerms(text.meanings)}
          </details>
        </div>
        <LeaderChoice text={text} leader={leader} onChange={place.replace} />
      </div>
      <div ref={picture}>
        <RecordingsPicture
          words={words}
          leader={leader}
          settings={RECORDED_SETTINGS}
          onOpen={place.visit}
        />
      </div>
      <p>{linkTerms(words.databases.introduction)}</p>
      <Documented
        words={words}
        opened={opened}
        onToggle={(id) => place.replace(id === opened ? '' : id)}
      />
    </>
  );
}

/**
 * The button that continues the course. It is shown only if the learner came to this page as part
 * of the course.
 */
function ContinueCourseButton() {
  const { app } = useShell();
  const onwardLabel = useOnwardLabel();
  return (
    <div className="databases-onward">
      <Button
        onClick={() => {
          markEnded(app.storage, REAL_DATABASES, false);
          continueCourse(app, REAL_DATABASES);
        }}
      >
        {onwardLabel(REAL_DATABASES)}
      </Button>
    </div>
  );
}
