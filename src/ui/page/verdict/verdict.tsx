/** The indicator board: one lit sentence, what it rests on, and the meters under a rule. */
import { useMemo } from 'react';
import { useShallow } from 'zustand/shallow';
import type { OperationRecord, Verdict as EngineVerdict } from '../../../engine/index.ts';
import { lookedAt } from '../../../store/run/looked.ts';
import { outcomesOf, witnessesOf } from '../../../store/run/recounts.ts';
import type { State } from '../../../store/state/state.ts';
import type { Messages } from '../../../words/en.ts';
import { ToolIcon, TrackIcon } from '../../base/icons/icons.tsx';
import type { Track } from '../../base/icons/icons.tsx';
import { oversold } from '../../told/oversold.ts';
import { amountAsked, balanceTold } from '../../told/phone-text.ts';
import { loadMetersOfBoard } from '../../panels/meters/late-meters.ts';
import { LatePanel } from '../../base/panel/late-panel.tsx';
import { Replaying } from '../../base/replaying.tsx';
import { useActions, useApp, useWords } from '../../base/context.ts';
import {
  answersOf,
  caseOf,
  clientName,
  oneOrder,
  plainHeadline,
  violationText,
} from '../../told/evidence.ts';
import type { Case } from '../../told/evidence.ts';

const STATIONS = 3;
/** Letters that fit on one line of the board at rest; a longer sentence is set smaller. */
const ONE_LINE = 30;

export function Verdict() {
  const words = useWords();
  const actions = useActions();
  const [scenario, opening, slice] = useApp(
    useShallow((state) => [state.scenario, state.beat !== null, state.slice]),
  );
  const { operations, violations, verdict, agree } = slice;
  const first = violations[0];
  const all = useMemo(() => {
    const told = first ? witnessesOf(first, operations) : [];
    return caseOf(words, scenario, opening ? operations : told);
  }, [words, scenario, operations, opening, first]);
  const outcomes = useMemo(() => outcomesOf(operations), [operations]);
  const order = useMemo(
    () => (verdict === 'ok' && opening ? oneOrder(operations) : null),
    [operations, verdict, opening],
  );
  // What merges is no register: copies may tell different stories, and none of them is wrong.
  const { merges } = lookedAt(scenario);
  const sold = useMemo(() => oversold({ scenario, slice }), [scenario, slice]);
  const kind =
    merges && !sold ? 'unknown' : trackOf(sold ? 'violated' : verdict, outcomes.answered);
  const text = useMemo(() => first && violationText(all, first), [all, first]);
  const { nowAgreeShort, nowDiffer } = words.verdict;
  const merged = sold ? words.verdict.paidFrom(sold) : agree ? nowAgreeShort : nowDiffer;
  const headline = merges ? merged : (text?.headline ?? plainHeadline(words, verdict, outcomes));
  return (
    <section
      className="board"
      data-verdict={kind}
      data-rest={!opening}
      aria-label={words.verdict.label}
    >
      <Replaying />
      <div className="verdict">
        <TrackIcon kind={kind} />
        <p className="verdict-line" data-long={headline.length > ONE_LINE} aria-live="polite">
          {headline}
        </p>
        <p className="verdict-small">
          {text ? (
            <Tenses detail={text.detail} />
          ) : (
            <Checked operations={operations} term={!merges && !opening} />
          )}
        </p>
        {(first || (!opening && outcomes.answered > 0)) && (
          <button type="button" className="verdict-why" onClick={() => actions.openPanel('why')}>
            <span>{words.verdict.seeWhy}</span>
            <ToolIcon kind="onward" />
          </button>
        )}
      </div>
      {opening && order && kind === 'fits' && <Story all={all} order={order} />}
      {!opening && <LatePanel load={loadMetersOfBoard} />}
    </section>
  );
}

function trackOf(verdict: EngineVerdict, answers: number): Track {
  if (verdict === 'violated') return 'contradicts';
  return verdict === 'unknown' || answers === 0 ? 'unknown' : 'fits';
}

/** How many answers the verdict rests on; the number opens them. Nothing, while it rests on none. */
function Checked(props: {
  readonly operations: readonly OperationRecord[];
  /** By its name, which the introduction has not explained yet. */
  readonly term: boolean;
}) {
  const { operations, term } = props;
  const words = useWords();
  const actions = useActions();
  const { answered, unknown: pending } = outcomesOf(operations);
  if (answered === 0 && pending === 0) return null;
  return (
    <>
      <button
        type="button"
        className="number"
        onClick={() =>
          actions.openPanel(
            'operations',
            answersOf(operations).map((one) => one.id),
          )
        }
      >
        {words.verdict.checked({ answers: answered })}
      </button>
      {(pending > 0 || term) && ' · '}
      {pending > 0 && words.verdict.notKnownWhy({ pending })}
      {pending === 0 && term && (
        <button type="button" className="number" onClick={() => actions.openPanel('cap')}>
          {words.verdict.term}
        </button>
      )}
    </>
  );
}

/** Two tenses once there was a repair to look back from: how it is now, and what this run saw. */
function Tenses({ detail }: { readonly detail: string }) {
  const words = useWords();
  const actions = useActions();
  const [beat, { agree, convergedAt, operations, violations }] = useApp(
    useShallow((state) => [state.beat, state.slice]),
  );
  const others = useApp((state) => othersDiffering(state));
  const first = violations[0];
  if (!first || (beat !== null && beat !== 'settled' && beat !== 'end')) return detail;
  // Payments after the repair make copies differ and agree anew: then no "since" holds.
  const paidSince = (time: number): boolean =>
    operations.findLast((one) => one.op.f !== 'read' && one.finishedAt > time) !== undefined;
  const agreed = (): string =>
    convergedAt === null || paidSince(convergedAt)
      ? words.verdict.nowAgreeShort
      : words.verdict.nowAgree({ since: convergedAt });
  return (
    <>
      {agree ? agreed() : differText(words, others)}{' '}
      <button type="button" className="number" onClick={() => actions.openPanel('why')}>
        {words.verdict.thisRun({ contradictions: violations.length, first: first.time })}
      </button>
    </>
  );
}

/**
 * How many wallets differ, where none of them is a phone's on the page; null where one of theirs does,
 * where there are no phones, and where not all that differ are listed.
 */
function othersDiffering({ scenario, slice }: Pick<State, 'scenario' | 'slice'>) {
  const { keys, differing } = slice.meters.divergence;
  const own = slice.phones.map((phone) => scenario.clients.find(({ id }) => id === phone.client));
  const ours = differing.some(({ service, key }) =>
    own.some((client) => client?.service === service && client.key === key),
  );
  return own.length === 0 || ours || keys === 0 || keys > differing.length ? null : keys;
}

const differText = ({ verdict }: Messages, others: number | null): string =>
  others === null ? verdict.nowDiffer : verdict.nowOthers({ n: others });

/** The proof in one glance: the last answers in the order that explains them. */
function Story({ all, order }: { readonly all: Case; readonly order: readonly OperationRecord[] }) {
  return (
    <ol className="story only-wide" aria-label={all.words.verdict.story}>
      {order.slice(-STATIONS).map((one) => (
        <li key={one.id}>{station(all, one)}</li>
      ))}
    </ol>
  );
}

function station(all: Case, one: OperationRecord): string {
  const { steps } = all.words.verdict;
  const name = clientName(all, one);
  const told = balanceTold(one) ?? 0;
  if (one.outcome === 'declined') return steps.declined({ name, left: told });
  return one.op.f === 'read'
    ? steps.saw({ name, sees: told })
    : steps.paid({ name, amount: amountAsked(one) });
}
