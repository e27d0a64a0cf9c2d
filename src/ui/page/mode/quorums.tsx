import { isSerial } from '../../../engine/internal.ts';
import { enabledBugs } from '../../../store/run/fault-status.ts';
import type { Tunable } from '../../../store/run/tunable.ts';
import type { Messages } from '../../../i18n/en.ts';
import { useActions, useApp, useMessages } from '../../base/context.ts';
import { useBreakpoint } from '../../base/use-breakpoint.ts';
import { BothPay } from '../phones/both-pay.tsx';
import { useTuner } from '../../panels/tunable/use-tunable.ts';
import { GradeMark } from '../dashboard/grade-mark.tsx';

/** Says whether quorums overlap. Even if R + W > N, sloppy or region-local quorums may miss each other. */
function overlapOf(
  { tunable: messages }: Messages,
  { agreement, values }: Tunable,
  hasBug: boolean,
) {
  const { shared, standIns, read, write, copies } = agreement;
  if (values.write === 'SERIAL' && !isSerial(values.read) && !hasBug)
    return shared > 0
      ? ({ grade: 'good', text: messages.paxosWrites } as const)
      : ({ grade: 'partial', text: messages.paxosStaleReads } as const);
  if (isSerial(values.write) && !hasBug)
    return shared > 0 && isSerial(values.read)
      ? ({ grade: 'good', text: messages.paxos } as const)
      : ({ grade: 'partial', text: messages.localPaxos } as const);
  if (shared > 0 && !standIns) return { grade: 'good', text: messages.overlap } as const;
  const isAbove = read.need + write.need > copies.length;
  return { grade: 'partial', text: isAbove ? messages.mayMissAnyway : messages.mayMiss } as const;
}

type Level = Tunable['values']['read'];

const upTo = (most: number): number[] => Array.from({ length: most }, (_, index) => index + 1);

export function Quorums() {
  const words = useMessages();
  const { openPanel } = useActions();
  const tuner = useTuner();
  const hasBug = useApp(({ scenario }) => enabledBugs(scenario).length > 0);
  // On a phone the bar folds this button away, but a quorum's lost update should take one press.
  const isCompact = useBreakpoint('compact');
  if (!tuner) return null;
  const { tunable: messages } = words;
  const { agreement, values, levels } = tuner.tunable;
  const { kept: replication, copies } = agreement;
  // With a per-region replication factor, N changes in multiples of the number of regions.
  const step = copies.length / replication.count;
  const { grade, text } = overlapOf(words, tuner.tunable, hasBug);
  return (
    <>
      <Choice
        letter="N"
        means={messages.letters.n}
        value={copies.length}
        options={upTo(replication.most).map((each) => each * step)}
        choose={(n) => tuner.keep(Number(n) / step)}
      />
      {(['read', 'write'] as const).map((field) => (
        <Choice
          key={field}
          letter={field === 'read' ? 'R' : 'W'}
          means={messages.letters[field]}
          // Show levels such as SERIAL or LOCAL_QUORUM by name, since they are not plain replica counts.
          value={
            agreement[field].where === 'anywhere' && !isSerial(values[field])
              ? agreement[field].need
              : values[field]
          }
          options={[...upTo(copies.length), ...levels.filter((level) => level === 'SERIAL')]}
          choose={(level) => tuner.setLevel(field, level)}
        />
      ))}
      <button
        type="button"
        className="quorums-overlap"
        data-grade={grade}
        onClick={() => openPanel('tunable')}
      >
        <span aria-live="polite">
          <GradeMark grade={grade} />
          {text}
        </span>{' '}
        <span className="quorums-more">{messages.open}</span>
      </button>
      {isCompact && <BothPay />}
    </>
  );
}

function Choice(props: {
  readonly letter: string;
  readonly means: string;
  readonly value: Level;
  readonly options: readonly Level[];
  readonly choose: (value: Level) => void;
}) {
  const { letter, means, value, options } = props;
  const all = options.some((each) => each === value) ? options : [value, ...options];
  return (
    <label title={means}>
      <b>{letter}</b>
      <span className="sr-only">: {means}</span>
      <select
        data-digit={String(value).length === 1}
        value={value}
        onChange={({ target }) => props.choose(all[target.selectedIndex]!)}
      >
        {all.map((each) => (
          <option key={each}>{each}</option>
        ))}
      </select>
    </label>
  );
}
