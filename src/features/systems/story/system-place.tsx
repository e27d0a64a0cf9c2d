import { createElement } from 'react';
import type { ComponentType } from 'react';
import { useApp } from '../../../kit/context.ts';
import { useLazy } from '../../../kit/lazy.ts';
import type { Load } from '../../../kit/lazy.ts';
import { OPENING_SCENARIO } from '../../../app/run/first-run.ts';
import { inOpening } from '../../../app/player/guided.ts';

const loadPlate: Load<ComponentType> = async () => (await import('./story.tsx')).StoryCard;

export function SystemPlace() {
  const wanted = useApp((state) => !inOpening(state) && state.run.scenario !== OPENING_SCENARIO);
  const Plate = useLazy(wanted ? loadPlate : null);
  return <div className="system-place">{wanted && Plate && createElement(Plate)}</div>;
}
