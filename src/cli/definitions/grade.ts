import { JSON_OPTION } from './shared.ts';
import type { CommandDefinition } from './types.ts';

export const GRADE_DEFINITION = {
  name: 'grade',
  argument: {
    name: '<task>',
    description:
      "The task's link in quotes, its file, or an exercise's short address such as `pending-4`",
  },
  secondArgument: {
    name: '<links.csv>',
    description: 'A table of names and solution links, as CSV or .xlsx, or `-` for standard input',
  },
  details: 'Each link is replayed and judged against this task, not the one inside the link.',
  options: {
    column: {
      value: 'NAME',
      description: 'The heading of the column of links, or its number from 1',
      default: 'the only one with links',
    },
    csv: {
      description: 'Print the table as CSV, with the results in three more columns',
      conflicts: ['json'],
    },
    json: JSON_OPTION,
  },
  examples: [
    ['Grade a class', 'pending-4 class.csv'],
    ['Save the results for a spreadsheet', 'pending-4 class.csv --csv > grades.csv'],
  ],
  exitCodes: { 0: 'Every row was graded, whatever its verdict' },
} as const satisfies CommandDefinition;
