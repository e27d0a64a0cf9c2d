import { PLAYGROUNDS, currentPlayground } from '../../app/state/destinations.ts';
import { useActions, useApp } from '../kit/context.ts';
import { latencyLineText } from '../wording/latency-line.ts';
import { NavigationLink } from '../navigation/link.tsx';
import { useOtherModeResults } from './use-other-mode.ts';
import type { DashboardViewProps } from './view.ts';
import './latency-line.css';

/**
 * The playground that the latency line links to, so that the user can see realistic latencies. It
 * is the first map of India in the map chooser.
 */
const INDIA = 'india-five-cities';

/** Shows the current median latency, with any notes that are needed to interpret it correctly. */
export function LatencyLine({ view, runName }: DashboardViewProps & { readonly runName?: string }) {
  const text = view.text.latency;
  const { figures, note, isMainFigure } = latencyLineText(view, useOtherModeResults(view));
  const { openPlayground } = useActions();
  const offersIndia = useApp(
    (state) => currentPlayground(state) === 'mumbai' && state.lock === 'none' && !state.embedded,
  );
  const isAlone = runName === undefined;
  return (
    <section
      className="latency-line"
      data-main={(isMainFigure && isAlone) || undefined}
      aria-label={isAlone ? text.term : `${text.term}: ${runName}`}
    >
      <h2 title={text.gloss}>{text.term}</h2>{' '}
      {figures.map(({ time, label }) => (
        <p key={label} className="latency-figure">
          <b>{time}</b> {label}{' '}
        </p>
      ))}
      <p className="latency-note">
        {note}{' '}
        {isMainFigure && isAlone && offersIndia && (
          <NavigationLink
            to={PLAYGROUNDS[INDIA]}
            current={false}
            onNavigate={() => openPlayground(INDIA)}
          >
            {text.india}
          </NavigationLink>
        )}
      </p>
    </section>
  );
}
