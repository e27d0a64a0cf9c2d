/**
 * What is wrong with a draft, a file or a link, in words: things and fields by the names they have here,
 * limits in the units of their fields.
 */
import type { Scenario } from '../../engine/index.ts';
import type { Problem } from '../../store/draft/draft.ts';
import type { Notice } from '../../store/state/state.ts';
import type { Messages } from '../../words/en.ts';
import { count, exactSeconds } from '../../words/format.ts';
import type { EditorMessages } from '../../words/load-editor.ts';
import type { ProblemMessages } from '../../words/load-problems.ts';
import { cutName, fibreName, personName, placeName } from '../../words/names.ts';
import { doubtText, exactTime, problemText } from '../../words/problems.ts';
import { revisionText } from '../../words/revisions.ts';
import type { Amount, DoubtLike } from '../../words/problems.ts';
import { shownIn, unitOf } from './units.ts';
import { wordsAt } from './words-at.ts';

/** The catalogues that problems are told with. */
export interface Tongue {
  readonly words: Messages;
  readonly says: EditorMessages;
  readonly problems: ProblemMessages;
}

type Things = EditorMessages['things'];
/** What the item that a path leads into is called in the file, if anything. */
type NameOf = (path: string) => string | undefined;

const NAMES: Readonly<Record<string, (words: Messages, id: string) => string>> = {
  sites: placeName,
  hosts: placeName,
  fibres: fibreName,
  clients: personName,
  cuts: cutName,
};

const namesIn =
  (draft: Scenario): NameOf =>
  (path) => {
    const [list = '', item] = path.split('.');
    const parts = (draft as unknown as Record<string, unknown>)[list];
    if (!Array.isArray(parts)) return undefined;
    const id = (parts[Number(item)] as { readonly id?: unknown } | undefined)?.id;
    return typeof id === 'string' && id !== '' ? id : undefined;
  };

/** "Cable causeway": the item of a list that a path leads into; '' where it leads into none. */
function thingAt({ words, says }: Pick<Tongue, 'words' | 'says'>, path: string, nameOf: NameOf) {
  const [list = '', item] = path.split('.');
  if (item === undefined || !Object.hasOwn(says.things, list)) return '';
  const id = nameOf(path);
  const named = id === undefined ? undefined : NAMES[list]?.(words, id);
  const name = named ?? (/^\d+$/.test(item) ? String(Number(item) + 1) : item);
  return says.things[list as keyof Things]({ name });
}

export const thingName = (
  words: Messages,
  says: EditorMessages,
  draft: Scenario,
  path: string,
): string => thingAt({ words, says }, path, namesIn(draft));

/** What an act of its own kind asks for, by the kinds of its fields. */
function ownFieldAt(path: string): keyof EditorMessages['ownFields'] | null {
  const name = /\.change\.fields\.(\w+)$/.exec(path)?.[1];
  if (name === undefined) return null;
  if (name === 'to') return 'key';
  return name === 'at' ? 'place' : name === 'count' ? 'count' : 'text';
}

/** "Cable causeway, “At least, in ms”"; a field without a name of its own is called as in the file. */
function fieldName(tongue: Tongue, path: string, nameOf: NameOf): string {
  const { says } = tongue;
  if (Object.hasOwn(says.sections, path)) {
    return `“${says.sections[path as keyof EditorMessages['sections']]}”`;
  }
  const own = ownFieldAt(path);
  if (own !== null)
    return says.names({ thing: thingAt(tongue, path, nameOf), field: says.ownFields[own] });
  const label = path
    .split('.')
    .toReversed()
    .map((part) => (part === 'keys' ? 'key' : part))
    .find((part) => Object.hasOwn(says.fields, part));
  const thing = thingAt(tongue, path, nameOf);
  if (label === undefined) return thing || path;
  const field = says.fields[label as keyof EditorMessages['fields']];
  return thing === '' ? `“${field}”` : says.names({ thing, field });
}

/** A number of the field at this path as it stands there: micros as milliseconds or seconds. */
const amountAt =
  (path: string): Amount =>
  (number, isTime) => {
    const unit = unitOf(path);
    if (unit === 'percent') return `${shownIn(unit, number)} %`;
    if (unit === 'kB') return `${shownIn(unit, number)}\u00a0kB`;
    return unit === 'none' && !isTime ? count(number) : exactTime(number);
  };

function told(tongue: Tongue, { kind, path, parameters }: Problem, nameOf: NameOf): string {
  const { with: other, what } = parameters;
  const { whats } = tongue.says;
  const named = {
    kind,
    field: path === '' ? '' : fieldName(tongue, path, nameOf),
    parameters: {
      ...parameters,
      ...(other !== undefined && { with: fieldName(tongue, String(other), nameOf) }),
      ...(typeof what === 'string' &&
        Object.hasOwn(whats, what) && { what: whats[what as keyof typeof whats] }),
    },
  };
  return problemText(tongue.problems, named, amountAt(path));
}

export const draftProblemText = (tongue: Tongue, draft: Scenario, problem: Problem): string =>
  told({ ...tongue, says: wordsAt(tongue.says, draft, problem.path) }, problem, namesIn(draft));

/** Why a link or a file was not opened: for people first, then the field as it stands there. */
export function refusalText(tongue: Tongue, { parameters }: Notice): string {
  const { kind, field, name, withName, line, column, ...rest } = parameters;
  const path = String(field ?? '');
  // Within a run the scenario is a field.
  const within = path.replace(/^scenario\./, '');
  const nameOf: NameOf = (at) => {
    const id = at === within ? name : withName;
    return typeof id === 'string' ? id : undefined;
  };
  const problem = { kind: kind as Problem['kind'], path: within, parameters: rest };
  const sentence = told(tongue, problem, nameOf);
  const named = path === '' || sentence.includes(path) ? sentence : `${sentence} (${path})`;
  if (line === undefined) return named;
  const at = { line: String(line), column: String(column) };
  const where = column === undefined ? tongue.problems.line(at) : tongue.problems.column(at);
  return `${where.charAt(0).toUpperCase()}${where.slice(1)}: ${named}`;
}

export const doubtedText = ({ words, problems }: Tongue, doubt: DoubtLike): string =>
  doubtText(problems, doubt, {
    place: (id) => placeName(words, id),
    fibre: (id) => fibreName(words, id),
  });

/** What became of a link or a file that somebody opened, where there is something to be said. */
export function openedText(tongue: Tongue, notice: Notice): string {
  const { problems, says } = tongue;
  if (notice.key === 'otherRevision') return revisionText(problems.revisions, notice.parameters);
  if (notice.key === 'skipped') {
    const { count: n, client, at } = notice.parameters;
    const who = personName(tongue.words, String(client));
    return problems.skipped({ n: Number(n), who, at: `${exactSeconds(Number(at))}\u00a0s` });
  }
  const { kind, others, ...parameters } = notice.parameters;
  if (others === undefined) {
    return problems[notice.key === 'link' ? 'link' : 'file']({
      reason: refusalText(tongue, notice),
    });
  }
  const first = doubtedText(tongue, { kind: String(kind), parameters });
  return problems.doubted({ first, others: String(others), editor: says.title });
}
