/** Met or not, as a shape and for the ear. */
import { Mark } from '../../base/icons/icons.tsx';
import './tick.css';

/** `wrong`: not merely open, but failed. Without a `label` the words beside it say the same. */
export function Tick(props: { readonly is: 'met' | 'open' | 'wrong'; readonly label?: string }) {
  const { is, label } = props;
  return (
    <span className="tick" data-is={is}>
      {is !== 'open' && <Mark kind={is === 'met' ? 'paid' : 'failed'} />}
      {label !== undefined && <span className="sr-only">{label}: </span>}
    </span>
  );
}
