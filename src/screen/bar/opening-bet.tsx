/** The guided intro's two optional prediction questions, graded against the run's actual result. */
import { useState } from 'react';
import { useShallow } from 'zustand/shallow';
import { ASHA_AMOUNT } from '../../features/opening/state/opening-steps.ts';
import type { State } from '../../app/state/state.ts';
import type { Messages } from '../../i18n/en.ts';
import { rupees } from '../../i18n/format.ts';
import { useApp, useMessages } from '../../kit/context.ts';
import { OutcomeMark } from '../../kit/icons/icons.tsx';
import './opening-bet.css';

type Option = boolean | number;
type OpeningState = Pick<State, 'openingStep' | 'asked' | 'facts'>;

interface Bet {
  readonly ask: 'paid' | 'left';
  readonly isOpen: boolean;
  readonly options: readonly Option[];
  /** The correct answer, or null until the run has produced it. */
  readonly right: Option | null;
}

function betAt({ openingStep, asked, facts }: OpeningState): Bet | null {
  if (!facts) return null;
  if (openingStep === 'refused') {
    const outcome = facts.asha?.outcome ?? null;
    // The correct answer to "Will the payment succeed?". Null while it is in progress or if its outcome is unknown.
    const right = outcome === null || outcome === 'unknown' ? null : outcome === 'ok';
    return { ask: 'paid', isOpen: outcome === null, options: [true, false], right };
  }
  const [before, raviAmount] = [facts.check?.left ?? null, facts.ravi?.amount];
  if (openingStep === 'rule' || before === null || raviAmount === undefined) return null;
  return {
    ask: 'left',
    isOpen: openingStep === 'replay' || openingStep === 'verdict' || asked === 'repair',
    options: [before - ASHA_AMOUNT - raviAmount, before - ASHA_AMOUNT, before - raviAmount],
    right: openingStep === 'settled' ? facts.settled : null,
  };
}

const optionText = ({ bets }: Messages, option: Option): string =>
  typeof option === 'number' ? rupees(option) : option ? bets.yes : bets.no;

export function OpeningBet() {
  const bet = betAt(
    useApp(useShallow(({ openingStep, asked, facts }) => ({ openingStep, asked, facts }))),
  );
  return bet && <BetQuestion key={bet.ask} {...bet} />;
}

function BetQuestion({ ask, isOpen, options, right }: Bet) {
  const words = useMessages();
  const [chosen, setChosen] = useState<Option | null>(null);
  const isMarked = chosen !== null && right !== null;
  return (
    <>
      <output className="opening-mark">
        {isMarked && <OutcomeMark kind={chosen === right ? 'paid' : 'failed'} />}
        {isMarked &&
          words.bets[chosen === right ? 'right' : 'wrong']({
            said: optionText(words, chosen),
            right: optionText(words, right),
          })}
      </output>
      {isOpen && (
        <fieldset className="opening-bet" aria-label={words.bets[ask]}>
          <b aria-hidden="true">{words.bets[ask]}</b>
          {options.map((option) => (
            <button
              key={String(option)}
              type="button"
              aria-pressed={option === chosen}
              // Ignore the second click of a double click: it was aimed at the button previously in this spot.
              onClick={({ detail }) => detail < 2 && setChosen(option)}
            >
              {optionText(words, option)}
            </button>
          ))}
        </fieldset>
      )}
    </>
  );
}
