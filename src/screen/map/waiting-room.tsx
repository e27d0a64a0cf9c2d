/** A map overlay for the waiting room, which queues clients before they are admitted to the system. */
import { count } from '../../i18n/format.ts';
import { useApp } from '../../kit/context.ts';
import { useFlowWords } from '../../wording/use-flows.ts';
import './waiting-room.css';

const COLUMNS = 20;
const ROWS = 3;

/** The number of requests that one person icon stands for: the smallest round number at which all icons fit. */
function scaleOf(waiting: number): number {
  const least = Math.max(1, waiting / (COLUMNS * ROWS));
  const power = 10 ** Math.floor(Math.log10(least));
  return power * [1, 2, 5, 10].find((step) => power * step >= least)!;
}

/** Returns an SVG path that draws `places` person icons in a grid, filled by column from the right. */
const figures = (places: number): string =>
  Array.from({ length: places }, (_, i) => {
    const [x, y] = [10 * (COLUMNS - 1 - Math.floor(i / ROWS)) + 1, 12 * (i % ROWS) + 11];
    return `M${x} ${y}a4 4.5 0 0 1 8 0zm4 -5a2.4 2.4 0 1 1 .01 0z`;
  }).join('');

export function WaitingRoomBox() {
  const text = useFlowWords()?.text.waitingRoom;
  const rate = useApp(({ summary }) => summary.congestion?.rate ?? 0);
  const waiting = useApp(({ summary }) => summary.congestion?.waiting ?? 0);
  if (!text) return null;
  const scale = scaleOf(waiting);
  return (
    <section className="waiting-room" data-map-overlay="" aria-label={text.name}>
      <p>
        <span>{text.name}</span> <b>{text.waiting(count(waiting))}</b>
      </p>
      <svg viewBox={`0 0 ${10 * COLUMNS + 26} ${12 * ROWS}`} aria-hidden="true">
        <path className="waiting-room-free" d={figures(COLUMNS * ROWS)} />
        <path d={figures(Math.ceil(waiting / scale))} />
        <path className="waiting-room-door" d="M204 0v12m0 12v12m0 -18h19m-6 -6l6 6l-6 6" />
      </svg>
      <p>
        <small>{scale > 1 && text.scale(count(scale))}</small> <b>{text.rate(count(rate))}</b>
      </p>
    </section>
  );
}
