/**
 * Plays sound effects when a cable is cut (with vibration if supported), when the network
 * partitions, and when it is repaired.
 */
import type { App } from '../../../app/state/app.ts';
import type { Sound } from './sound.ts';

/** Sound is off by default, so its module is lazy-loaded. A failed load is ignored. */
const play = (sound: Sound): void => {
  import('./sound.ts').then((here) => here.playSound(sound)).catch(() => undefined);
};

export function attachSounds(app: App): () => void {
  return app.store.subscribe((now, before) => {
    if (!now.sound || now.summary === before.summary || now.rewinding) return;
    const cuts = Object.keys(now.summary.cutPositions).length;
    const were = Object.keys(before.summary.cutPositions).length;
    if (cuts > were) {
      play('snip');
      navigator.vibrate?.(20);
      if (now.summary.groups.length > before.summary.groups.length) play('thud');
    } else if (cuts === 0 && were > 0) play('chime');
  });
}
