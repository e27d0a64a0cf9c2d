/**
 * The opening's two bets. They stand in the bar while it asks for nothing, hold no time, and are marked by what
 * really happened. Whoever does not tap misses nothing.
 */
import { useState } from 'react';
import { useShallow } from 'zustand/shallow';
import { ASHA_AMOUNT } from '../../../store/opening/opening-stages.ts';
import type { State } from '../../../store/state/state.ts';
import type { Messages } from '../../../words/en.ts';
import { rupees } from '../../../words/format.ts';
import { useApp, useWords } from '../../base/context.ts';
import { Mark } from '../../base/icons/icons.tsx';
import './opening-bet.css';

type Option = boolean | number;
type Story = Pick<State, 'beat' | 'asked' | 'facts'>;

interface Bet {
  readonly ask: 'paid' | 'left';
  readonly isOpen: boolean;
  readonly options: readonly Option[];
  /** Null: the run has not said yet. */
  readonly right: Option | null;
}

function betAt({ beat, asked, facts }: Story): Bet | null {
  if (!facts) return null;
  if (beat === 'refused') {
    const outcome = facts.asha?.outcome ?? null;
    // Pending is neither yes nor no.
    const right = outcome === null || outcome === 'unknown' ? null : outcome === 'ok';
    return { ask: 'paid', isOpen: outcome === null, options: [true, false], right };
  }
  const [before, his] = [facts.check?.left ?? null, facts.ravi?.amount];
  if (beat === 'rule' || before === null || his === undefined) return null;
  return {
    ask: 'left',
    isOpen: beat === 'replay' || beat === 'verdict' || asked === 'repair',
    options: [before - ASHA_AMOUNT - his, before - ASHA_AMOUNT, before - his],
    right: beat === 'settled' ? facts.settled : null,
  };
}

const optionText = ({ bets }: Messages, option: Option): string =>
  typeof option === 'number' ? rupees(option) : option ? bets.yes : bets.no;

export function OpeningBet() {
  const bet = betAt(useApp(useShallow(({ beat, asked, facts }) => ({ beat, asked, facts }))));
  return bet && <Asked key={bet.ask} {...bet} />;
}

function Asked({ ask, isOpen, options, right }: Bet) {
  const words = useWords();
  const [chosen, setChosen] = useState<Option | null>(null);
  const isMarked = chosen !== null && right !== null;
  return (
    <>
      <output className="opening-mark">
        {isMarked && <Mark kind={chosen === right ? 'paid' : 'failed'} />}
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
              // The second press of a double click was meant for the button that stood here.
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
