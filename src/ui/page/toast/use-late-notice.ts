/** Sentences of notices that are fetched when first needed: of acts of a hand, of links, files, other engines. */
import { useCallback, useState } from 'react';
import type { Notice } from '../../../store/state/state.ts';
import { loadEditor } from '../../../words/load-editor.ts';
import { loadLaneWords } from '../../../words/load-lanes.ts';
import { loadProblems } from '../../../words/load-problems.ts';
import { loadShare } from '../../../words/load-share.ts';
import { personName } from '../../../words/names.ts';
import { useHandKit } from '../../panels/break/use-hand-kit.ts';
import { useApp, useWords } from '../../base/context.ts';
import { useLate } from '../../base/late.ts';
import type { Load } from '../../base/late.ts';

/** Null: the sentence is found elsewhere, or cannot be fetched. Undefined: it is on its way. */
type Late = string | null | undefined;

export function useLateNotice(notice: Notice | null): Late {
  const ofHand = useNoticeOfHand(notice);
  const ofOpened = useOpened(notice);
  // Its words are here: the button it names stands above the page.
  const lent = useLate(notice?.key === 'locked' ? loadShare : null)?.lent;
  const words = useWords();
  // Of several systems it is told in which, and whose phone: their words came with them.
  const systems = notice?.key === 'busy' ? String(notice.parameters['systems']) : '';
  const lanes = useLate(systems ? loadLaneWords : null);
  if (notice && systems)
    return lanes?.busy({
      who: personName(words, String(notice.parameters['client'])),
      systems: systems.split(' '),
    });
  return lent?.refused ?? (ofHand === null ? ofOpened : ofHand);
}

function useNoticeOfHand(notice: Notice | null): Late {
  const words = useWords();
  const scenario = useApp((state) => state.scenario);
  const wanted = notice?.hand !== undefined;
  const kit = useHandKit(wanted);
  if (!notice || !wanted || kit === 'missing') return null;
  if (!kit) return undefined;
  return kit.tools.noticeOfHand(kit.tools.tongueOf(words, kit.says, scenario), notice);
}

const OPENED: ReadonlySet<Notice['key']> = new Set(['link', 'file', 'otherRevision', 'skipped']);

/** The editor knows what the fields of a file are called. */
const loadOpened = (async (language) => {
  const [{ openedText }, says, problems] = await Promise.all([
    import('../../told/problem-text.ts'),
    loadEditor(language),
    loadProblems(language),
  ]);
  return { openedText, says, problems };
}) satisfies Load<unknown>;

/** What became of a link or a file, where there is something to be said. */
function useOpened(notice: Notice | null): Late {
  const words = useWords();
  const [missing, setMissing] = useState(false);
  const wanted = notice !== null && OPENED.has(notice.key);
  const onMissing = useCallback(() => setMissing(true), []);
  const kit = useLate(wanted ? loadOpened : null, onMissing);
  if (!wanted) return null;
  if (!kit) return missing ? null : undefined;
  const { openedText, says, problems } = kit;
  return openedText({ words, says, problems }, notice);
}
