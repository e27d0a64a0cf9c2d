import { useActions, useApp, useMessages } from '../../ui/kit/context.ts';
import { formatSpeed } from '../../ui/text/format.ts';
import { Panel } from '../../ui/kit/panel/panel.tsx';
import { Radio } from '../../ui/kit/inputs.tsx';
import { usePanelChunk } from '../../ui/kit/lazy.ts';
import { loadPanelMessages } from '../../ui/text/panels/load.ts';

const PRESETS = [1 / 25, 1 / 4, 1, 10, 100];

export function SpeedPanel() {
  const words = useMessages();
  const actions = useActions();
  const speed = useApp((state) => state.speed);
  const text = usePanelChunk(loadPanelMessages)?.speed;
  if (!text) return null;
  return (
    <Panel title={words.speed.label}>
      <fieldset>
        <legend className="sr-only">{words.speed.label}</legend>
        <Radio name="speed" checked={speed.auto} onChange={() => actions.setSpeed('auto')}>
          {text.auto} <small>{text.autoMeans}</small>
        </Radio>
        {PRESETS.map((preset) => (
          <Radio
            key={preset}
            name="speed"
            checked={!speed.auto && speed.multiplier === preset}
            onChange={() => actions.setSpeed(preset)}
          >
            {preset < 1 ? text.slow({ factor: formatSpeed(preset) }) : formatSpeed(preset)}
            {preset < 1 && (
              <small>{text.here({ simulatedPerSecond: `${Math.round(preset * 1000)} ms` })}</small>
            )}
          </Radio>
        ))}
      </fieldset>
    </Panel>
  );
}
