/** The page's one live region. It waits for the run to settle, and then speaks what is new, all at once. */
import { isOnScreen, isUnattended, statementsOnPage } from './statements.ts';
import type { Statement } from './statements.ts';
import { watchPage } from './watch-page.ts';

export interface RunPace {
  /**
   * `busy`: the screen does not show the run yet, as in a replay. `answering`: the user's request is under way.
   * `unfolding`: a fault is too recent for its figures, or an election goes on. `narrating`: a script plays, and
   * will stop by itself.
   */
  readonly phase: 'busy' | 'answering' | 'unfolding' | 'narrating' | 'settled';
  /** Changes when a script moves on, which counts as an action. */
  readonly step?: number | undefined;
}

const CHECK_EVERY_MS = 200;
/** The response to an action waits for this much quiet, so that a second key press replaces it. */
const RESPONSE_MS = 400;
/** Other news must stand this long, which is longer than the tick of a counter. */
const NEWS_MS = 1500;
/** After an action, news waits this long for the user's request, and this long for the run to settle. */
const MOST_WAIT_MS = { answering: 3000, unfolding: 10_000 };
/** The least silence after the response to an action, and after each later announcement. */
const PAUSES_MS = [2000, 12_000] as const;

const ACTIONS = ['keydown', 'pointerup', 'click', 'input'];
const ONLY_MOVES = new Set(['Tab', 'Shift', 'Control', 'Alt', 'Meta', 'Insert', 'CapsLock']);

const asSentence = (text: string): string => (/[.?!।…:)]$/.test(text) ? text : `${text}.`);

function createRegion(): HTMLElement {
  const region = document.createElement('div');
  region.className = 'sr-only announcer';
  region.setAttribute('aria-live', 'polite');
  region.setAttribute('aria-atomic', 'true');
  return region;
}

function speak(region: HTMLElement, news: readonly Statement[]): void {
  const sentence = document.createElement('p');
  for (const { text, language } of news) {
    const part = document.createElement('span');
    part.lang = language;
    part.textContent = `${asSentence(text)} `;
    sentence.append(part);
  }
  region.replaceChildren(sentence);
}

/** A modal dialog silences the page behind it. */
function followDialogs(region: HTMLElement): void {
  const isModal = (dialog: Element): boolean => dialog.matches(':modal');
  const home = [...document.querySelectorAll('dialog[open]')].findLast(isModal) ?? document.body;
  if (region.parentElement === home) return;
  region.replaceChildren();
  home.append(region);
}

/** Starts the announcer, and returns the function that stops it. What the page says already is not announced. */
export function attachAnnouncer(paceOf: () => RunPace = () => ({ phase: 'settled' })): () => void {
  const region = createRegion();
  /** The topics on the page: when each appeared, or `spoken`. */
  let known = new Map<string, number | 'spoken'>(
    statementsOnPage().map(({ topic }) => [topic, 'spoken']),
  );
  let lastSpoken: readonly Statement[] = [];
  let actedAt = performance.now();
  let spokenAt = -Infinity;
  let spokenSinceAction = 0;
  let { step } = paceOf();

  const noteAction = (): void => void ([actedAt, spokenSinceAction] = [performance.now(), 0]);

  /** Returns the statements that have not been spoken, each with the time for which it has stood. */
  function readNews(now: number) {
    const statements = statementsOnPage();
    known = new Map(
      statements.map((statement) => [
        statement.topic,
        isUnattended(statement) ? 'spoken' : (known.get(statement.topic) ?? now),
      ]),
    );
    // A screen reader can come upon the region later, so it must not hold what is no longer so.
    if (now - spokenAt > PAUSES_MS[0] && lastSpoken.some(({ topic }) => !known.has(topic))) {
      region.replaceChildren();
      lastSpoken = [];
    }
    // Asking whether an element is on screen may lay out the page, so it is asked last.
    const news = statements.flatMap((statement) => {
      const since = known.get(statement.topic)!;
      return since === 'spoken' || !isOnScreen(statement) ? [] : { statement, age: now - since };
    });
    return [...new Map(news.map((one) => [one.statement.topic, one])).values()];
  }

  function mustWait(phase: RunPace['phase'], now: number): boolean {
    const sinceAction = now - actedAt;
    if (sinceAction < RESPONSE_MS) return true;
    if (spokenSinceAction === 0) return phase === 'answering' && sinceAction < MOST_WAIT_MS[phase];
    if (phase === 'narrating') return true;
    if (now - spokenAt < PAUSES_MS[spokenSinceAction === 1 ? 0 : 1]) return true;
    return phase !== 'settled' && sinceAction < MOST_WAIT_MS.unfolding;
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
    if (mustWait(pace.phase, now)) return;
    const isResponse = spokenSinceAction === 0 && now - actedAt < MOST_WAIT_MS.answering + NEWS_MS;
    const leastAge = isResponse ? RESPONSE_MS : NEWS_MS;
    const steady = news.filter(({ age }) => age >= leastAge);
    // What is about to hold still belongs in the same announcement, but a running counter must not hold it up.
    const isComplete =
      steady.length === news.length || steady.some(({ age }) => age >= leastAge + NEWS_MS);
    if (!isComplete) return;
    lastSpoken = steady.map(({ statement }) => statement);
    for (const { topic } of lastSpoken) known.set(topic, 'spoken');
    spokenAt = now;
    spokenSinceAction = spokenSinceAction + 1;
    speak(region, lastSpoken);
  }

  const watch = watchPage(CHECK_EVERY_MS, check);
  const onAction = (event: Event): void => {
    if (!(event instanceof KeyboardEvent && ONLY_MOVES.has(event.key))) noteAction();
  };
  for (const type of ACTIONS) document.addEventListener(type, onAction, true);
  followDialogs(region);
  return () => {
    watch.stop();
    for (const type of ACTIONS) document.removeEventListener(type, onAction, true);
    region.remove();
  };
}
