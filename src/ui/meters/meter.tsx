import type { ReactNode } from 'react';
import { GradeMark } from './grade-mark.tsx';
import type { MeterBar, MeterContent } from '../wording/meters.ts';
import { EasedPercent } from './eased-percent.tsx';

interface MeterProps {
  readonly kind: 'availability' | 'consistency';
  readonly reading: MeterContent;
  /** The meter's accessible name. It must differ between the meters of compared runs. */
  readonly label: string;
  readonly heading: ReactNode;
  /** The meter shows this content after its other notes. */
  readonly children?: ReactNode;
  /** A button beside the verdict. */
  readonly action?: ReactNode;
}

/**
 * Renders one meter as a card. The card has a percentage or a statement, a bar for each side of a
 * partition, notes, and a verdict.
 */
export function Meter({ kind, reading, label, heading, children, action }: MeterProps) {
  const { gloss, tone, share, statement, bars, notes, hint, verdict } = reading;
  return (
    <section
      className="meter"
      data-meter={kind}
      data-tone={tone}
      data-after-loss={reading.isAfterLoss || undefined}
      aria-label={label}
    >
      <h2>{heading}</h2> {gloss && <p className="meter-gloss">{gloss} </p>}
      {statement === null ? (
        <p className="meter-figure">
          <EasedPercent share={share} />{' '}
        </p>
      ) : (
        <p className="meter-statement">{statement} </p>
      )}
      <div className="meter-details">
        {bars.length > 0 && (
          <ul className="meter-bars">
            {bars.map((bar) => (
              <Bar key={bar.name} bar={bar} />
            ))}
          </ul>
        )}
        {notes.map((note, index) => (
          <p key={index} className="meter-note">
            {note}{' '}
          </p>
        ))}
        {hint && <p className="meter-note meter-hint">{hint} </p>}
        {children}
      </div>
      <div className="meter-foot">
        <p className="meter-verdict" data-grade={verdict.grade}>
          <GradeMark grade={verdict.grade} />
          {verdict.text}
        </p>{' '}
        {action}
      </div>
    </section>
  );
}

function Bar({ bar: { name, colour, share, text } }: { readonly bar: MeterBar }) {
  return (
    <li>
      <span style={{ color: colour }} title={name}>
        {name}
      </span>{' '}
      <span
        className="meter-bar"
        data-full={share === 1 || undefined}
        data-empty={share === null || undefined}
        aria-hidden="true"
      >
        <i style={{ scale: `${share ?? 0} 1` }} />
      </span>
      <b>{text}</b>{' '}
    </li>
  );
}
