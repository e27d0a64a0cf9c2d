import {
  DECISION_ALIASES,
  LESSON_ALIASES,
  READING_ALIASES,
  SCENARIO_ALIASES,
  SYSTEM_ALIASES,
} from '../../formats/scenario/alias-tables.ts';
import type { Aliases } from '../../formats/scenario/aliases.ts';
import { code, table } from './markdown.ts';

/** A scenario or system inside another file has the same aliases as on its own. */
const NESTED_FILES = new Set(['scenario', 'system']);

function rowsOf({ fields = {}, itemAliases }: Aliases, file: string, parent?: string): string[][] {
  return [
    ...Object.entries(fields).flatMap(([name, field]) => [
      ...(field.alias
        ? [[parent ? `${file}: ${code(parent)}` : file, code(field.alias), code(name)]]
        : []),
      ...(NESTED_FILES.has(name) ? [] : rowsOf(field, file, field.alias ?? name)),
    ]),
    ...(itemAliases ? rowsOf(itemAliases, file, parent) : []),
  ];
}

export function aliasTable(): string {
  const rows = [
    ...rowsOf(SCENARIO_ALIASES, 'Scenario'),
    ...rowsOf(SYSTEM_ALIASES, 'System'),
    ...rowsOf(DECISION_ALIASES, 'Decision'),
    ...rowsOf(LESSON_ALIASES, 'Lesson'),
    ...Array.from(READING_ALIASES, (names) => ['Lesson: readings', ...names.map(code)]),
  ];
  const places = new Map<string, Set<string>>();
  for (const [place, ...names] of rows)
    places.set(names.join(), new Set(places.get(names.join())).add(place!));
  return table(
    ['Name', 'Older name', 'In'],
    Array.from(places, ([names, where]) => [...names.split(','), [...where].join('; ')]),
  );
}
