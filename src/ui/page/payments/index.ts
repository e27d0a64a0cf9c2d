/** The page of a switch between banks: one phone, the way of its payment, and the books in place of the verdict. */
import type { Messages } from '../../../words/en.ts';
import { withThose } from '../../../words/kept/page/partly.ts';
import type { WordsLanguage } from '../../../words/language.ts';
import { loadPayments } from '../../../words/load-payments.ts';
import { namesBy } from '../../../words/payments/names.ts';
import { fetchLate } from '../../base/late.ts';
import type { OwnPage } from '../../base/own-page.ts';
import { captionOf } from './caption.ts';
import { labelOf, mapOf } from './map.ts';
import { PayingPhone } from './phone.tsx';
import './flow-choice.css';
import './payments.css';

const nothing = (): string => '';

/** Rejects when its sentences cannot be fetched. */
export async function paymentsPage(own: Messages, language: WordsLanguage): Promise<OwnPage> {
  const says = await fetchLate(loadPayments, language);
  // The switch tells no balance: the number of its keys counts payments.
  const words = withThose(withThose(own, namesBy(says.naming, own.places)), {
    outcome: { left: nothing, onlyLeft: nothing, sees: nothing, declined: says.notPaid },
    operations: { saw: nothing },
  });
  return {
    words,
    Phones: PayingPhone,
    caption: ({ scenario, slice }, cards) => captionOf({ words, says, scenario }, slice, cards),
    map: (model, { scenario, slice }, short) =>
      mapOf({ words, says, scenario }, model, slice, short),
    label: (flight, { scenario, slice }) => labelOf({ words, says, scenario }, flight, slice),
  };
}
