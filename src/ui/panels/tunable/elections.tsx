/** Raft's election timeout and heartbeat. They are settings of the run, so a change replays it and a link keeps them. */
import { useMemo } from 'react';
import { useShallow } from 'zustand/shallow';
import { resolveScenario } from '../../../engine/index.ts';
import type { Micros } from '../../../engine/index.ts';
import { raftTiming } from '../../../engine/internal.ts';
import { loadTunable } from '../../../i18n/catalogues.ts';
import { focusOf } from '../../../store/run/focus.ts';
import { currentMode, isVoted } from '../../../store/run/main-service.ts';
import { QuietButton } from '../../base/buttons.tsx';
import { useActions, useApp } from '../../base/context.ts';
import { Select } from '../../base/inputs.tsx';
import { usePanelChunk } from '../../base/lazy.ts';
import { Panel } from '../../base/panel/panel.tsx';
import './tunable.css';

/** The lower ends. A timeout is drawn from up to twice that, as in the Raft paper and etcd. */
const TIMEOUTS: readonly Micros[] = [150_000, 400_000, 1_000_000, 2_000_000];
const HEARTBEATS: readonly Micros[] = [25_000, 50_000, 100_000, 250_000, 500_000];

const including = (offered: readonly Micros[], now: Micros): Micros[] =>
  [...new Set([...offered, now])].sort((a, b) => a - b);

export function ElectionsPanel() {
  const words = usePanelChunk(loadTunable);
  const actions = useActions();
  const [run, service, leader, isRaft] = useApp(
    useShallow((state) => [
      state.run,
      focusOf(state.scenario).service,
      state.slice.leader,
      isVoted(currentMode(state)),
    ]),
  );
  // The store's scenario is stale until the run is replayed.
  const timing = useMemo(() => {
    const scenario = resolveScenario(run);
    return raftTiming(scenario.ok ? scenario.value.services[service]?.raft : undefined);
  }, [run, service]);
  if (!words) return null;
  const text = words.elections;
  const { electionTimeoutMin, electionTimeoutMax, heartbeat } = timing;
  const set = (fields: Partial<typeof timing>): void =>
    actions.tune(
      Object.entries(fields).map(([field, value]) => ({
        path: `services.${service}.raft.${field}`,
        value,
      })),
    );
  const crash = (host: string): void => {
    actions.openPanel(null);
    actions.intervene({ kind: 'crash', host });
    actions.play(true);
  };
  return (
    <Panel title={text.title}>
      <div className="tunable">
        {!isRaft && <p className="tunable-other">{text.notRaft}</p>}
        <p>{text.lead}</p>
        <label className="field">
          {text.timeout} <small>({text.timeoutMeans})</small>
          <Select
            value={electionTimeoutMin}
            options={including(TIMEOUTS, electionTimeoutMin).map((min) => [
              min,
              text.range({ min, max: min === electionTimeoutMin ? electionTimeoutMax : 2 * min }),
            ])}
            onChange={(min) => set({ electionTimeoutMin: min, electionTimeoutMax: 2 * min })}
          />
        </label>
        <label className="field">
          {text.heartbeat} <small>({text.heartbeatMeans})</small>
          <Select
            value={heartbeat}
            options={including(HEARTBEATS, heartbeat).map((every) => [
              every,
              words.every({ every }),
            ])}
            onChange={(every) => set({ heartbeat: every })}
          />
        </label>
        <p className="second">{text.replays}</p>
        <div className="panel-buttons">
          <QuietButton disabled={leader === null} onClick={() => crash(leader!)}>
            {text.crash}
          </QuietButton>
        </div>
      </div>
    </Panel>
  );
}
