/** What a system came to: one sentence, the same for every system, and the way to its evidence. */
import { useShallow } from 'zustand/shallow';
import { ruleNow } from '../../../store/run/main-service.ts';
import type { Slice, State } from '../../../store/state/state.ts';
import type { Messages } from '../../../words/en.ts';
import { duration } from '../../../words/format.ts';
import type { LaneMessages } from '../../../words/load-lanes.ts';
import { ToolIcon, TrackIcon } from '../../base/icons/icons.tsx';
import { answeredRows } from '../../told/counts.ts';
import { useActions, useApp, useShell, useWords } from '../../base/context.ts';
import { shortRule } from './rule-name.tsx';
import { toldOf } from './told.ts';
import { Working } from './working.tsx';

interface Ending {
  readonly says: LaneMessages;
  /** It stands among the others, away from its map. */
  readonly named?: boolean;
}

export function End({ says, named = false }: Ending) {
  const { words, own } = useShell();
  const mode = useApp(ruleNow);
  const isOnItsWay = useApp(({ replaying }) => replaying === 'blank');
  if (isOnItsWay) return <Working name={named && !own ? shortRule(words, mode) : undefined} />;
  return own ? <own.lanes.End named={named} /> : <CameTo says={says} named={named} />;
}

function CameTo({ says, named }: Required<Ending>) {
  const words = useWords();
  const actions = useActions();
  const [scenario, slice] = useApp(useShallow((state) => [state.scenario, state.slice]));
  const mode = useApp(ruleNow);
  const told = toldOf(slice);
  const { p50: took } = slice.meters.latency.write;
  const kind = told.answered === 0 ? 'unknown' : TRACKS[told.story];
  const facts = [
    // Where two contradict themselves, this tells how far each can be believed.
    told.checks > 0 && says.stale(told),
    answersText(words, says, { scenario, slice }),
    slice.meters.latency.write.count > 1 && paymentsText(says, slice.meters.latency.write),
  ].filter((fact) => fact !== false);
  return (
    <button
      type="button"
      className="lane-end"
      data-verdict={kind}
      onClick={() => actions.openPanel('why')}
    >
      <TrackIcon kind={kind} />
      <span>
        {named && <b>{shortRule(words, mode)}: </b>}
        <span className="lane-sentence">
          {told.of === 0
            ? says.nobody
            : told.waiting === told.of
              ? says.waits
              : says.sentence(told)}
        </span>
        {facts.length > 0 && <small>{facts.join(' · ')}</small>}
      </span>
      {took !== null && (
        <span className="lane-price">
          <b>{duration(took)}</b> <small>{says.aPayment}</small>
        </span>
      )}
      <ToolIcon kind="onward" />
    </button>
  );
}

/** Of fewer no percentile is told, and what each phone was told stands above. */
const ENOUGH = 20;

/**
 * What the sentence's count of answers hides. Under a cut each side has its own, as in the meters: the
 * north's would hide a dead south. Else it is how many still wait.
 */
export function answersText(
  words: Messages,
  says: LaneMessages,
  seen: Pick<State, 'scenario' | 'slice'>,
): string | false {
  const { of, waiting } = toldOf(seen.slice);
  if (of < ENOUGH || seen.slice.groups.length < 2) {
    return waiting > 0 && waiting < of && says.waiting({ waiting });
  }
  const sides = answeredRows(words, seen).map(
    ({ name, answered, closed }) => `${name}\u00a0${words.meters.ratio({ answered, of: closed })}`,
  );
  return says.sides({ sides });
}

/** How long those took that were answered. */
export function paymentsText(
  says: LaneMessages,
  { count: n, p50: half, p99: most, max: slowest }: Slice['meters']['latency']['write'],
): string | false {
  if (half === null || most === null || slowest === null) return false;
  return n < ENOUGH ? says.fewPayments({ n, slowest }) : says.payments({ n, half, most });
}

const TRACKS = { one: 'fits', unknown: 'unknown', broken: 'contradicts' } as const;
