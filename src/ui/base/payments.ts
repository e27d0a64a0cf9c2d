/** What the parts that show payments between banks take from the page. */
import type { Followed, PaymentsSeen } from '../../engine/index.ts';
import type { State } from '../../store/state/state.ts';
import { loadPayments } from '../../words/load-payments.ts';
import { useApp, useScreen, useWords } from './context.ts';
import { useLate } from './late.ts';

/** Null until its sentences are here. */
export function useSpeech() {
  const words = useWords();
  const says = useLate(loadPayments);
  const scenario = useApp((state) => state.scenario);
  return says && { words, says, scenario };
}

export const usePayments = (): PaymentsSeen | null => useApp(({ slice }) => slice.payments ?? null);

/** One phone is shown: the one that was chosen, else the first. */
export const shownPhone = ({ phones }: State['slice'], [chosen]: readonly string[]) =>
  phones.find(({ client }) => client === chosen) ?? phones[0];

export function useShownPhone(): string | undefined {
  const cards = useScreen((screen) => screen.cards);
  return useApp(({ slice }) => shownPhone(slice, cards)?.client);
}

/** The last payment of the phone that is shown. */
export function useFollowed(): Followed | undefined {
  const client = useShownPhone();
  return useApp(({ slice }) => slice.payments?.phones[client ?? '']);
}
