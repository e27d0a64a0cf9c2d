import { focusOf } from '../../../app/run/focus.ts';
import type { State } from '../../../app/state/state.ts';
import type { InspectTab } from '../tab.ts';

/** Only registers and CRDTs have a checker. For other data the evidence is the scoreboard's cases. */
function hasProof({ scenario }: State): boolean {
  const { merges, isRegister } = focusOf(scenario);
  return merges || isRegister;
}

export const why: InspectTab = {
  name: (text) => text.why.name,
  inOpening: true,
  views: [
    {
      name: (text) => text.why.proof,
      panels: ['why'],
      applies: hasProof,
      load: async () => (await import('./proof-view.tsx')).ProofView,
    },
    {
      name: (text) => text.why.cases,
      panels: ['cases', 'bill'],
      applies: (state, { system }) =>
        !hasProof(state) || Boolean(system ?? focusOf(state.scenario).audit),
      load: async () => (await import('./cases/cases-view.tsx')).CasesView,
    },
    {
      name: (text) => text.why.models,
      panels: ['ladder'],
      applies: ({ scenario }) => !focusOf(scenario).merges,
      load: async () => (await import('./models-view.tsx')).ModelsView,
    },
  ],
};
