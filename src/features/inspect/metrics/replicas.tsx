import type { Run, Scenario } from '../../../engine/index.ts';
import type { RunSummary } from '../../../app/state/state.ts';
import type { MeterMessages } from '../../../i18n/meters/en.ts';
import { placeName } from '../../../i18n/names.ts';
import { useActions, useApp, useMessages } from '../../../kit/context.ts';
import { NumberButton } from '../../../kit/buttons.tsx';
import { AllServices } from '../focus-notes.tsx';
import { OperationsLink } from '../../../views/meters/operations-link.tsx';
import { Heading } from '../heading.tsx';
import { convergenceAfterRepair } from '../../../views/meters/convergence.ts';
import { idsOf } from './ids.ts';
import type { MetricsSectionProps } from './numbers.tsx';
import { hostsOf, shownReplicaCount } from '../../../views/meters/displayed.ts';

export function DivergenceSection({ meters, slice }: MetricsSectionProps) {
  const words = useMessages();
  const scenario = useApp((state) => state.scenario);
  const hosts = hostsOf(scenario);
  const { replicas, keys, differing } = slice.meters.divergence;
  const writes = (record: string): number[] =>
    idsOf(
      slice.operations.filter(
        ({ op, outcome }) => op.f !== 'read' && op.key === record && outcome !== 'failed',
      ),
    );
  return (
    <>
      <Heading term={meters.apartTerm}>{meters.apart}</Heading>
      {keys === 0 ? (
        <p>{meters.apartNone}</p>
      ) : (
        <>
          <p>
            {meters.apartNow({ copies: replicas, of: shownReplicaCount(scenario), records: keys })}
          </p>
          <ul className="plain-list">
            {differing.map(({ service, key, slots }) => {
              const places = slots.map((slot) => placeName(words, hosts[slot] ?? ''));
              const ids = writes(key);
              return (
                <li key={`${service}/${key}`}>
                  {meters.apartRow({ record: key, places: meters.list({ items: places }) })}{' '}
                  <OperationsLink n={ids.length} ids={() => ids}>
                    {meters.show({ n: ids.length })}
                  </OperationsLink>
                </li>
              );
            })}
          </ul>
        </>
      )}
    </>
  );
}

export function HintsSection({ meters, slice }: MetricsSectionProps) {
  const words = useMessages();
  const actions = useActions();
  const scenario = useApp((state) => state.scenario);
  const hosts = hostsOf(scenario);
  const { hints } = slice.meters;
  return (
    <>
      <Heading term={meters.hintsTerm}>{meters.hints}</Heading>
      {hints.length === 0 ? (
        <p>{meters.hintsNone}</p>
      ) : (
        <ul className="plain-list">
          {hints.map(({ holder, owner, count }) => {
            const [holding, absent] = [hosts[holder] ?? '', hosts[owner] ?? ''];
            const place = placeName(words, holding);
            return (
              <li key={`${holder}/${owner}`}>
                {holder === owner
                  ? meters.hintOwn({ holder: place })
                  : meters.hintRow({
                      holder: place,
                      owner: placeName(words, absent),
                      n: count,
                    })}{' '}
                <NumberButton onClick={() => actions.inspect(holding)}>
                  {meters.lookInside({ place })}
                </NumberButton>
              </li>
            );
          })}
        </ul>
      )}
    </>
  );
}

export function ConvergenceSection(props: {
  readonly meters: MeterMessages;
  readonly slice: RunSummary;
  readonly scenario: Scenario;
  readonly run: Run;
}) {
  const { meters, slice } = props;
  const actions = useActions();
  const healed = convergenceAfterRepair(props.scenario, props.run, slice);
  return (
    <>
      <Heading term={meters.healedTerm}>{meters.healed}</Heading>
      <AllServices />
      <p>
        {healedText(meters, healed)}{' '}
        {healed.kind === 'converged' && (
          <NumberButton onClick={() => actions.look(healed.at)}>{meters.look}</NumberButton>
        )}
      </p>
    </>
  );
}

function healedText(
  meters: MeterMessages,
  healed: ReturnType<typeof convergenceAfterRepair>,
): string {
  switch (healed.kind) {
    case 'apart':
      return meters.stillCut;
    case 'no-repair':
      return meters.noRepair;
    case 'not-yet':
      return meters.notYet(healed);
    case 'converged':
      return meters.converged(healed);
  }
}
