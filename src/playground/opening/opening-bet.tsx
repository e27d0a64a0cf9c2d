/**
 * The two optional bets of the opening (the guided first-visit introduction). A bet asks the user
 * to predict an outcome, and is graded against the run's actual result.
 */
import type { Messages } from '../../ui/text/en.ts';
import { rupees } from '../../ui/text/format.ts';
import { useApp, useMessages, useShell } from '../../ui/kit/context.ts';
import { OutcomeMark } from '../../ui/kit/icons/icons.tsx';
import { DOUBLE_SPEND } from './double-spend.ts';
import { numericReading } from './readings.ts';
import type { GuidedState } from '../../app/player/script.ts';
import { ANNOUNCED_PROPS } from '../../ui/kit/announced.ts';
import './opening-bet.css';

type Option = boolean | number;

interface Bet {
  readonly question: 'paid' | 'left';
  readonly isOpen: boolean;
  readonly options: readonly Option[];
  /** The correct answer, or null until the run has produced it. */
  readonly correct: Option | null;
}

function betAt({ step, phase, readings }: GuidedState): Bet | null {
  // Accept answers only in a step that waits for the user. In any other step, the question could
  // disappear before the user has answered.
  const isOpen = phase === 'waiting' || step.id === 'verdict';
  if (step.question === 'paid') {
    // The question is "was it paid?". If the payment failed, the correct answer is no. Otherwise
    // leave the answer undecided (null), because a payment that timed out may or may not have taken
    // effect.
    const correct = readings['asha.outcome'] === 'failed' ? false : null;
    return { question: 'paid', isOpen, options: [true, false], correct };
  }
  const balance = numericReading(readings, 'ravi.lastRead');
  if (step.question !== 'left' || balance === null) return null;
  const { asha, ravi } = DOUBLE_SPEND.amounts;
  return {
    question: 'left',
    isOpen,
    options: [balance - asha - ravi, balance - asha, balance - ravi],
    correct: step.id === 'settled' ? numericReading(readings, 'agreedBalance') : null,
  };
}

const optionText = ({ bets }: Messages, option: Option): string =>
  typeof option === 'number' ? rupees(option) : option ? bets.yes : bets.no;

export function OpeningBet() {
  const words = useMessages();
  const { player } = useShell().app;
  const guided = useApp((state) => state.guided);
  const bet = guided && betAt(guided);
  if (!bet) return null;
  const { question, isOpen, options, correct } = bet;
  const chosen = options[guided.chosenOption ?? -1] ?? null;
  const isMarked = chosen !== null && correct !== null;
  return (
    <>
      <output {...ANNOUNCED_PROPS} className="opening-mark">
        {isMarked && <OutcomeMark kind={chosen === correct ? 'paid' : 'failed'} />}
        {isMarked &&
          words.bets[chosen === correct ? 'right' : 'wrong']({
            userGuess: optionText(words, chosen),
            correctAnswer: optionText(words, correct),
          })}
      </output>
      {isOpen && (
        <fieldset className="opening-bet" aria-label={words.bets[question]}>
          <b aria-hidden="true">{words.bets[question]}</b>
          {options.map((option, index) => (
            <button
              key={String(option)}
              type="button"
              aria-pressed={option === chosen}
              // Ignore the second click of a double click. The first click may have been on another
              // button, which this answer then replaced.
              onClick={({ detail }) => detail < 2 && player.choose(index)}
            >
              {optionText(words, option)}
            </button>
          ))}
        </fieldset>
      )}
    </>
  );
}
