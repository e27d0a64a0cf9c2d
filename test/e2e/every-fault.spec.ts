/**
 * Checks that each fault can be applied, undone, redone, repeated and replayed from a share link. Only `npm run prove`
 * tries every fault with every input method.
 */
import { en as words } from '../../src/i18n/en.ts';
import { expectSameReplay, openRun, readShareLink, runOf } from './run-by-link.ts';
import { INITIAL_FAULTS, FAULT_CASES, UserDriver, INPUT_METHODS } from './steps/faults.ts';
import type { FaultCase } from './steps/faults.ts';
import { expect, test } from './steps/test.ts';
import { sample } from '../tiers.ts';

const START = 1_000_000;

test.use({ savesData: true, contextOptions: { reducedMotion: 'reduce' } });

async function applyUndoRedo(user: UserDriver, fault: FaultCase): Promise<void> {
  await fault.act(user);
  if (fault.done !== null) await user.told(fault.done);
  // Undo once per intervention: by keyboard, one fault may be recorded as several (one per link).
  for (const _ of fault.kinds(user.way)) {
    await user.undo();
    await user.told(words.notices.undone({ actionName: '' }).split(':')[0]!);
  }
  await user.told(fault.undone);
  for (const _ of fault.kinds(user.way)) await user.redo();
  await (fault.again ?? fault.act)(user);
  await user.told(fault.nothing);
}

INPUT_METHODS.forEach((way, turn) => {
  // faults.spec.ts reaches the same controls by keyboard.
  const tag = { mouse: '', touch: ' @touch-only', keyboard: ' @prove' }[way];
  const faults = sample(FAULT_CASES, (_, i) => i % INPUT_METHODS.length === turn);

  test(`faults can be applied, undone, redone and replayed by ${way}: ${faults.map(({ name }) => name).join(', ')}${tag}`, async ({
    page,
  }) => {
    await openRun(
      page,
      runOf('ap', { interventions: INITIAL_FAULTS.map((intervention) => ({ ...intervention })) }),
      START,
    );
    const user = new UserDriver(page, way);
    for (const fault of faults) await test.step(fault.name, () => applyUndoRedo(user, fault));
    await user.close();

    const shared = await readShareLink(page);
    const kinds = shared.link.run.interventions
      .slice(INITIAL_FAULTS.length)
      .map(({ kind }) => kind);
    expect(kinds).toEqual(faults.flatMap((fault) => fault.kinds(way)));
    await expectSameReplay(page, shared);
  });
});
