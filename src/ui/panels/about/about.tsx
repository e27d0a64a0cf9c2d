/** About this run: what the machine drew, what hands chose, and the way to another seed. */
import { useShallow } from 'zustand/shallow';
import type { Intervention } from '../../../engine/index.ts';
import { mistakesIn } from '../../../store/run/broken.ts';
import { isToldByHand } from '../../../store/run/hands.ts';
import type { ShownAct } from '../../../store/run/hands.ts';
import { ruleNow } from '../../../store/run/main-service.ts';
import { OPENING_SCENARIO, OPENING_SEED } from '../../../store/opening/opening.ts';
import type { Messages } from '../../../words/en.ts';
import type { PanelMessages } from '../../../words/load-panels.ts';
import { loadHands } from '../../../words/load-hands.ts';
import { fibreName, personName, placeName } from '../../../words/names.ts';
import { list } from '../../../words/format.ts';
import { handText } from '../../told/hand-text.ts';
import { amountIn, askedAs } from '../../told/phone-text.ts';
import { tongueOf } from '../../told/tongue.ts';
import { useActions, useApp, useShell, useWords } from '../../base/context.ts';
import { usePanelPart } from '../../base/late.ts';
import { HashAt } from '../hash-at.tsx';
import { rows } from '../model/rows.ts';
import { usePanelWords } from '../panel-words.tsx';
import { Panel } from '../../base/panel/panel.tsx';

export function AboutPanel() {
  const words = useWords();
  const says = usePanelWords();
  const actions = useActions();
  const { language } = useShell();
  const [run, scenario, mode, now] = useApp(
    useShallow((state) => [state.run, state.scenario, state.mode, ruleNow(state)]),
  );
  const start = Object.values(scenario.services)
    .flatMap((service) => Object.values(service.initial))
    .at(0);
  const bugs = mistakesIn(scenario);
  const pinned = run.scenario === OPENING_SCENARIO && run.seed === OPENING_SEED;
  return (
    <Panel title={says.about.title}>
      <p>{says.about.real({ system: words.rules[now].system })}</p>
      {bugs.length > 0 && <p>{says.about.broken({ bugs })}</p>}
      <dl>
        <dt>{says.about.seed}</dt>
        <dd>{run.seed}</dd>
        <dt>{says.about.rule}</dt>
        <dd>{words.rules[mode].choice}</dd>
        <dt>{says.about.replicas}</dt>
        <dd>
          {list(
            scenario.hosts.map((host) => placeName(words, host.id)),
            words.and,
          )}
        </dd>
        <HashAt />
        <dt>{says.about.revision}</dt>
        <dd>{run.engineRevision}</dd>
      </dl>
      <p className="second">{says.about.same}</p>
      <h3>{says.about.chosen}</h3>
      <p>
        {start !== undefined && `${says.about.start({ amount: start })} `}
        {pinned ? says.about.pinned : says.about.drawn}
      </p>
      {scenario.timeline.length > 0 && (
        <>
          <h3>{says.about.timeline}</h3>
          <Acts acts={scenario.timeline} />
        </>
      )}
      <h3>{says.about.acts}</h3>
      {run.interventions.length === 0 && <p>{says.about.noActs}</p>}
      <Acts acts={run.interventions} />
      <button
        type="button"
        className="button"
        onClick={() => {
          actions.openPanel(null);
          actions.anotherSeed();
        }}
      >
        {says.about.another}
      </button>
      <button type="button" className="button quiet" onClick={() => actions.openPanel('model')}>
        {rows.model.label[language].title}
      </button>
      <p className="second">
        <a href="NOTICE.txt">{says.about.notice}</a>
      </p>
    </Panel>
  );
}

/** Acts as they happen: a file may list its own in any order. */
function Acts({ acts }: { readonly acts: readonly Intervention[] }) {
  const words = useWords();
  const says = usePanelWords();
  return (
    <ol className="acts">
      {acts
        .toSorted((a, b) => a.at - b.at)
        .map((act, i) => (
          <li key={i}>{isToldByHand(act) ? <Fault act={act} /> : actText(words, says, act)}</li>
        ))}
    </ol>
  );
}

/** A fault of Break more, named as where it is taken back: by sentences that come with it. */
function Fault({ act }: { readonly act: Intervention }) {
  const words = useWords();
  const { about } = usePanelWords();
  const hands = usePanelPart(loadHands);
  const scenario = useApp((state) => state.scenario);
  const what = hands && handText(tongueOf(words, hands, scenario), 'undone', act);
  return what === null ? null : about.act.fault({ at: act.at, what });
}

/** One recorded act, with its moment. */
function actText(
  words: Messages,
  panel: PanelMessages,
  act: Extract<Intervention, { kind: ShownAct }>,
): string {
  const says = panel.about.act;
  const { at } = act;
  if (act.kind !== 'invoke') {
    const cables = act.fibres.map((id) => fibreName(words, id));
    return says[act.kind]({ at, what: list(cables, words.and) });
  }
  const who = personName(words, act.client);
  if (act.act.kind === 'check') return says.check({ at, who });
  const { change } = act.act;
  return says[askedAs(change)]({ at, who, amount: amountIn(change) });
}
