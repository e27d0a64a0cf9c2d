import type { Feature } from '../../ui/kit/feature.ts';

const id = 'payment';

export const feature: Feature = {
  sheets: [
    { id, modeless: true, load: async () => (await import('./panel.tsx')).PaymentStepsPanel },
  ],
  /**
   * Keeps the payment panel open while the user steps through a payment. If another panel such as
   * Faults replaces the payment panel, the payment panel reopens when the other one closes. Closing
   * the payment panel ends the stepping.
   */
  onStart({ app: { store, actions } }) {
    store.subscribe(({ steppedPaymentAt, panel }, before) => {
      if (steppedPaymentAt === before.steppedPaymentAt && panel === before.panel) return;
      if (steppedPaymentAt === null) {
        if (panel === id) actions.openPanel(null);
      } else if (panel === null && before.panel === id) store.setState({ steppedPaymentAt: null });
      else if (panel === null || before.steppedPaymentAt === null) actions.openPanel(id);
    });
  },
};
