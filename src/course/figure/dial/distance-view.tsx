/**
 * An interactive figure in which a slider sets the network delay between replicas. Two protocols
 * are shown side by side. For each one, a chart plots two costs against the delay: how long a write
 * waits, and how long reads can be stale.
 */
import { DIALS } from '../../content/dials/dials.ts';
import type { DialResult } from '../../model.ts';
import { shortDuration } from '../../../ui/text/format.ts';
import { cssPercent } from './dial.ts';
import type { DialViewProps } from './dial.ts';
import { DialFrame, OpenDialRunLink } from './frame.tsx';
import { firstRequestOfClient } from './outcomes.ts';
import { DialSlider } from './slider.tsx';

const CABLES = DIALS.distance.axes.cable;
const COSTS = ['wait', 'stale'] as const;

/**
 * Returns how long Ravi's payment waited and how long reads could be stale, in microseconds.
 *
 * Asha's read is scheduled at the last moment at which a read could be stale. So if her read
 * violates linearizability, reads were stale from the end of the payment until her read. Otherwise
 * they were never stale.
 */
function costsOf(result: DialResult) {
  const payment = firstRequestOfClient(result, 'ravi');
  const read = firstRequestOfClient(result, 'asha');
  return {
    wait: payment.end - payment.start,
    stale: read.isViolation ? read.start - payment.end : 0,
  };
}

/**
 * The dial (interactive figure) in which the reader changes the cable delay between the replicas.
 */
export function DistanceDial({ dial }: DialViewProps<'distance'>) {
  const { distance: text, protocols } = dial.host.dialText;
  const { cable } = dial.position;
  const all = CABLES.map((delay) => dial.resultsAt({ cable: delay }).map(costsOf));
  const most = Math.max(...all.flat().flatMap(({ wait, stale }) => [wait, stale]));
  const x = (millis: number) => cssPercent(millis / CABLES.at(-1)!);
  const y = (micros: number) => cssPercent(1 - micros / most);
  const runs = dial.results.map((result, index) => {
    const costs = costsOf(result);
    const wait = text.waits({ time: shortDuration(costs.wait) });
    const stale =
      costs.stale > 0 ? text.staleFor({ time: shortDuration(costs.stale) }) : text.neverStale;
    return { result, costs, name: Object.values(protocols)[index]!, texts: { wait, stale } };
  });
  const value = text.cable({ time: shortDuration(1000 * cable) });
  return (
    <DialFrame
      dial={dial}
      line={
        runs[0]!.costs.stale > 0
          ? text.line({
              window: shortDuration(runs[0]!.costs.stale),
              wait: shortDuration(runs[1]!.costs.wait - runs[0]!.costs.wait),
            })
          : text.near
      }
    >
      <div className="dial-distance">
        {runs.map(({ result, costs, name, texts }, index) => (
          <div key={name} className="dial-chart">
            <b>{name}</b>
            {COSTS.map((cost) => (
              <b key={cost} data-cost={cost} data-none={costs[cost] === 0 || undefined}>
                {texts[cost]}
              </b>
            ))}
            <div>
              <svg aria-hidden="true">
                <line x1={x(cable)} x2={x(cable)} y2="100%" />
                {COSTS.map((cost) => (
                  <g key={cost} data-cost={cost}>
                    <svg viewBox={`0 0 ${CABLES.at(-1)} 100`} preserveAspectRatio="none">
                      <polyline
                        points={CABLES.map(
                          (delay, at) => `${delay},${Number.parseFloat(y(all[at]![index]![cost]))}`,
                        ).join(' ')}
                      />
                    </svg>
                    <circle cx={x(cable)} cy={y(costs[cost])} r={cost === 'wait' ? 6 : 4} />
                  </g>
                ))}
              </svg>
            </div>
            <p>
              <small>{text.axis}</small>
              <OpenDialRunLink dial={dial} result={result} />
            </p>
          </div>
        ))}
        <DialSlider
          dial={dial}
          axis="cable"
          label={text.label}
          valueText={[
            value,
            ...runs.map(({ name, texts }) => `${name}: ${texts.wait}, ${texts.stale}`),
          ].join('. ')}
        >
          <p>
            <small>{text.shortest}</small> <b>{value}</b> <small>{text.longest}</small>
          </p>
          <div className="dial-stretched" style={{ width: x(cable) }} aria-hidden="true">
            {runs[0]!.result.replicas.map(({ id }) => (
              <i key={id} />
            ))}
          </div>
        </DialSlider>
      </div>
    </DialFrame>
  );
}
