/** The page of ways to pay that say yes first: a choice of the way, its phones, and its bill in place of the verdict. */
import { lookedAt } from '../../../store/run/looked.ts';
import { floorLimitIn, walletRuleOf, wayOf } from '../../../store/run/wallet-rules.ts';
import type { State } from '../../../store/state/state.ts';
import type { MapModel } from '../../../view/map-model.ts';
import { namesBy } from '../../../words/bill/names.ts';
import type { Messages } from '../../../words/en.ts';
import { withThose } from '../../../words/kept/page/partly.ts';
import type { WordsLanguage } from '../../../words/language.ts';
import { loadBill } from '../../../words/load-bill.ts';
import type { BillMessages } from '../../../words/load-bill.ts';
import { fetchLate } from '../../base/late.ts';
import type { OwnPage } from '../../base/own-page.ts';
import { WayPhones } from './phones.tsx';
import '../payments/flow-choice.css';
import './bill.css';

type Seen = Pick<State, 'scenario' | 'slice'>;

/** What the page says of a rule is true of the wallet, but not of terminals and order books. */
function captionOf({ caption }: BillMessages, { scenario, slice }: Seen): string | null {
  const looked = lookedAt(scenario);
  const isParted = slice.groups.length > 1;
  switch (wayOf(looked)) {
    case 'wallet':
      return isParted && !slice.switched && walletRuleOf(looked) === 'shared-out'
        ? caption.share
        : null;
    case 'card':
      return isParted ? caption.cardCut({ amount: floorLimitIn(scenario) }) : caption.card;
    case 'neft':
      return isParted ? caption.neftCut : caption.neft;
  }
}

function mapOf(
  { map }: Messages,
  { chips }: BillMessages,
  model: MapModel,
  { scenario }: Seen,
): MapModel {
  const way = wayOf(lookedAt(scenario));
  if (way === 'wallet') return model;
  return {
    ...model,
    // An account is no register: whether a copy misses a posting is not measured.
    signs: model.signs.map((sign) => {
      const about = { ...sign, place: sign.name, leads: sign.leads, stale: false };
      return { ...sign, stale: false, label: map.sign(about) };
    }),
    chips: model.chips.map((chip) =>
      chip.statement ? { ...chip, statement: chips[way], room: chips[way] } : chip,
    ),
  };
}

/** Rejects when its sentences cannot be fetched. */
export async function billPage(own: Messages, language: WordsLanguage): Promise<OwnPage> {
  const says = await fetchLate(loadBill, language);
  return {
    words: withThose(own, namesBy(own)),
    Phones: WayPhones,
    caption: (state) => captionOf(says, state),
    map: (model, state) => mapOf(own, says, model, state),
    label: () => undefined,
  };
}
