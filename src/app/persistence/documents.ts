/**
 * Decodes share links and run files into `LinkContent`, and builds the notices for their errors and
 * warnings. Nothing here changes the app's state: `open-link.ts` puts the result on screen.
 */

import {
  ENGINE_REVISION,
  LIMITS,
  resolveScenario,
  scenarioAsSaved,
} from '../../engine/internal.ts';
import type { Problem } from '../../engine/internal.ts';
import { decodeFileText } from '../../formats/scenario/decode.ts';
import { systemTextWarnings } from '../../formats/scenario/text-warnings.ts';
import { unusedFieldWarnings } from '../../formats/scenario/unused-fields.ts';
import {
  scenarioWarnings,
  withoutUnitHint,
  duplicateFieldWarnings,
} from '../../formats/scenario/warnings.ts';
import { MAX_RUN_FILE_BYTES, lineOfField, readRunFile } from '../../formats/scenario/run-file.ts';
import type { RunFile } from '../../formats/scenario/run-file.ts';
import { LINK_DEFAULTS, decodeLink } from '../../formats/link/link.ts';
import type { LinkContent, LinkLimits, LinkProblem } from '../../formats/link/link.ts';
import { DEFAULT_PLAYBACK_START_TIME } from '../run/first-run.ts';
import { MAX_RUN_TIME } from '../run/pacing.ts';
import type { Notice, State, TextFile } from '../state/state.ts';
import { readShortFragment } from '../../formats/link/short-address.ts';
import { FILE_TOO_LONG_PROBLEM } from '../../formats/scenario/json.ts';

export interface OpenRunFailure {
  readonly ok: false;
  readonly notice: Notice;
}
/** The result of decoding a share link or a run file. */
export type OpenRunResult =
  | {
      readonly ok: true;
      readonly link: LinkContent;
      /** A warning to show with the opened file, such as one about an implausible value. */
      readonly warning?: Notice;
    }
  | OpenRunFailure;

/**
 * Builds the error notice for an invalid share link or file. The notice names the faulty item by
 * its id rather than its index.
 */
function openFailure(
  key: 'link' | 'file',
  problem: LinkProblem | Problem,
  data?: unknown,
): OpenRunFailure {
  const field = 'field' in problem ? problem.field : problem.path;
  const other = problem.parameters['with'];
  const name = nameAt(data, field);
  const withName = nameAt(data, String(other));
  const parameters = {
    ...problem.parameters,
    kind: problem.kind,
    field,
    ...(name !== null && { name }),
    ...(withName !== null && { withName }),
  };
  return { ok: false, notice: { key, parameters } };
}

const ownProperty = (data: unknown, key: string): unknown =>
  typeof data === 'object' && data !== null && Object.hasOwn(data, key)
    ? Reflect.get(data, key)
    : undefined;

/**
 * Returns the id of the scenario item that `path` points into, or null if there is no such item.
 * For example, `fibres.3.loss` gives the id of `fibres[3]`.
 */
function nameAt(data: unknown, path: string): string | null {
  const [list = '', index = ''] = path.replace(/^scenario\./, '').split('.');
  const item = ownProperty(ownProperty(ownProperty(data, 'scenario') ?? data, list), index);
  const id = ownProperty(item, 'id');
  return typeof id === 'string' && id !== '' && id.length <= NAME_LENGTH_MAX ? id : null;
}
/** The longest id that an error message will quote. Longer ids are left out of the message. */
const NAME_LENGTH_MAX = 40;

/** Decodes the URL fragment of a share link. A run that exceeds the app's limits is truncated. */
export function decodeFragment(fragment: string, limits?: LinkLimits): OpenRunResult {
  const link = readShortFragment(fragment);
  if (link) return { ok: true, link };
  const read = decodeLink(fragment, { limits, cutsShort: true });
  return read.ok
    ? { ok: true, link: truncateRunToLimits(read.value) }
    : openFailure('link', read.problem);
}

/**
 * Truncates a link's run to what the app can play. The run ends no later than the maximum playback
 * time. If the link had too many interventions, the run ends at the last one that fits the limit.
 */
export function truncateRunToLimits(link: LinkContent): LinkContent {
  const { run, isCutShort } = link;
  const isFull = isCutShort && run.interventions.length === LIMITS.interventions;
  const end = Math.min(MAX_RUN_TIME, isFull ? run.interventions.at(-1)!.at : Infinity);
  const branches = link.branches.map((branch) => ({
    ...branch,
    leftAt: Math.min(branch.leftAt, MAX_RUN_TIME),
    shownUntil: Math.min(branch.shownUntil, MAX_RUN_TIME),
  }));
  const played = link.playedUntil !== undefined && { playedUntil: Math.min(link.playedUntil, end) };
  if (link.playhead <= end) return { ...link, ...played, branches };
  return { ...link, ...played, branches, playhead: end, prefixHash: null, isCutShort: true };
}

export function parseRunFileText(text: string): OpenRunResult {
  const read = readRunFile(text);
  return read.ok ? asLink(read.file) : openFailure('file', read.problem, read.data);
}

export async function parseRunFile(file: TextFile): Promise<OpenRunResult> {
  const text = await readFileText(file);
  return typeof text === 'string' ? parseRunFileText(text) : text;
}

export async function readFileText(file: TextFile): Promise<string | OpenRunFailure> {
  if (file.size > MAX_RUN_FILE_BYTES) return openFailure('file', FILE_TOO_LONG_PROBLEM);
  try {
    return await decodeFileText(new Uint8Array(await file.arrayBuffer()));
  } catch {
    return openFailure('file', { kind: 'damaged', field: '', parameters: {} });
  }
}

function asLink(file: RunFile): OpenRunResult {
  const { run, playhead, json } = file;
  const scenario = resolveScenario(run);
  if (!scenario.ok) {
    const { problem } = scenario;
    const line = lineOfField(file, run, problem.path);
    const parameters = { ...problem.parameters, ...(line !== null && { line }) };
    return openFailure('file', { ...problem, parameters }, json.value);
  }
  const last = run.interventions.reduce(
    (end, intervention) => Math.max(end, intervention.at),
    DEFAULT_PLAYBACK_START_TIME,
  );
  const link = {
    ...LINK_DEFAULTS,
    run,
    playhead: Math.min(playhead ?? last, MAX_RUN_TIME),
  };
  const written = scenarioAsSaved(run);
  const [first, ...others] = [
    ...duplicateFieldWarnings(json),
    ...systemTextWarnings(run, json),
    ...unusedFieldWarnings(run).map((warning) => {
      const line = lineOfField(file, run, warning.path);
      return { ...warning, parameters: { ...warning.parameters, ...(line !== null && { line }) } };
    }),
    ...(written.ok ? scenarioWarnings(written.value) : []).map((warning) =>
      file.lacksUnit(warning.path) ? warning : withoutUnitHint(warning),
    ),
  ];
  const parameters = first && { ...first.parameters, kind: first.kind, others: others.length };
  if (run.engineRevision < ENGINE_REVISION)
    return { ok: true, link, warning: olderEngineNotice(parameters) };
  return { ok: true, link, ...(parameters && { warning: { key: 'file', parameters } }) };
}

/**
 * Builds the notice that a run was made by an older engine. Only one notice is shown at a time, so
 * this notice also includes the file's own warning, if any.
 */
const olderEngineNotice = (fileWarning: Notice['parameters'] = {}): Notice => ({
  key: 'olderEngine',
  parameters: fileWarning,
  action: 'changelog',
});

/**
 * Returns a warning notice if the replay in `state` may differ from what the link's sender saw.
 * Otherwise returns null.
 */
export function replayMismatchNotice(link: LinkContent, state: State): Notice | null {
  if (link.isCutShort) return { key: 'cutShort', parameters: {} };
  const { engineRevision } = link.run;
  if (engineRevision < ENGINE_REVISION)
    return state.notice?.key === 'olderEngine' ? state.notice : olderEngineNotice();
  const isSame = link.prefixHash === state.summary.prefixHash;
  if (engineRevision === ENGINE_REVISION)
    return isSame || link.prefixHash === null ? null : { key: 'hashDiffers', parameters: {} };
  // The time of the first violation, if any, in this replay (`now`) and in the link sender's run
  // (`was`).
  const now = state.summary.violations[0]?.time;
  const was = link.firstContradiction;
  return {
    key: 'newerEngine',
    parameters: {
      same: isSame ? 1 : 0,
      ...(now === undefined ? {} : { now }),
      ...(was === null ? {} : { was }),
    },
  };
}
