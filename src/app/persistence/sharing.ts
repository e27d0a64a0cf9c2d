/** Builds share links from the app's state, and decides where a link's playback starts. */

import { BUILT_IN } from '../../entries/systems.ts';
import {
  ENGINE_REVISION,
  isSameRunPart,
  protocolSourcesIn,
  playedInterventions,
} from '../../engine/internal.ts';
import type { Micros } from '../../engine/internal.ts';
import { encodeLink } from '../../formats/link/link.ts';
import type { LinkContent } from '../../formats/link/link.ts';
import { MAX_LINK_BRANCHES } from '../../formats/link/others.ts';
import { branchesToShare } from '../run/branch-tree.ts';
import { DEFAULT_PLAYBACK_START_TIME } from '../run/first-run.ts';
import type {
  Branch,
  ShareLinkOptions,
  ShareLinkResult,
  LinkStartPoint,
  State,
} from '../state/state.ts';
import { currentLessonPosition } from '../player/guided.ts';

export { MAX_LINK_TEXT_LENGTH as TITLE_MAX } from '../../formats/link/values.ts';

/** With the "earlier" option, a share link starts playback this long before the sender's playhead. */
export const EARLIER_START_OFFSET: Micros = 3_000_000;

/**
 * Returns the earliest start time for a share link. That is just after the first leader election,
 * or 0 if an intervention happens before then.
 */
function beginning({ scenario, run }: State): Micros {
  const interventions = playedInterventions(scenario, run);
  return interventions.some(({ at }) => at < DEFAULT_PLAYBACK_START_TIME)
    ? 0
    : DEFAULT_PLAYBACK_START_TIME;
}

/** Playback of a shared link starts this long before the first intervention, so that the viewer sees it happen. */
const BEFORE_FIRST: Micros = 500_000;

/**
 * Returns the time at which playback starts for the recipient of a share link, which is just before
 * the first intervention.
 */
export function recipientStartTime(state: State): Micros {
  const interventions = playedInterventions(state.scenario, state.run).map(({ at }) => at);
  return Math.max(beginning(state), Math.min(...interventions, state.playhead) - BEFORE_FIRST);
}

function startOf(state: State, playhead: Micros, start: LinkStartPoint): Micros {
  if (start === 'here') return playhead;
  const first = Math.min(playhead, beginning(state));
  return start === 'beginning' ? first : Math.max(first, playhead - EARLIER_START_OFFSET);
}

/**
 * Returns the service and key that the user chose to display, or null if they are the run's
 * default.
 */
function chosenFocus({ run, scenario }: State): LinkContent['shown'] {
  const own =
    typeof run.scenario === 'string'
      ? BUILT_IN.find(({ name }) => name === run.scenario)
      : run.scenario;
  const { shown } = scenario;
  return shown && !isSameRunPart(shown, own?.shown)
    ? { service: shown.service, key: shown.key }
    : null;
}

/**
 * Builds the share link for playback position `time`. `prefixHash` is the trace hash at that time,
 * if known. If the link is too large, its oldest branches are dropped until it fits.
 */
export function buildShareLink(
  state: State,
  time: Micros,
  prefixHash: number | null,
  choice: ShareLinkOptions,
): ShareLinkResult {
  const linked = state.guided?.script.linkedMoment;
  const { run, summary } = linked ?? state;
  const shown = linked ? summary.time : time;
  const hash = linked ? summary.prefixHash : prefixHash;
  const { start = 'here' } = choice;
  const playhead = startOf(state, shown, start);
  const firstViolationAt = summary.violations[0]?.time ?? null;
  const title = choice.title ?? state.title;
  const link = {
    run,
    playhead,
    // `playedUntil` is how much of the run the recipient's timeline shows as already played. Use 0
    // while a script is playing, since the script decides how much to show. Also use 0 if the link
    // starts before the sender's playhead, so that the timeline does not reveal the ending.
    playedUntil: state.guided || start !== 'here' ? 0 : state.playedUntil,
    // The trace hash is a checksum of the run up to the time on screen (`shown`). Omit it if the
    // link opens at another time, where the recipient's hash would differ.
    prefixHash: playhead === shown ? hash : null,
    firstContradiction:
      firstViolationAt !== null && firstViolationAt <= playhead ? firstViolationAt : null,
    language: choice.language === true ? state.language : null,
    title: title?.trim() || null,
    playing: choice.startsPlaying ?? false,
    lock: choice.lock ?? state.lock,
    comparedRuns: state.comparedRuns,
    shown: chosenFocus(state),
    lesson: currentLessonPosition(state),
    ...(state.codeEditor?.challenge && { challenge: state.codeEditor.challenge }),
  };
  const { playedUntil } = state;
  const all =
    choice.includesBranches === false ? [] : branchesToShare(run, playedUntil, state.branches);
  // Leave out any branch whose protocol code differs from the current run's code. The link must not
  // leak code that the sender has since replaced.
  const sources = protocolSourcesIn(run);
  const branches = all.filter((branch) =>
    protocolSourcesIn(branch.run).every((source) => sources.includes(source)),
  );
  let count = Math.min(branches.length, MAX_LINK_BRANCHES);
  for (;;) {
    const newest = branches.slice(branches.length - count);
    const encoded = encodeLink({ ...link, branches: newest });
    if (encoded.ok) return { fragment: encoded.value, omittedBranchCount: branches.length - count };
    if (count === 0) return { fragment: '', omittedBranchCount: 0 };
    count = Math.floor(count / 2);
  }
}

/** Appends a share link's timeline branches to the existing ones, giving them new ids. */
export function withLinkBranches(
  branches: readonly Branch[],
  linkBranches: LinkContent['branches'],
): readonly Branch[] {
  const next = (branches.at(-1)?.id ?? 0) + 1;
  const renumbered = linkBranches.map((branch, i) => ({
    ...branch,
    id: next + i,
    run: { ...branch.run, engineRevision: ENGINE_REVISION },
  }));
  return [...branches, ...renumbered];
}
