/** The reader answers for two machines, and the checker judges both worlds. */
import { useState } from 'react';
import type { Answers, World } from '../../../engine/index.ts';
import { isSound } from '../../../store/lesson/form.ts';
import { list } from '../../../words/format.ts';
import { personName, placeName } from '../../../words/names.ts';
import { useApp } from '../../base/context.ts';
import { usePlayer } from '../../panels/learn/kit.ts';
import { Tick } from '../../panels/learn/tick.tsx';
import { useEntry } from './step.ts';
import type { StepProps } from './step.ts';

export function Desk({ tongue: { words, says: all }, progress }: StepProps) {
  const { desk: says } = all;
  const player = usePlayer();
  const entry = useEntry<HTMLDivElement>();
  const clients = useApp((state) => state.scenario.clients);
  // The first of the two answers: a pair is the player's.
  const [begun, setBegun] = useState<Partial<Answers>>({});
  const desk = progress.marks[progress.step]?.desk;
  const judged = desk?.judged ?? [];
  const position = progress.tried.at(-1) ?? -1;
  const given = judged[position]?.answers ?? begun;
  const about = (id = '') => ({
    name: personName(words, id),
    place: placeName(words, clients.find((client) => client.id === id)?.host ?? ''),
  });
  const [payer, asker] = [about(desk?.payer), about(desk?.asker)];
  const positionOf = ({ confirms, tells }: Partial<Answers>): number =>
    judged.findIndex(({ answers }) => answers.confirms === confirms && answers.tells === tells);
  const give = (answer: Partial<Answers>): void => {
    const next = { ...given, ...answer };
    setBegun(next);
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
  const lostIn = ({ oneStory, refused }: World): string => {
    const names = refused.map((id) => personName(words, id));
    const lost = [
      ...(oneStory ? [] : [says.lostC]),
      ...(names.length > 0 ? [says.lostA({ names: list(names, words.and) })] : []),
    ];
    return lost.join(' ') || says.sound;
  };
  const worlds = judged[position]?.worlds;
  const isOver = judged.length > 0 && progress.tried.length === judged.length;
  return (
    <div ref={entry} tabIndex={-1} className="lesson-below lesson-desk">
      {desk &&
        row('confirms', says.tells(payer), (yes) => (yes ? words.outcome.paid : says.refuses))}
      {desk &&
        row('tells', says.tells(asker), (sees) =>
          sees === null ? says.refuses : words.outcome.sees({ sees }),
        )}
      <div aria-live="polite" aria-atomic="true">
        <div className="lesson-worlds" hidden={!desk}>
          {[says.pays(payer), says.paysNot(payer)].map((name, index) => {
            const world = worlds?.[index];
            return (
              <button
                key={name}
                type="button"
                disabled={!world}
                aria-pressed={world === progress.world}
                onClick={() => player.answer(position, world?.pays)}
              >
                <b>
                  <Tick is={world ? (isSound(world) ? 'met' : 'wrong') : 'open'} /> {name}
                </b>{' '}
                {world && lostIn(world)}
                {world && <small> {world === progress.world ? says.onMap : says.showIt}</small>}
              </button>
            );
          })}
        </div>
        <p className="lesson-seeds">
          {desk ? says.tried({ n: progress.tried.length, of: judged.length }) : all.bet.marking}{' '}
          {isOver && !judged.some((one) => one.worlds.every(isSound)) && <b>{says.none}</b>}
        </p>
      </div>
    </div>
  );
}
