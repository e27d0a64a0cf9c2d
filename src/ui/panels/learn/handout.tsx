/** One A4 sheet, black on white: bets and tasks on the front, the theory on the back; for the teacher, more. */
import { useEffect, useEffectEvent, useState } from 'react';
import { createPortal } from 'react-dom';
import type { Lesson, Marked } from '../../../engine/index.ts';
import { shortFragmentOf } from '../../../store/files/short-address.ts';
import { readingsIn, scenesOf } from '../../../store/lesson/form.ts';
import { fragmentOf } from '../../../store/lesson/links.ts';
import { marksOf } from '../../../store/lesson/questions.ts';
import { minutesOf, rowsOf } from '../../../store/lesson/talks.ts';
import type { Stop } from '../../../store/lesson/talks.ts';
import { askText, optionText, readingText, textOf, titleOf } from '../../told/lesson-text.ts';
import { findPageAddress } from '../share/page-address.ts';
import { QR_MOST, pictureOf } from '../share/share-qr.tsx';
import { HandoutBack } from './handout-back.tsx';
import { usePlayer } from './kit.ts';
import type { Spoken } from './kit.ts';
import { PaperMap } from './paper-map.tsx';
import './handout.css';

const TASKS = 2;
const HASH_SHOWN = 8;

type Marks = ReadonlyMap<Lesson, readonly Marked[]>;
const stepAt = ({ lesson, step }: Stop) => lesson.steps[step]!;

/** Those of the talk; where it has too few, those of its lessons, to do at home. */
function tasksOf(stops: readonly Stop[]): readonly Stop[] {
  const others = [...new Set(stops.map(({ lesson }) => lesson))]
    .flatMap((lesson) => lesson.steps.map((_, step) => ({ lesson, step })))
    .filter((one) => !stops.some((stop) => stepAt(stop) === stepAt(one)));
  return [...stops, ...others].filter((stop) => stepAt(stop).exercise).slice(0, TASKS);
}

/** It prints whenever `asked` is another one. */
export function Handout(
  props: Spoken & {
    readonly talk: number;
    readonly stops: readonly Stop[];
    readonly asked: { readonly forTeacher: boolean };
  },
) {
  const { tongue, talk, stops, asked } = props;
  const { handout: says } = tongue.says;
  const { open } = usePlayer();
  const [ready, setReady] = useState<{
    asked: typeof asked;
    marks: Marks | null;
    page: string;
  } | null>(null);
  const bets = stops.filter((stop) => stepAt(stop).bet);
  const marked = useEffectEvent(async (): Promise<Marks | null> => {
    const lessons = [...new Set(bets.map(({ lesson }) => lesson))];
    return lessons.length > 0 ? marksOf(open, lessons).catch(() => null) : new Map();
  });
  useEffect(() => {
    const marks = asked.forTeacher ? marked() : Promise.resolve(null);
    void Promise.all([marks, findPageAddress()]).then(([found, { url }]) =>
      setReady({ asked, marks: found, page: url }),
    );
  }, [asked]);
  useEffect(() => {
    if (!ready) return;
    const codes = [...document.querySelectorAll<HTMLImageElement>('.handout img')];
    void Promise.allSettled(codes.map((code) => code.decode())).then(() => print());
  }, [ready]);
  const first = bets[0] ?? stops.at(-1)!;
  const paper = createPortal(
    <div className="handout">
      <section>
        <h1>{talk > 0 ? says.title : titleOf(tongue, first.lesson)}</h1>
        <div className="handout-front">
          <PaperMap tongue={tongue} scene={scenesOf(first.lesson)[first.step]!} />
          <div className="handout-tasks">
            <h2>{says.tasks}</h2>
            {tasksOf(stops).map((stop, index) => (
              <Task key={index} tongue={tongue} stop={stop} page={ready?.page} />
            ))}
          </div>
        </div>
        <Bets tongue={tongue} bets={bets} />
      </section>
      <HandoutBack tongue={tongue} />
      {ready?.asked.forTeacher && (
        <section>
          <h1>{says.notes}</h1>
          {talk > 0 && <Sheet tongue={tongue} talk={talk} />}
          <h2>{says.answers}</h2>
          {ready.marks ? (
            <Answers {...{ tongue, bets }} marks={ready.marks} />
          ) : (
            <p>{says.failed}</p>
          )}
        </section>
      )}
    </div>,
    document.body,
  );
  return (
    <>
      <output>{ready?.asked !== asked && asked.forTeacher && says.working}</output>
      {paper}
    </>
  );
}

function Task({
  tongue,
  stop,
  page,
}: Spoken & { readonly stop: Stop; readonly page: string | undefined }) {
  const short = shortFragmentOf(stop.lesson, stop.step);
  const fragment = short ?? fragmentOf(stop);
  const address = `${page}#${fragment}`;
  const text = textOf(tongue, stop.lesson, stepAt(stop).say) ?? tongue.says.task.yours;
  return (
    <figure>
      {page && fragment !== '' && address.length <= QR_MOST && (
        <img src={pictureOf(address)} alt={address} />
      )}
      <figcaption>
        {text}
        {page && short && (
          <code>
            {page}
            <span>#{short}</span>
          </code>
        )}
      </figcaption>
    </figure>
  );
}

function Bets({ tongue, bets }: Spoken & { readonly bets: readonly Stop[] }) {
  const { handout: says } = tongue.says;
  if (bets.length === 0) return null;
  return (
    <table className="handout-bets">
      <thead>
        <tr>
          {[says.question, says.guess, says.run, says.why].map((head) => (
            <th key={head}>{head}</th>
          ))}
        </tr>
      </thead>
      <tbody>
        {bets.map((stop, index) => {
          const { lesson } = stop;
          const { say, bet } = stepAt(stop);
          return (
            <tr key={index}>
              <th scope="row">
                <b>{index + 1}.</b>{' '}
                {index > 0 && bets[index - 1]!.lesson !== lesson && `${titleOf(tongue, lesson)}: `}
                {textOf(tongue, lesson, say)} <b>{askText(tongue, lesson, bet!)}</b>
              </th>
              <td>
                {bet!.options.map((option, position) => (
                  <p key={position}>
                    <b>({position + 1})</b> {optionText(tongue, lesson, option)}
                  </p>
                ))}
              </td>
              <td aria-label={says.run} />
              <td aria-label={says.why} />
            </tr>
          );
        })}
      </tbody>
    </table>
  );
}

function Answers({ tongue, bets, marks }: Spoken & { bets: readonly Stop[]; marks: Marks }) {
  return (
    <ol>
      {bets.map((stop, index) => {
        const { lesson } = stop;
        const bet = stepAt(stop).bet!;
        const { right, hash, readings } = marks.get(lesson)![stop.step]!;
        const option = bet.options[right[0]!];
        const { seed } = scenesOf(lesson)[stop.step]!.run;
        return (
          <li key={index}>
            {askText(tongue, lesson, bet)}{' '}
            <b>{right.map((one) => optionText(tongue, lesson, bet.options[one]!)).join(' · ')}</b>{' '}
            <small>{tongue.says.handout.proof({ seed, hash: hash.slice(0, HASH_SHOWN) })}</small>
            {option && (
              <p>
                {textOf(tongue, lesson, option.why)}{' '}
                {readingsIn(option.if)
                  .map((name) => readingText(tongue, name, readings))
                  .join(' · ')}
              </p>
            )}
          </li>
        );
      })}
    </ol>
  );
}

/** The teacher's notes for a talk. */
export function Sheet({ tongue, talk }: Spoken & { readonly talk: number }) {
  const { columns, rows } = tongue.says.hall;
  return (
    <table className="learn-sheet">
      <thead>
        <tr>
          {Object.values(columns).map((head) => (
            <th key={head}>{head}</th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rowsOf(talk).map((row) => (
          <tr key={row.id}>
            {[String(minutesOf(row, talk)), ...rows[row.id]].map((cell, index) => (
              <td key={index} data-head={Object.values(columns)[index]}>
                {cell}
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}
