/** From the press on "What if?" until the rows of the Replicas tab are painted, while the run plays. */
import { playground } from '../playground.ts';
import { timeRows } from '../replay-rows.ts';
import type { BuiltPage } from '../page.ts';
import type { Figures } from '../rows.ts';

const ROWS = { selector: '.layout-bar', firstCount: 1, count: 5 };

export async function measurePage(built: BuiltPage): Promise<Figures> {
  const mumbai = await timeRows(built, playground('mumbai', 'round', 'cp'), ROWS);
  const india = await timeRows(built, playground('india', 'round', 'cp'), ROWS);
  return {
    firstLayoutMs: Math.max(mumbai.first, india.first),
    allLayoutsMs: Math.max(mumbai.all, india.all),
    layoutsFrameP95Ms: Math.max(mumbai.frame, india.frame),
  };
}
