import { useStore } from 'zustand';
import { exerciseStatusOf } from '../trials.ts';
import { useStory } from './use-story.ts';

/**
 * Returns the state of the open system's exercise. `answers` lists the best options, and is null
 * until every option has been measured.
 */
export function useSystemExercise() {
  const { story, system } = useStory();
  const state = useStore(story.trials.store);
  return {
    ...state,
    ...exerciseStatusOf(state, system.exercise),
    trial: state.results[state.chosen],
  };
}
