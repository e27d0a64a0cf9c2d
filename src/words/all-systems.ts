/** What the built-in systems are called, each in a file of its name. */
import type { SystemWords } from './system.ts';
import { says as india } from './systems/india.ts';
import { says as indiaDcCut } from './systems/india-dc-cut.ts';
import { says as merging } from './systems/merging.ts';
import { says as mumbai } from './systems/mumbai.ts';
import { says as mumbaiIslandCut } from './systems/mumbai-island-cut.ts';
import { says as paytm } from './systems/paytm.ts';
import { says as trains } from './systems/trains.ts';
import { says as upi } from './systems/upi.ts';
import { says as upiEvening } from './systems/upi-evening.ts';

/** The numbers of its sentences are those that the system of that name tells. */
const told = <Numbers>(says: SystemWords<Numbers>): SystemWords => says as unknown as SystemWords;

/** A test holds that every system is here, whether the page shows it or not. */
export const SYSTEM_WORDS: Readonly<Record<string, SystemWords>> = {
  mumbai,
  'mumbai-island-cut': mumbaiIslandCut,
  india,
  'india-dc-cut': indiaDcCut,
  trains: told(trains),
  merging: told(merging),
  upi: told(upi),
  'upi-evening': told(upiEvening),
  paytm: told(paytm),
};
