/** The reader answers for two machines, and the checker judges both worlds. */
import { useState } from 'react';
import type { Answers, WorldJudged } from '../../../engine/index.ts';
import { list } from '../../../words/format.ts';
import { personName, placeName } from '../../../words/names.ts';
import { useApp } from '../../base/context.ts';
import { usePlayer } from '../../panels/learn/kit.ts';
import { Tick } from '../../panels/learn/tick.tsx';
import { useEntry } from './step.ts';
import type { StepProps } from './step.ts';

const isSound = ({ oneStory, refused }: WorldJudged): boolean => oneStory && refused.length === 0;

export function Desk({ tongue: { words, says: all }, progress }: StepProps) {
  const { desk: says } = all;
  const player = usePlayer();
  const entry = useEntry<HTMLDivElement>();
  const clients = useApp((state) => state.scenario.clients);
  const [given, setGiven] = useState<Partial<Answers>>({});
  const desk = progress.marks[progress.step]?.desk;
  const judged = desk?.judged ?? [];
  const [payment, check] = [clients[0], clients.at(-1)].map((client) => ({
    name: personName(words, client?.id ?? ''),
    place: placeName(words, client?.host ?? ''),
  }));
  const asker = { payment: payment!, check: check! };
  const positionOf = ({ confirms, tells }: Partial<Answers>): number =>
    judged.findIndex(({ answers }) => answers.confirms === confirms && answers.tells === tells);
  const give = (answer: Partial<Answers>): void => {
    const next = { ...given, ...answer };
    setGiven(next);
    if (positionOf(next) >= 0) player.answer(positionOf(next));
  };
  const row = <Field extends keyof Answers>(
    field: Field,
    label: string,
    text: (value: Answers[Field]) => string,
  ) => (
    <fieldset className="lesson-choice">
      <legend>{label}</legend>
      {[...new Set(judged.map(({ answers }) => answers[field]))].map((value) => (
        <button
          key={String(value)}
          type="button"
          aria-pressed={given[field] === value}
          onClick={() => give({ [field]: value })}
        >
          {text(value)}
        </button>
      ))}
    </fieldset>
  );
  const lostIn = ({ oneStory, refused }: WorldJudged): string => {
    const names = refused.map((request) => asker[request].name);
    const lost = [
      ...(oneStory ? [] : [says.lostC]),
      ...(names.length > 0 ? [says.lostA({ names: list(names, words.and) })] : []),
    ];
    return lost.join(' ') || says.sound;
  };
  const worlds = judged[positionOf(given)]?.worlds;
  const isOver = judged.length > 0 && progress.tried.length === judged.length;
  return (
    <div ref={entry} tabIndex={-1} className="lesson-below lesson-desk">
      {row('confirms', says.tells(asker.payment), (yes) =>
        yes ? words.outcome.paid : says.refuses,
      )}
      {row('tells', says.tells(asker.check), (sees) =>
        sees === null ? says.refuses : words.outcome.sees({ sees }),
      )}
      <div aria-live="polite" aria-atomic="true">
        <div className="lesson-worlds">
          {[says.pays(asker.payment), says.paysNot(asker.payment)].map((name, index) => {
            const world = worlds?.[index];
            return (
              <p key={name}>
                <b>
                  <Tick is={world ? (isSound(world) ? 'met' : 'wrong') : 'open'} /> {name}
                </b>{' '}
                {world && lostIn(world)}
              </p>
            );
          })}
        </div>
        <p className="lesson-seeds">
          {says.tried({ n: progress.tried.length, of: judged.length })}{' '}
          {isOver && !judged.some((one) => one.worlds.every(isSound)) && <b>{says.none}</b>}
        </p>
      </div>
    </div>
  );
}
