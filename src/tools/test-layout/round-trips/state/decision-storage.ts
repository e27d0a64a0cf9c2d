/**
 * Saves the decision form in My work, the user's list of saved items. It also remembers the sites
 * that were removed from the form, so that they can be restored.
 */
import { createStore } from 'zustand/vanilla';
import { DEFAULT_DECISION } from '../../../model.ts';
import type { DecisionFile } from '../../../model.ts';
import { serializeDecisionFile, readDecisionFile } from '../../formats/decision-file.ts';
import { perApp } from '../../../../app/state/per-app.ts';
import type { WorkContent, WorkItem } from '../../../../app/state/work.ts';
import { lastOpenedItem, setLastOpenedItem } from '../../../../app/my-work/resume.ts';
import type { DecisionDraft, createDecisionDraft } from './decision-draft.ts';

export interface RemovedSite {
  readonly id: string;
  readonly fileBefore: DecisionFile;
}

/**
 * Converts a decision to a saved item. The text is parsed and serialised again to normalise the
 * order of its fields, so that equal decisions have equal texts.
 */
function decisionContent(file: DecisionFile): WorkContent {
  const read = readDecisionFile(serializeDecisionFile(file));
  const title = file.sites.map(({ id }) => id).join(', ');
  return { kind: 'decision', title, text: serializeDecisionFile(read.ok ? read.value : file) };
}

/**
 * Converts the text of a decision file to the content of a saved item. Returns null if the file is
 * invalid.
 */
export function readDecisionContent(text: string): WorkContent | null {
  const read = readDecisionFile(text);
  return read.ok ? decisionContent(read.value) : null;
}

const indexOf = ({ sites }: DecisionFile, id: string): number =>
  sites.findIndex((site) => site.id === id);

/**
 * Puts a removed site back, and returns the resulting sites and round-trip times. The time between
 * two sites comes from the most recent version of the form that contained both.
 */
function withSite(
  file: DecisionFile,
  { id, fileBefore }: RemovedSite,
  earlier: readonly DecisionFile[],
) {
  const at = indexOf(fileBefore, id);
  const sites = file.sites.toSpliced(at, 0, fileBefore.sites[at]!);
  const roundTrip = (a: string, b: string) => {
    const source = [file, ...earlier].find(
      (version) => indexOf(version, a) >= 0 && indexOf(version, b) >= 0,
    );
    if (!source?.roundTripsMs) return 'estimate' as const;
    return source.roundTripsMs[indexOf(source, a)]?.[indexOf(source, b)] ?? null;
  };
  return { sites, roundTripsMs: sites.map((a) => sites.map((b) => roundTrip(a.id, b.id))) };
}

/**
 * Returns true if the whole form was replaced by opening a link or a file. An ordinary edit never
 * changes both the prices and the sites, so a change to both means a replacement.
 */
const isReplaced = (now: DecisionFile, before: DecisionFile): boolean =>
  now.prices !== before.prices && now.sites !== before.sites;

/**
 * Returns the app's storage for the form, which saves every change. It can open a saved item, and
 * restore a removed site.
 */
export const getDecisionStorage = perApp((app, draft: ReturnType<typeof createDecisionDraft>) => {
  /** The removed sites, most recent first. */
  const removals = createStore(() => ({ all: [] as readonly RemovedSite[] }));
  let document = app.work.open();
  let isOpening = false;
  let lastTable: DecisionDraft['table'] = null;
  /**
   * True while the current saved item holds nothing but an imported table. The next import then
   * reuses that item instead of creating a new one. Otherwise typing in the table's field would
   * create an item per keystroke, because each keystroke imports the table again.
   */
  let holdsOnlyTable = false;
  const switchTo = (item?: WorkItem): void => {
    document = app.work.open(item);
    holdsOnlyTable = false;
    removals.setState({ all: [] });
    if (item) setLastOpenedItem(app.storage, 'decision', item.id);
  };
  /**
   * Loads a saved decision into the form, or the default decision if there is no item. Returns
   * false if the item cannot be read.
   */
  const open = (item?: WorkItem): boolean => {
    const read = item && readDecisionFile(item.text);
    if (read?.ok === false) return false;
    isOpening = true;
    draft.store.setState({
      ...draft.store.getInitialState(),
      file: read?.value ?? DEFAULT_DECISION,
    });
    isOpening = false;
    switchTo(item);
    return true;
  };
  const last = lastOpenedItem(app, 'decision');
  if (last) open(last);
  draft.store.subscribe(
    ({ file, table, selectedSites }, { file: before, selectedSites: tickedBefore }) => {
      if (isOpening || file === before) return;
      const content = decisionContent(file);
      if (isReplaced(file, before))
        return switchTo(app.work.list().find(({ text }) => text === content.text));
      if (selectedSites === tickedBefore) holdsOnlyTable = false;
      else if (table !== lastTable) {
        // A newly imported table replaces every site and round trip, so save it as a new item.
        // Reuse the current item only if it holds nothing but an earlier table.
        if (!holdsOnlyTable) switchTo();
        holdsOnlyTable = true;
        lastTable = table;
      }
      // Record removed sites only for an ordinary edit. Sites that an imported table replaced are
      // not offered for restoring.
      const gone =
        selectedSites === tickedBefore
          ? before.sites.filter(({ id }) => indexOf(file, id) < 0)
          : [];
      removals.setState(({ all }) => ({
        all: [...gone.map(({ id }) => ({ id, fileBefore: before })), ...all],
      }));
      document.save(content);
      setLastOpenedItem(app.storage, 'decision', document.id());
    },
  );
  const bringBack = (site: RemovedSite): void => {
    const earlier = removals.getState().all.map(({ fileBefore }) => fileBefore);
    draft.edit(withSite(draft.store.getState().file, site, earlier));
    draft.store.setState({ table: null });
  };
  return { open, removals, bringBack };
});
