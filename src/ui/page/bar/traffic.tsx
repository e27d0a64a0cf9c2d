import { useId, useRef } from 'react';
import { useShallow } from 'zustand/shallow';
import {
  TRAFFIC_LEVELS,
  clientsAt,
  levelOfSize,
  crowdSize,
  hasScriptedClients,
} from '../../../store/run/traffic.ts';
import type { TrafficLevel } from '../../../store/state/state.ts';
import { useActions, useApp, useScreen, useMessages } from '../../base/context.ts';
import './traffic.css';

export function TrafficChoice() {
  const text = useMessages().traffic;
  const { setTraffic } = useActions();
  const id = useId();
  const pointed = useRef(false);
  const room = useScreen((state) => state.room);
  const shown = useApp((state) => state.run);
  const [size, scripted] = useApp(
    useShallow(({ run, scenario }) => [
      // Read the number of background clients from `run` first, since `scenario` is stale until the run is replayed.
      scenario.crowd && (crowdSize(run) ?? scenario.crowd.size),
      hasScriptedClients(scenario),
    ]),
  );
  if (size === undefined) return null;
  const now = levelOfSize(size);
  const name = (level: TrafficLevel) => (level === 'off' && scripted ? text.scripted : text[level]);
  // Presenter view's large font leaves no space for three radio buttons, so use a dropdown.
  if (room) {
    return (
      <select
        className="traffic-menu"
        aria-label={text.label}
        value={now ?? ''}
        onPointerDown={() => (pointed.current = true)}
        onBlur={() => (pointed.current = false)}
        onChange={({ target }) => {
          setTraffic(target.value as TrafficLevel);
          // Blur after a click or tap, or a presentation remote's keys would change this dropdown's value.
          if (pointed.current) target.blur();
        }}
      >
        {!now && <option value="" disabled>{`${text.label}: ${size}`}</option>}
        {TRAFFIC_LEVELS.map((level) => (
          <option key={level} value={level}>{`${text.label}: ${name(level)}`}</option>
        ))}
      </select>
    );
  }
  return (
    <div className="traffic" role="radiogroup" aria-labelledby={id}>
      <span id={id} className="traffic-label">
        {now ? text.label : `${text.label}: ${size}`}
      </span>
      <span className="traffic-levels">
        {TRAFFIC_LEVELS.map((level) => (
          <label
            key={level}
            title={text.clients({ n: level === now ? size : clientsAt(shown, level) })}
          >
            <input
              type="radio"
              name={id}
              checked={level === now}
              onChange={() => setTraffic(level)}
            />
            <span>{name(level)}</span>
          </label>
        ))}
      </span>
    </div>
  );
}
