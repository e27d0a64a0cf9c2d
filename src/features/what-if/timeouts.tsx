/** The timeouts of Raft and of the clients. They are settings of the run, so a change replays it and a link keeps them. */
import { useMemo } from 'react';
import { useShallow } from 'zustand/shallow';
import { resolveScenario } from '../../engine/index.ts';
import type { Micros } from '../../engine/index.ts';
import { raftTiming } from '../../engine/internal.ts';
import { focusOf } from '../../app/run/focus.ts';
import { currentMode, isVoted } from '../../app/run/main-service.ts';
import { useActions, useApp } from '../../kit/context.ts';
import { Select } from '../../kit/inputs.tsx';
import { useTuner } from '../../screen/mode/use-tunable.ts';
import { useTunableWords } from './words.ts';
import { linkTerms } from '../../kit/terms.tsx';
import './quorums/quorums.css';

/** The lower ends. A timeout is drawn from up to twice that, as in the Raft paper and etcd. */
const TIMEOUTS: readonly Micros[] = [150_000, 400_000, 1_000_000, 2_000_000];
const HEARTBEATS: readonly Micros[] = [25_000, 50_000, 100_000, 250_000, 500_000];
const DEADLINES: readonly Micros[] = [
  100_000, 250_000, 500_000, 1_000_000, 2_000_000, 5_000_000, 10_000_000,
];
const RETRIES = [0, 1, 2, 3, 4, 5, 10];

const including = (offered: readonly number[], now: number): number[] =>
  [...new Set([...offered, now])].sort((a, b) => a - b);

export function Timeouts() {
  return (
    <div className="tunable">
      <RaftTimeouts />
      <ClientTimeouts />
    </div>
  );
}

function RaftTimeouts() {
  const words = useTunableWords();
  const actions = useActions();
  const [run, service, isRaft] = useApp(
    useShallow((state) => [
      state.run,
      focusOf(state.scenario).service,
      isVoted(currentMode(state)),
    ]),
  );
  // The store's scenario is stale until the run is replayed.
  const timing = useMemo(() => {
    const scenario = resolveScenario(run);
    return raftTiming(scenario.ok ? scenario.value.services[service]?.raft : undefined);
  }, [run, service]);
  const text = words.elections;
  const { electionTimeoutMin, electionTimeoutMax, heartbeat } = timing;
  const set = (fields: Partial<typeof timing>): void =>
    actions.changeSettings(
      Object.entries(fields).map(([field, value]) => ({
        path: `services.${service}.raft.${field}`,
        value,
      })),
    );
  return linkTerms(
    <>
      {!isRaft && <p className="tunable-other">{text.notRaft}</p>}

      <label className="field">
        {text.timeout} <small>({text.timeoutMeans})</small>
        <Select
          value={electionTimeoutMin}
          options={including(TIMEOUTS, electionTimeoutMin).map((minTimeout) => [
            minTimeout,
            text.range({
              minTimeout,
              maxTimeout: minTimeout === electionTimeoutMin ? electionTimeoutMax : 2 * minTimeout,
            }),
          ])}
          onChange={(min) => set({ electionTimeoutMin: min, electionTimeoutMax: 2 * min })}
        />
      </label>
      <label className="field">
        {text.heartbeat} <small>({text.heartbeatMeans})</small>
        <Select
          value={heartbeat}
          options={including(HEARTBEATS, heartbeat).map((interval) => [
            interval,
            words.every({ interval }),
          ])}
          onChange={(every) => set({ heartbeat: every })}
        />
      </label>
      <p className="second">
        {text.lead} {text.replays}
      </p>
    </>,
  );
}

function ClientTimeouts() {
  const text = useTunableWords();
  const tuner = useTuner();
  if (!tuner || tuner.tunable.clientTimeouts.clientIds.length === 0) return null;
  const field = (
    name: 'deadline' | 'retries',
    offered: readonly number[],
    label: (value: number) => string,
  ) => {
    const now = tuner.tunable.clientTimeouts[name];
    const options = (now === null ? offered : including(offered, now)).map(
      (value) => [value, label(value)] as const,
    );
    return (
      <label className="field">
        {text[`${name}Term`]} <small>({text[name]})</small>
        <Select<number | ''>
          value={now ?? ''}
          options={now === null ? [['', text.differs], ...options] : options}
          onChange={(value) => tuner.setClientTimeout(name, Number(value))}
        />
      </label>
    );
  };
  return (
    <>
      <h3>{text.patience}</h3>
      {field('deadline', DEADLINES, (maxDuration) => text.atMost({ maxDuration }))}
      {field('retries', RETRIES, (retryCount) => text.times({ retryCount }))}
    </>
  );
}
