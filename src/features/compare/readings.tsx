import { useState } from 'react';
import { isMet, readingsOfConditions } from '../../engine/internal.ts';
import { loadControls } from '../../i18n/controls/load.ts';
import { useShell } from '../../kit/context.ts';
import { useLazy } from '../../kit/lazy.ts';
import { useScoreboard } from '../../kit/scoreboard.ts';
import { formatReading } from '../../i18n/readings.ts';
import { useReadings } from '../../kit/system.ts';
import { GradeMark } from '../../views/meters/grade-mark.tsx';
import './readings.css';

/** The columns of a system's table, under the compared run that `runName` names. */
export function RunReadings({ runName }: { readonly runName: string }) {
  const { app, screen } = useShell();
  const words = useLazy(loadControls);
  const text = words?.readings;
  const { rows, readings, labelOf } = useScoreboard(words?.cases);
  const measured = useReadings(
    [
      ...rows.map(({ reading }) => reading),
      ...readingsOfConditions(rows.flatMap(({ must }) => (must ? [must] : []))),
    ],
    readings,
  );
  // During a seek, keep showing the last measured figures, dimmed.
  const [last, setLast] = useState(measured);
  if (measured && JSON.stringify(measured) !== JSON.stringify(last)) setLast(measured);
  const values = measured ?? last;
  if (!text || rows.length === 0) return null;
  return (
    <ul
      className="run-readings"
      aria-busy={measured === null}
      aria-label={`${text.label}: ${runName}`}
    >
      {rows.map(({ reading, must }) => {
        const value = values?.[reading] ?? null;
        const grade = must && value !== null ? (isMet(must, values!) ? 'good' : 'bad') : undefined;
        const label = labelOf(reading);
        return (
          <li key={reading}>
            <button
              type="button"
              data-grade={grade}
              title={label}
              onClick={() => {
                screen.setState({ casesMetric: reading });
                app.actions.openPanel('cases');
              }}
            >
              <span>{label}</span>{' '}
              <b>
                {grade && <GradeMark grade={grade} />}
                {formatReading(readings[reading]!, value)}
              </b>
              {grade && <span className="sr-only">, {text[grade]}</span>}
            </button>
          </li>
        );
      })}
    </ul>
  );
}
