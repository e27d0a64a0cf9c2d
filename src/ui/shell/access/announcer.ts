/**
 * The page's only ARIA live region, through which screen readers learn what has changed.
 *
 * A running simulation changes the page many times a second, so separate live regions would
 * interrupt each other. Instead, components mark their text (see `ui/kit/announced.ts`), and the
 * announcer checks the marked text whenever the DOM changes. It waits until the new text has
 * stopped changing and the run has settled. It then speaks all the new text in one announcement.
 *
 * The first announcement after a user's action comes quickly. Until the user acts again, later
 * announcements are separated by long pauses. Text that stays on the page is never spoken twice.
 */
import { isOnScreen, isInUnfocusedFigure, statementsOnPage } from './statements.ts';
import type { AnnouncedStatement } from './statements.ts';
import { watchPageMutations } from './watch-page.ts';

/** What the run is doing, which determines how long the announcer waits before it speaks. */
export interface RunActivity {
  /**
   * The state of the run:
   * - `busy`: the screen does not show the run yet, as during a replay.
   * - `answering`: the user's request is still waiting for its reply.
   * - `unfolding`: a fault is too recent to have been measured, or an election is under way.
   * - `narrating`: a script is playing, and will stop by itself.
   * - `settled`: there is nothing to wait for.
   */
  readonly phase: 'busy' | 'answering' | 'unfolding' | 'narrating' | 'settled';
  /**
   * A number that changes when a script moves to its next step. The announcer treats such a change
   * like an action by the user.
   */
  readonly step?: number | undefined;
}

const CHECK_EVERY_MS = 200;
/**
 * How long to wait after a user's action before announcing its result. If the user presses another
 * key in that time, only the newer result is announced.
 */
const RESPONSE_MS = 400;
/**
 * New text that is not the response to an action must stay unchanged for this long before it is
 * spoken. Counters update more often than this, so a running counter is not spoken.
 */
const NEWS_MS = 1500;
/**
 * The longest that an announcement is delayed, counted from the user's last action. `answering`
 * limits the wait for the reply to the user's request. `unfolding` limits the wait for the run to
 * settle.
 */
const MAX_WAIT_MS = { answering: 3000, unfolding: 10_000 };
/**
 * The minimum pause after an announcement. The first value applies after the response to a user's
 * action. The second applies after every later announcement.
 */
const PAUSES_MS = [2000, 12_000] as const;

const ACTIONS = ['keydown', 'pointerup', 'click', 'input'];
const NON_ACTION_KEYS = new Set(['Tab', 'Shift', 'Control', 'Alt', 'Meta', 'Insert', 'CapsLock']);

const asSentence = (text: string): string => (/[.?!।…:)]$/.test(text) ? text : `${text}.`);

function createRegion(): HTMLElement {
  const region = document.createElement('div');
  region.className = 'sr-only announcer';
  region.setAttribute('aria-live', 'polite');
  region.setAttribute('aria-atomic', 'true');
  return region;
}

function speak(region: HTMLElement, news: readonly AnnouncedStatement[]): void {
  const sentence = document.createElement('p');
  for (const { text, language } of news) {
    const part = document.createElement('span');
    part.lang = language;
    part.textContent = `${asSentence(text)} `;
    sentence.append(part);
  }
  region.replaceChildren(sentence);
}

/**
 * Moves the live region into the topmost modal dialog, if there is one. Screen readers ignore the
 * page behind a modal dialog.
 */
function followDialogs(region: HTMLElement): void {
  const isModal = (dialog: Element): boolean => dialog.matches(':modal');
  const home = [...document.querySelectorAll('dialog[open]')].findLast(isModal) ?? document.body;
  if (region.parentElement === home) return;
  region.replaceChildren();
  home.append(region);
}

/**
 * Starts the announcer, and returns a function that stops it. Text that is already on the page is
 * not announced.
 */
export function attachAnnouncer(
  paceOf: () => RunActivity = () => ({ phase: 'settled' }),
): () => void {
  const region = createRegion();
  /**
   * For each statement (marked text) on the page, keyed by its `topic`: the time at which it
   * appeared, or 'spoken' once it has been announced.
   */
  let known = new Map<string, number | 'spoken'>(
    statementsOnPage().map(({ topic }) => [topic, 'spoken']),
  );
  let lastSpoken: readonly AnnouncedStatement[] = [];
  let actedAt = performance.now();
  let spokenAt = -Infinity;
  let heldBackAt = -Infinity;
  let spokenSinceAction = 0;
  let { step } = paceOf();

  const noteAction = (): void => {
    actedAt = performance.now();
    spokenSinceAction = 0;
  };

  /**
   * Returns the statements that have not been spoken yet, each with how long it has been on the
   * page.
   */
  function readNews(now: number) {
    const statements = statementsOnPage();
    known = new Map(
      statements.map((statement) => [
        statement.topic,
        isInUnfocusedFigure(statement) ? 'spoken' : (known.get(statement.topic) ?? now),
      ]),
    );
    // Clear the live region once its text is no longer true. A screen reader user can navigate to
    // the region at any time, and would read the outdated text.
    if (now - spokenAt > PAUSES_MS[0] && lastSpoken.some(({ topic }) => !known.has(topic))) {
      region.replaceChildren();
      lastSpoken = [];
    }
    // Check visibility last, because that check may force a layout of the page.
    const news = statements.flatMap((statement) => {
      const since = known.get(statement.topic)!;
      return since === 'spoken' || !isOnScreen(statement) ? [] : { statement, age: now - since };
    });
    return [...new Map(news.map((item) => [item.statement.topic, item])).values()];
  }

  function mustWait(phase: RunActivity['phase'], now: number): boolean {
    const sinceAction = now - actedAt;
    if (sinceAction < RESPONSE_MS) return true;
    if (spokenSinceAction === 0) return phase === 'answering' && sinceAction < MAX_WAIT_MS[phase];
    if (phase === 'narrating') return true;
    if (now - spokenAt < PAUSES_MS[spokenSinceAction === 1 ? 0 : 1]) return true;
    return phase !== 'settled' && sinceAction < MAX_WAIT_MS.unfolding;
  }

  function check(): void {
    followDialogs(region);
    const pace = paceOf();
    if (pace.step !== step) noteAction();
    ({ step } = pace);
    if (pace.phase === 'busy') {
      noteAction();
      return watch.again();
    }
    const now = performance.now();
    const news = readNews(now);
    if (news.length === 0) return;
    watch.again();
    if (mustWait(pace.phase, now)) {
      heldBackAt = now;
      return;
    }
    const isResponse = spokenSinceAction === 0 && now - actedAt < MAX_WAIT_MS.answering + NEWS_MS;
    const leastAge = isResponse ? RESPONSE_MS : NEWS_MS;
    const steady = news.filter(({ age }) => age >= leastAge);
    // If some text is still changing, wait for it, so that everything is spoken in one
    // announcement. But limit the wait, because a running counter never stops changing. The
    // figures appear only when the run has settled, so they get time to become steady after that.
    const hasWaitedEnough =
      steady.some(({ age }) => age >= leastAge + NEWS_MS) &&
      now - heldBackAt > leastAge + 2 * CHECK_EVERY_MS;
    if (steady.length < news.length && !hasWaitedEnough) return;
    lastSpoken = steady.map(({ statement }) => statement);
    for (const { topic } of lastSpoken) known.set(topic, 'spoken');
    spokenAt = now;
    spokenSinceAction = spokenSinceAction + 1;
    speak(region, lastSpoken);
  }

  const watch = watchPageMutations(CHECK_EVERY_MS, check);
  const onAction = (event: Event): void => {
    if (!(event instanceof KeyboardEvent && NON_ACTION_KEYS.has(event.key))) noteAction();
  };
  for (const type of ACTIONS) document.addEventListener(type, onAction, true);
  followDialogs(region);
  return () => {
    watch.stop();
    for (const type of ACTIONS) document.removeEventListener(type, onAction, true);
    region.remove();
  };
}
