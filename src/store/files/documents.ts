/** Links and files a person hands us, as runs; and the link of what is on screen. */
import {
  differencesSince,
  ENGINE_REVISION,
  resolveScenario,
  writtenScenario,
} from '../../engine/index.ts';
import type { Micros, Problem, Run } from '../../engine/index.ts';
import { decoded } from '../../files/decode.ts';
import { doubtsOf, doubtsOfText } from '../../files/doubts.ts';
import { BYTES_MAX, TOO_LONG, lineOfField, readRunFile } from '../../files/run-file.ts';
import type { RunFile } from '../../files/run-file.ts';
import { UNSAID, decodeLink } from '../../share/link.ts';
import type { Link, LinkProblem } from '../../share/link.ts';
import { CURTAIN } from '../run/first-run.ts';
import { RUN_END } from '../run/pacing.ts';
import type { Notice, State, TextFile } from '../state/state.ts';
import { readShortFragment } from './short-address.ts';

export interface Refusal {
  readonly ok: false;
  readonly notice: Notice;
}
export type Opened =
  | {
      readonly ok: true;
      readonly link: Link;
      /** What of a file can hardly be meant, or had to be migrated. */
      readonly doubt?: Notice;
    }
  | Refusal;

/**
 * Notices 'link' and 'file' carry the problem's kind, its field and its parameters, and the names that
 * the things have which it is about: people do not count the items of a list. A 'file' that was opened has
 * `others` in their stead: how many fields are as odd as the one it tells of.
 */
function refusal(key: 'link' | 'file', problem: LinkProblem | Problem, data?: unknown): Refusal {
  const field = 'field' in problem ? problem.field : problem.path;
  const other = problem.parameters['with'];
  const [name, withName] = [nameAt(data, field), nameAt(data, String(other))];
  const parameters = {
    ...problem.parameters,
    kind: problem.kind,
    field,
    ...(name !== null && { name }),
    ...(withName !== null && { withName }),
  };
  return { ok: false, notice: { key, parameters } };
}

const within = (data: unknown, step: string): unknown =>
  typeof data === 'object' && data !== null && Object.hasOwn(data, step)
    ? Reflect.get(data, step)
    : undefined;

/** What the item of a scenario, or of a run's, is called that a path such as `fibres.3.loss` leads into. */
function nameAt(data: unknown, path: string): string | null {
  const [list = '', index = ''] = path.replace(/^scenario\./, '').split('.');
  const item = within(within(within(data, 'scenario') ?? data, list), index);
  const id = within(item, 'id');
  return typeof id === 'string' && id !== '' && id.length <= NAME_TOLD ? id : null;
}
/** Longer ones are no names. */
const NAME_TOLD = 40;

export function openFragment(fragment: string): Opened {
  const link = readShortFragment(fragment);
  if (link) return { ok: true, link };
  const read = decodeLink(fragment);
  if (!read.ok) return refusal('link', read.problem);
  // Beyond the end there is nothing to show, and simulating so far would never come to rest.
  const { playhead, branches } = read.value;
  const late = branches.findIndex((one) => Math.max(one.leftAt, one.shownUntil) > RUN_END);
  if (playhead > RUN_END || late !== -1) {
    const field = playhead > RUN_END ? 'playhead' : `branches.${late}`;
    const parameters = { expected: `0 to ${RUN_END}` };
    return refusal('link', { kind: 'out-of-range', field, parameters });
  }
  return { ok: true, link: read.value };
}

/** A scenario file, or a whole run as a file. What is too long is not looked at any further. */
export function openText(text: string): Opened {
  const read = readRunFile(text);
  return read.ok ? asLink(read.file) : refusal('file', read.problem, read.data);
}

export async function openTextFile(file: TextFile): Promise<Opened> {
  const text = await textOfFile(file);
  return typeof text === 'string' ? openText(text) : text;
}

/** What a file says, or why that cannot be had. */
export async function textOfFile(file: TextFile): Promise<string | Refusal> {
  if (file.size > BYTES_MAX) return refusal('file', TOO_LONG);
  try {
    return decoded(new Uint8Array(await file.arrayBuffer()));
  } catch {
    return refusal('file', { kind: 'damaged', field: '', parameters: {} });
  }
}

/** The text of a run as a file, with the moment on screen; `openText` opens it there again. */
export function textOf(run: Run, playhead?: Micros): string {
  return JSON.stringify(playhead === undefined ? run : { ...run, playhead });
}

/** A run kept as text, at the moment it was left; null when it is no longer sound. */
export function openKept(text: string, playhead: Micros): Link | null {
  const opened = openText(text);
  return opened.ok ? { ...opened.link, playhead: Math.min(playhead, RUN_END) } : null;
}

function asLink(file: RunFile): Opened {
  const { run, playhead, json, migrated } = file;
  const scenario = resolveScenario(run);
  if (!scenario.ok) {
    const { problem } = scenario;
    const line = lineOfField(file, run, problem.path);
    const parameters = { ...problem.parameters, ...(line !== null && { line }) };
    return refusal('file', { ...problem, parameters }, json.value);
  }
  const last = run.interventions.reduce((end, act) => Math.max(end, act.at), CURTAIN);
  const link = {
    ...UNSAID,
    run,
    playhead: Math.min(playhead ?? last, RUN_END),
    ...(migrated && { migrated }),
  };
  if (migrated) {
    const since = differencesSince(run.engineRevision, scenario.value, run.interventions);
    const parameters = { migrated: 1, differences: since.join(' ') };
    return { ok: true, link, doubt: { key: 'otherRevision', parameters } };
  }
  const written = writtenScenario(run);
  const [first, ...others] = [
    ...doubtsOfText(json),
    ...(written.ok ? doubtsOf(written.value) : []),
  ];
  if (!first) return { ok: true, link };
  const parameters = { ...first.parameters, kind: first.kind, others: others.length };
  return { ok: true, link, doubt: { key: 'file', parameters } };
}

/** What to say of a link once its moment is on screen; null when it is the moment that was sent. */
export function replayNotice(link: Link, state: State): Notice | null {
  if (link.run.engineRevision === ENGINE_REVISION) {
    const same = link.prefixHash === null || link.prefixHash === state.slice.prefixHash;
    return same ? null : { key: 'hashDiffers', parameters: {} };
  }
  const { engineRevision, interventions } = link.run;
  // What is absent is not there: no contradiction up to that moment, there or here.
  const now = state.slice.violations[0]?.time;
  const was = link.firstContradiction;
  return {
    key: 'otherRevision',
    parameters: {
      newer: engineRevision > ENGINE_REVISION ? 1 : 0,
      same: link.prefixHash === state.slice.prefixHash ? 1 : 0,
      differences: differencesSince(engineRevision, state.scenario, interventions).join(' '),
      ...(link.migrated && { migrated: 1 }),
      ...(now === undefined ? {} : { now }),
      ...(was === null ? {} : { was }),
    },
  };
}
