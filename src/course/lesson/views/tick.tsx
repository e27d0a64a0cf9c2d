import { OutcomeMark } from '../../../ui/kit/icons/icons.tsx';
import './tick.css';

/** A status icon: `met`, `open` (not met yet) or `wrong` (failed). Omit `label` if adjacent text says the same. */
export function GoalStatusIcon(props: {
  readonly status: 'met' | 'open' | 'wrong';
  readonly label?: string;
}) {
  const { status, label } = props;
  return (
    <span className="tick" data-is={status}>
      {status !== 'open' && <OutcomeMark kind={status === 'met' ? 'paid' : 'failed'} />}
      {label !== undefined && <span className="sr-only">{label}: </span>}
    </span>
  );
}
