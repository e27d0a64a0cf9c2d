/**
 * Implements `systems --demos`. It prints a system's demos (its prepared runs) as text, with the
 * same captions and tables as the web page.
 */
import {
  chaptersOf,
  planDemo,
  predictionAnsweredBy,
  correctOptionIndex,
  unmetConditionKindOf,
} from '../engine/internal.ts';
import type { DemoInput, DemoMoment } from '../engine/internal.ts';
import type { CliWords } from './text/index.ts';
import { readingCellText, fillReadingTemplate } from '../ui/text/readings.ts';
import { withDefaultReadingLabels } from '../ui/text/scoreboard.ts';

const MARKS = { must: ' ✗', goal: ' !', none: '' };

/**
 * Plays all of a system's demos and returns their transcript. `isComplete` is false if a demo never
 * reached one of its steps.
 */
export function demoTranscript(
  input: Omit<DemoInput, 'demo'>,
  words: CliWords,
): { text: string; isComplete: boolean } {
  const { system, seed } = input;
  const { readings } = system;
  const text = withDefaultReadingLabels(words, readings, input.text);
  const lineAt = ({ at, values }: DemoMoment, keys: readonly string[]): string =>
    `${(at / 1e6).toFixed(3).padStart(9)} s  ${fillReadingTemplate(words, keys.flatMap((key) => text[key] ?? []).join(' '), readings, values)}`;
  const lines = [`${system.scenario.name} (seed ${seed})`];
  let isComplete = true;
  for (const { id, columns, demos } of chaptersOf(system)) {
    lines.push('', text[`chapter.${id}.question`] ?? text['question'] ?? text['about'] ?? id);
    const table = [['', ...columns.map(({ reading }) => text[`reading.${reading}`] ?? reading)]];
    for (const demo of demos) {
      const { steps, end, missedStep } = planDemo({ ...input, demo });
      const title = text[`demo.${demo.id}`] ?? demo.id;
      isComplete &&= missedStep === null;
      lines.push(
        '',
        `  ${title} (${demo.id})`,
        ...steps.map((step) => lineAt(step, step.textKeys)),
        missedStep === null
          ? lineAt(end, [`demo.${demo.id}.rule`, ...end.textKeys])
          : `  ${words.systems.missedStep({ step: String(missedStep + 1) })} ${JSON.stringify(demo.steps[missedStep]!.when)}`,
      );
      const prediction = predictionAnsweredBy(system, demo);
      if (prediction) {
        const right = correctOptionIndex(prediction, end.values);
        const options = prediction.options.map(
          ({ caption }, index) => `    ${index === right ? '✓' : '·'} ${text[caption] ?? caption}`,
        );
        lines.push(`  ${text[prediction.ask] ?? prediction.ask}`, ...options);
      }
      const cells = columns.map(
        (column) =>
          readingCellText(words, readings, column.reading, end.values).join(' ').trim() +
          MARKS[unmetConditionKindOf(column, end.values) ?? 'none'],
      );
      table.push([title, ...cells]);
    }
    const widths = table[0]!.map((_, i) => Math.max(...table.map((row) => row[i]!.length)));
    lines.push(
      '',
      ...table.map((row) =>
        `  ${row.map((cell, i) => cell.padEnd(widths[i]!)).join('   ')}`.trimEnd(),
      ),
    );
  }
  return { text: `${lines.join('\n')}\n`, isComplete };
}
