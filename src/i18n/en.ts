/**
 * The page's main catalogue in English, which defines the type of its translations. A message is a string or a
 * function of its parameters. `catalogues.ts` lists the catalogues that load on demand.
 */
import { en as places } from './page/places/en.ts';
import { en as navigation } from './page/navigation/en.ts';
import { en as opening } from './page/opening/en.ts';
import { en as rule } from './page/mode/en.ts';
import { en as answers } from './page/answers/en.ts';
import { en as controls } from './page/controls/en.ts';

export const en = { ...places, ...navigation, ...opening, ...rule, ...answers, ...controls };

/** The type of every language's catalogue, so that a missing key or parameter does not compile. */
export type Messages = typeof en;
