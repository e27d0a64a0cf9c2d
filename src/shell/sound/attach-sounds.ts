/** Plays sound effects for a cut link (with vibration if supported), a partition and a repair. */
import type { App } from '../../app/state/app.ts';
import type { Sound } from './sound.ts';

/** Sound is off by default, so its module is lazy-loaded. A failed load is ignored. */
const play = (sound: Sound): void => {
  import('./sound.ts').then((here) => here.play(sound)).catch(() => undefined);
};

export function attachSounds(app: App): () => void {
  return app.store.subscribe((now, before) => {
    if (!now.sound || now.slice === before.slice || now.rewinding) return;
    const cuts = Object.keys(now.slice.cuts).length;
    const were = Object.keys(before.slice.cuts).length;
    if (cuts > were) {
      play('snip');
      navigator.vibrate?.(20);
      if (now.slice.groups.length > before.slice.groups.length) play('thud');
    } else if (cuts === 0 && were > 0) play('chime');
  });
}
