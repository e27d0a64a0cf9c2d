import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { parseFigureQuery } from '../../../src/app/routes/figure-address.ts';
import { essayFigures } from '../../../src/course/figure/run/essay-runs.ts';
import { parseFigureFragment } from '../../../src/course/figure/run/figure-run.ts';
import { DIALS } from '../../../src/course/content/dials/dials.ts';
import { runsAtDialPosition } from '../../../src/course/content/dials/runs.ts';
import type { Micros, Run } from '../../../src/library.ts';
import { LessonEvaluator } from '../../../src/course/model/lesson/walk.ts';
import { en } from '../../../src/course/essay/text/en.ts';
import type { EssayText } from '../../../src/course/essay/text/en.ts';
import { hiLatn } from '../../../src/course/essay/text/hi-latn.ts';
import { hi } from '../../../src/course/essay/text/hi.ts';
import { loadDialText } from '../../../src/course/figure/dial/text/load.ts';
import { simulated } from '../../engine/runs.ts';

type Id = keyof EssayText['sections'];

const figures = essayFigures();
const IDS = Object.keys(figures) as Id[];

/** The run with which a figure opens. Of a dial's runs at `change`, the one at `index`. */
function figureOf(id: Id, change = {}, index = 0) {
  const { address, dial } = figures[id];
  const staged = dial && runsAtDialPosition(dial, { ...DIALS[dial].stops[0], ...change })[index];
  const link = staged
    ? { run: staged.run, playhead: staged.until }
    : parseFigureFragment(address.split('#')[1]).link;
  const simulation = simulated(link.run, link.playhead);
  const { scenario, history } = simulation;
  const read = (name: string, run: Run = link.run, until: Micros = link.playhead) =>
    new LessonEvaluator().read([name], { run, until, shown: null }, null)[name];
  const service = scenario.services['main']!;
  const cables = link.run.interventions.flatMap((intervention) =>
    intervention.kind === 'cut' ? intervention.fibres : [],
  );
  return {
    service,
    history,
    read,
    cables: cables.length,
    initial: Object.values(service.initial)[0],
    replicas: service.hosts.length,
    under: (mode: 'cp' | 'ap', name: string) => read(name, { ...link.run, mode }),
  };
}

type Figure = ReturnType<typeof figureOf>;

const WORDS = ['two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine', 'ten'];
const DIGITS = /(?<![\w.])\d+/g;

const numbersIn = (text: string): number[] =>
  Array.from(
    text.matchAll(new RegExp(`${DIGITS.source}|\\b(${WORDS.join('|')})\\b`, 'gi')),
    ([found, word]) => (word ? WORDS.indexOf(word.toLowerCase()) + 2 : Number(found)),
  );

function proseOf({ sections }: EssayText, id: Id): string {
  const { heading, before, picture, after } = sections[id];
  return [heading, ...before, picture, ...after].join('\n');
}

/** For each section, every number of its prose in order, measured. "One" is left out, being mostly a pronoun. */
const MEASURED: Record<Id, (figure: Figure) => unknown[]> = {
  'one-copy': ({ initial, read }) => [initial, read('ravi.confirmed')],
  copies: ({ read }) => [read('asha.lastRead')],
  'the-cut': ({ cables, replicas, read }) => [
    replicas,
    cables,
    read('largestSide'),
    replicas - Number(read('largestSide')),
  ],
  'refuse-or-answer': ({ read }) => [read('asha.lastRead')],
  proof: ({ replicas, initial }) => [
    replicas,
    initial,
    figureOf('proof', {}, 1).read('ravi.confirmed'),
    runsAtDialPosition('proof', { reply: 'none' }).length,
  ],
  'no-ca': () => [],
  overlap: ({ replicas }) => [replicas],
  quorums: ({ service, read }) => [
    service.dynamo!.n,
    service.write,
    service.read,
    read('asha.lastRead'),
    read('meera.lastRead'),
  ],
  latency: () => [
    ...new Set(DIALS.distance.stops.map((stop) => figureOf('latency', stop).read('ravi.waitedMs'))),
  ],
};

describe('the numbers of the essay', () => {
  test.each(IDS)('in "%s" are those of its figure’s run', (id) => {
    expect(numbersIn(proseOf(en, id))).toEqual(MEASURED[id](figureOf(id)));
  });

  test('are found as digits and as words, but not in a name', () => {
    expect(numbersIn('Two replicas, G1 and G2, hold ₹600 for 79 ms, often')).toEqual([2, 600, 79]);
  });

  test('outside the sections are only the slogan’s and the preview’s', () => {
    const { sections: _, preview, ...rest } = en;
    const { read } = figureOf('refuse-or-answer');
    expect(numbersIn(preview)).toEqual([read('worli.value'), read('bkc.value')]);
    expect(numbersIn(JSON.stringify(rest).replace('pick two', ''))).toEqual([]);
  });

  test.each([hiLatn, hi])('are the same in "$title"', (text) => {
    const digitsOf = (own: EssayText) =>
      [own.preview, ...IDS.map((id) => proseOf(own, id))].map((prose) =>
        prose.match(DIGITS)?.toSorted(),
      );
    expect(digitsOf(text)).toEqual(digitsOf(en));
  });
});

describe('what the essay says of a run', () => {
  const isLinearizable = (contradictions: unknown) => contradictions === 0;

  test('holds for one copy and for many: the read begins after the payment, and only many can be stale', () => {
    for (const [id, linearizable] of [
      ['one-copy', true],
      ['copies', false],
    ] as const) {
      const { history, read, cables } = figureOf(id);
      expect(history[0]!.finishedAt).toBeLessThan(history[1]!.invokedAt);
      expect([cables, isLinearizable(read('violations'))]).toEqual([0, linearizable]);
    }
  });

  test('holds for the cut: the north takes the payment, and the south either refuses or is stale', () => {
    expect(figureOf('the-cut').read('ravi.outcome')).toBe('ok');
    expect(figureOf('the-cut').history.map(({ outcome }) => outcome)).toEqual(['ok', 'failed']);
    const { under } = figureOf('refuse-or-answer');
    expect([under('cp', 'asha.lastRead'), under('cp', 'violations')]).toEqual([null, 0]);
    expect(under('ap', 'stale')).toBe(1);
  });

  test('holds for quorums: Meera starts after Asha, while the write is unfinished', () => {
    const [write, asha, meera] = figureOf('quorums').history;
    expect(asha.finishedAt).toBeLessThan(meera.invokedAt);
    expect(meera.finishedAt).toBeLessThan(write.finishedAt);
  });
});

test('the essay’s map has a query that anybody’s figure could have', () => {
  const { address } = figures['the-cut'];
  expect(parseFigureQuery(address.split('#')[0]!)).toHaveProperty('view');
});

test('the page’s small fonts have every letter of the prose and the dials', async () => {
  const css = readFileSync(
    new URL('../../../src/course/essay/page/essay-page.css', import.meta.url),
    'utf8',
  );
  const ranges = Array.from(css.matchAll(/U\+(\w+)(?:-(\w+))?/g), ([, from, to = from]) =>
    [from, to].map((hex) => Number.parseInt(hex!, 16)),
  );
  const dials = await Promise.all(
    (['en', 'hi-Latn', 'hi'] as const).map((one) => loadDialText(one)),
  );
  const letters = new Set(
    JSON.stringify([en, hiLatn, hi, dials], (_, part) =>
      typeof part === 'function' ? part({}) : part,
    ),
  );
  const isMissing = (letter: string) =>
    !ranges.some(([from, to]) => letter.codePointAt(0)! >= from! && letter.codePointAt(0)! <= to!);
  expect([...letters, 'é'].filter(isMissing)).toEqual(['é']);
});
