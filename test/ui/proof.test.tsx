/** The picture of a proof: it shows what the engine found, in words, and every part has its room. */
import { render, screen, within } from '@testing-library/react';
import { describe, expect, it, vi } from 'vitest';
import { judgeLinearizable } from '../../src/engine/index.ts';
import type { FoundViolation, OperationRecord, Simulation } from '../../src/engine/index.ts';
import { mumbai } from '../../src/engine/scenario/library/mumbai.ts';
import { judgeRecord } from '../../src/records/judge.ts';
import { runHistories } from '../../src/records/run-histories.ts';
import { fineVersion } from '../../src/ui/proof/fine-text.ts';
import { pictureOf } from '../../src/ui/proof/picture.ts';
import type { Picture } from '../../src/ui/proof/picture.ts';
import { ProofPicture } from '../../src/ui/proof/proof-picture.tsx';
import { recordPicture } from '../../src/ui/proof/record-picture.tsx';
import { runProof } from '../../src/ui/proof/run-proof.ts';
import { caseOf } from '../../src/ui/told/evidence.ts';
import { layOutProof } from '../../src/view/proof-layout.ts';
import { textWidth } from '../../src/view/text-width.ts';
import { en as recordsEn } from '../../src/words/records/en.ts';
import { hi as recordsHi } from '../../src/words/records/hi.ts';
import { Stage } from '../property/measure-stage.ts';
import { read } from '../records/reading.ts';
import { EN, HI, HI_LATN, ms, runOf, simulated } from './runs.ts';
import type { Tongue } from './runs.ts';

vi.setConfig({ testTimeout: 120_000 });

/** A phone's sheet, a column beside the map, and a wall. */
const ROOMS = [
  { width: 288, letter: 13 },
  { width: 328, letter: 13 },
  { width: 511, letter: 13 },
  { width: 900, letter: 40 },
];

/** Everything stands within its strip, nothing upon anything else. */
function expectRoom(picture: Picture): void {
  for (const { width, letter } of ROOMS) {
    const layout = layOutProof(picture, width, letter);
    const { left, right, bars, rows, arrows } = layout;
    expect(left).toBeGreaterThan(0);
    expect(right).toBeLessThan(width);
    let above = layout.top;
    for (const [i, bar] of bars.entries()) {
      const strip = rows[picture.bars[i]!.row]!;
      const { note } = picture.bars[i]!;
      const lines = bar.lines.map((line) => textWidth(line, letter, 400));
      if (note !== '') lines[lines.length - 1]! += 0.7 * letter + textWidth(note, letter);
      // A single word may be wider than the strip; no sentence of ours has one.
      expect(bar.textX + Math.max(...lines)).toBeLessThanOrEqual(right + 1);
      expect(bar.textX).toBeGreaterThanOrEqual(left);
      expect(bar.textY[0]! - letter).toBeGreaterThanOrEqual(above - 1);
      expect(bar.y).toBeGreaterThan(bar.textY.at(-1)!);
      expect(bar.x1).toBeLessThan(bar.x2);
      expect(bar.x1).toBeGreaterThanOrEqual(left);
      expect(bar.x2).toBeLessThanOrEqual(right);
      expect(bar.y).toBeLessThan(strip.y + strip.height);
      above = bar.y;
    }
    const tags = arrows.map(({ tag }) => tag);
    for (const [i, { x, y }] of tags.entries()) {
      expect(x > right || x < left).toBe(true);
      expect(x).toBeGreaterThan(0);
      expect(x).toBeLessThan(width);
      for (const other of tags.slice(i + 1)) {
        expect(Math.abs(x - other.x) + Math.abs(y - other.y)).toBeGreaterThan(letter);
      }
    }
  }
}

const proofOf = ({ words, says }: Tongue, simulation: Simulation, violation: FoundViolation) => {
  const { scenario, run, history } = simulation;
  const acts = [...scenario.timeline, ...run.interventions];
  return runProof(says, caseOf(words, scenario, history), violation, acts);
};

describe('of a run', () => {
  it.each([
    ['mumbai-island-cut', 'ap', 1],
    ['mumbai-island-cut', 'tunable', 4],
    ['india-dc-cut', 'ap', 2],
  ] as const)('draws what the engine found, of every kind: %s, %s', (scenario, mode, seed) => {
    const simulation = simulated(runOf({ scenario, mode, seed }), ms(16_000));
    const { violations } = simulation.measures();
    expect(violations.length).toBeGreaterThan(2);
    for (const violation of violations) {
      const { picture, operations, must } = proofOf(EN, simulation, violation);
      expect(must).not.toBeNull();
      expect(picture.bars).toHaveLength(operations.length);
      // Who was misled is whom the cause is about, and the payment it names is there.
      const { reader, missed } = violation.cause;
      const ids = operations.map(({ id }) => id);
      expect(ids[0]).toBe(reader);
      expect(ids).toContain(missed);
      // One arrow one way, the others the way back: a circle through the misled and the other.
      const [one] = picture.arrows.filter(({ half }) => half === 'after');
      expect(picture.bars[one!.to]!.part).toBe('misled');
      expect(picture.bars[one!.from]!.part).toBe('clash');
      for (const tongue of [EN, HI, HI_LATN]) {
        expectRoom(proofOf(tongue, simulation, violation).picture);
      }
    }
  });

  it('draws a number nobody had made, with no order to blame', () => {
    const stage = new Stage();
    const look = stage.invoke(1, { f: 'read', key: 'wallet' });
    stage.complete(look, { seen: { id: 999, data: 7 }, answeredBy: [1] });
    const [violation] = stage.measures().violations;
    const all = caseOf(EN.words, mumbai, stage.history.records);
    const { picture, must } = runProof(EN.says, all, violation!, []);
    expect(must).toBeNull();
    expect(picture.bars).toMatchObject([{ part: 'misled', text: 'reads: ₹7' }]);
    expect(picture.arrows).toEqual([]);
    expectRoom(picture);
  });
});

/** The run's history of that key up to a moment, with another answer to one operation. */
function retold(simulation: Simulation, { key, at }: FoundViolation, told: OperationRecord) {
  const history = simulation.history
    .filter(({ op, invokedIndex }) => op.key === key && invokedIndex <= at)
    .map((one) => (one.id === told.id ? told : one))
    .map((one) => (one.finishedIndex > at ? { ...one, outcome: null } : one));
  const { scenario, run } = simulation;
  return runHistories({ scenario, run, history })[0]!;
}

it('an answer that would have been fine leaves one order of all answers', () => {
  let fine = 0;
  for (let seed = 1; seed <= 12; seed++) {
    const run = runOf({ scenario: 'mumbai-island-cut', mode: 'ap', seed });
    const simulation = simulated(run, ms(12_000));
    const all = caseOf(EN.words, simulation.scenario, simulation.history);
    const broken = new Set<string>();
    for (const violation of simulation.measures().violations) {
      // Only a key's first contradiction is the only one in its history.
      if (broken.has(violation.key)) continue;
      broken.add(violation.key);
      const version = fineVersion(all.operations, violation);
      if (!version) continue;
      const misled = all.operations.get(violation.blame)!;
      const seen = { id: version.id, data: version.data ?? 0 };
      const [as, was] = [{ ...misled, seen }, misled].map(
        (told) => judgeLinearizable(retold(simulation, violation, told)).verdict,
      );
      expect([was, as]).toEqual(['violated', 'ok']);
      fine++;
    }
  }
  expect(fine).toBeGreaterThan(5);
});

describe('of a recorded history', () => {
  const judged = judgeRecord(
    read(
      JSON.stringify({
        id: 'stale',
        model: 'register',
        init: 0,
        events: [
          [0, 'invoke', 'write', 1],
          [0, 'ok', 'write', 1],
          [1, 'invoke', 'read', null],
          [1, 'ok', 'read', 0],
        ],
      }),
    )[0]!,
  );
  if (judged.kind !== 'history' || !judged.explanation) throw new Error('no proof');
  const { explanation, judgement } = judged;

  it('names the operations as its sentences do', () => {
    const picture = recordPicture(EN.says, recordsEn, explanation, judgement.firstBad);
    expect(picture.rows).toEqual(['Process 0', 'Process 1']);
    expect(picture.bars.map(({ text, part }) => [text, part])).toEqual([
      ['B: write 1', 'clash'],
      ['A: read → 0', 'misled'],
    ]);
    expect(picture.since?.text).toBe('certain since event 3');
    expectRoom(picture);
    expectRoom(recordPicture(HI.says, recordsHi, explanation, judgement.firstBad));
  });
});

it('says the same to those who do not see it', () => {
  const bar = { note: '', part: 'other' } as const;
  const picture = pictureOf(
    [
      { who: 'Ravi', bar: { ...bar, text: 'checks: ₹600', call: 4, end: 5, part: 'misled' } },
      { who: 'Asha', bar: { ...bar, text: 'pays ₹100', call: 1, end: 2 } },
    ],
    [{ from: 1, to: 0, half: 'after' }],
    { since: { at: 5, text: 'certain from here' }, band: { from: 0, to: Infinity, text: 'cut' } },
  );
  render(<ProofPicture picture={picture} label="Who did what" />);
  const figure = screen.getByRole('figure', { name: 'Who did what' });
  const told = within(figure).getAllByRole('listitem');
  expect(told.map(({ textContent }) => textContent)).toEqual([
    'cut',
    'Asha, pays ₹100',
    'Ravi, checks: ₹600',
    'certain from here',
  ]);
});
