import { inOpening } from '../../../app/player/guided.ts';
import { displayedDataOf } from '../../../app/run/focus.ts';
import type { State } from '../../../app/state/state.ts';
import type { InspectTab } from '../../../ui/kit/feature.ts';

/**
 * Returns true if a proof can be produced for the data on screen. Only the checkers for registers
 * and CRDTs produce proofs. For other data, the Cases view lists the evidence instead.
 */
function hasProof({ scenario }: State): boolean {
  const { merges, isRegister } = displayedDataOf(scenario);
  return merges || isRegister;
}

export const whyTab: InspectTab = {
  name: { en: 'Why', 'hi-Latn': 'Kyun', hi: 'क्यों' },
  inOpening: true,
  views: [
    {
      name: { en: 'Diagram', 'hi-Latn': 'Diagram', hi: 'Diagram' },
      panels: ['space-time'],
      isAvailable: (state) => !inOpening(state),
      load: async () => (await import('./diagram/space-time-view.tsx')).SpaceTimeView,
    },
    {
      name: { en: 'Proof', 'hi-Latn': 'Saboot', hi: 'सबूत' },
      panels: ['why'],
      standsIn: true,
      isAvailable: hasProof,
      load: async () => (await import('./proof-view.tsx')).ProofView,
    },
    {
      name: { en: 'Cases', 'hi-Latn': 'Cases', hi: 'मामले' },
      panels: ['cases', 'bill'],
      standsIn: true,
      isAvailable: (state, { system }) =>
        !hasProof(state) || Boolean(system ?? displayedDataOf(state.scenario).invariant),
      load: async () => (await import('./cases/cases-view.tsx')).MetricCasesView,
    },
    {
      name: { en: 'Consistency models', 'hi-Latn': 'Consistency models', hi: 'Consistency models' },
      panels: ['ladder'],
      isAvailable: ({ scenario }) => !displayedDataOf(scenario).merges,
      load: async () => (await import('./models-view.tsx')).ConsistencyModelsView,
    },
  ],
};
