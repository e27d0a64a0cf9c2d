/**
 * The panel of the mode Tunable: the copies, how many of them a write waits
 * for and a read asks, what that comes to in sentences, and the rest that the rule decides. A change
 * replays the same hands to the same moment.
 */
import { isVoted } from '../../../store/run/main-service.ts';
import type { MouseEvent } from 'react';
import type { Agreement } from '../../../store/run/tunable.ts';
import { turn } from '../../../store/page/visit.ts';
import { loadTunable } from '../../../words/load-tunable.ts';
import { Panel } from '../../base/panel/panel.tsx';
import { useActions, useApp, useWords } from '../../base/context.ts';
import { usePanelPart } from '../../base/late.ts';
import { Copies, CopyCount } from './copies.tsx';
import { LevelControl } from './level.tsx';
import { HALF_DONE_WRITE, HALF_DONE_WRITE_NAME } from './pinned.ts';
import { cutText, sharingText, storiesMayPart } from './tunable-text.ts';
import { Upkeep } from './upkeep.tsx';
import { useTuner } from './use-tunable.ts';
import type { Tuner } from './use-tunable.ts';
import { TunableWords, useTunableWords } from './words.ts';
import './tunable.css';

export function TunablePanel() {
  const says = usePanelPart(loadTunable);
  return (
    says && (
      <TunableWords value={says}>
        <Tunable />
      </TunableWords>
    )
  );
}

function Tunable() {
  const says = useTunableWords();
  const tuner = useTuner();
  if (tuner === null || isVoted(tuner.tunable.rule)) {
    return (
      <Panel title={says.title}>
        <p>{says.locked}</p>
      </Panel>
    );
  }
  const { agreement } = tuner.tunable;
  return (
    <Panel title={says.title}>
      <div className="tunable">
        <OtherRule tuner={tuner} />
        <CopyCount tuner={tuner} />
        <Copies copies={agreement.copies} />
        <p className="panel-lead" aria-live="polite">
          {sharingText(says, agreement)}
        </p>
        <div className="levels">
          <LevelControl tuner={tuner} field="write" />
          <LevelControl tuner={tuner} field="read" />
        </div>
        <p className="second">
          {says.fewest} {says.replays}
        </p>
        <NotYet shares={agreement.shared > 0} />
        <WhileCut agreement={agreement} />
        <Rest tuner={tuner} />
      </div>
    </Panel>
  );
}

function OtherRule({ tuner: { tunable } }: { readonly tuner: Tuner }) {
  const words = useWords();
  const says = useTunableWords();
  if (tunable.mode === tunable.rule) return null;
  return <p className="tunable-other">{says.notOn({ rule: words.rules[tunable.mode].term })}</p>;
}

/**
 * A link like any other: it can be kept or opened beside this run, and Back comes back. Followed here
 * it plays from just before the payment, told what to look at.
 */
function NotYet({ shares }: { readonly shares: boolean }) {
  const says = useTunableWords();
  const actions = useActions();
  const here = useApp(({ scenario }) => scenario.name === HALF_DONE_WRITE_NAME);
  const follow = (event: MouseEvent) => {
    // In a window of its own it is the browser's.
    if (event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    // Back leads to the run that was left, not to this one at another moment.
    if (!here) turn(`#${HALF_DONE_WRITE}`);
    actions.openPanel(null);
    actions.openLink(HALF_DONE_WRITE, says.watch);
  };
  return (
    <p className="not-yet">
      {shares ? says.notYet : says.notEven}{' '}
      <a href={`#${HALF_DONE_WRITE}`} onClick={follow}>
        {says.seeRun}
      </a>{' '}
      <small>{says.comeBack}</small>
    </p>
  );
}

function WhileCut({ agreement }: { readonly agreement: Agreement }) {
  const words = useWords();
  const says = useTunableWords();
  const { cuts, copies, write, read } = agreement;
  return (
    <>
      <h3>
        {says.whileCut} <small>({says.noticed})</small>
      </h3>
      {cuts.length === 0 ? (
        <p>{says.tooFew({ write: write.need, read: read.need })}</p>
      ) : (
        <ul className="cut-lines">
          {cuts.map((cut) => (
            <li key={cut.id}>{cutText(words, says, cut, copies.length)}</li>
          ))}
        </ul>
      )}
      <p className="second">
        {says.payNeedsBoth} {storiesMayPart(agreement) && says.storiesPart}
      </p>
    </>
  );
}

/** Folded: the two numbers and their consequences come first. */
function Rest({ tuner }: { readonly tuner: Tuner }) {
  const says = useTunableWords();
  const { origin, patience, copiesByHand } = tuner.tunable;
  const untouched = !patience.byHand && !copiesByHand && !Object.values(origin).includes('hand');
  return (
    <>
      <details className="tunable-rest">
        <summary>
          <b>{says.upkeep}</b>
        </summary>
        <Upkeep tuner={tuner} />
      </details>
      <div className="panel-buttons">
        <button type="button" className="button quiet" disabled={untouched} onClick={tuner.reset}>
          {says.reset}
        </button>
      </div>
    </>
  );
}
