/** Plays the short run of a safeguard or a bug. */
import { shortRunNamed } from '../../../engine/internal.ts';
import type { SafeguardId, ScriptedBug } from '../../../engine/internal.ts';
import { loadBugMessages } from '../../../i18n/bugs/load.ts';
import { upperFirst } from '../../../i18n/datatypes/record.ts';
import { SAFEGUARD_NAMES } from '../../../i18n/safeguard-names.ts';
import type { ShellContext } from '../../../kit/context.ts';
import { playShortRun } from '../../../views/short-run/play.tsx';
import { loadStory } from '../../../views/short-run/story.ts';
import { loadSafeguards } from './text/load.ts';

export function playSafeguard({ app, mainApp = app }: ShellContext, id: SafeguardId): void {
  playShortRun(mainApp, {
    shortRun: shortRunNamed(id),
    returns: true,
    loadText: async (language) => {
      const [text, story] = await Promise.all([loadSafeguards(language), loadStory(language, id)]);
      return { title: upperFirst(SAFEGUARD_NAMES[id]), answer: text.does[id], story };
    },
  });
}

export function playBug({ app, mainApp = app }: ShellContext, bug: ScriptedBug): void {
  playShortRun(mainApp, {
    shortRun: shortRunNamed(bug),
    returns: true,
    loadText: async (language) => {
      const [{ list }, story] = await Promise.all([
        loadBugMessages(language),
        loadStory(language, bug),
      ]);
      return { title: list[bug].name, answer: list[bug].text, story };
    },
  });
}
