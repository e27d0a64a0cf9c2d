import { useApp, useMessages } from '../kit/context.ts';

export function FatalErrorMessage() {
  const words = useMessages();
  const fatalError = useApp((state) => state.fatalError);
  if (!fatalError) return null;
  const engineFailure = words.trouble[fatalError.key === 'noWorker' ? 'noWorker' : 'crashed'];
  return (
    <div className="trouble" role="alert">
      <h2>{words.trouble.title}</h2>
      <p>{fatalError.key === 'notFetched' ? words.notices.notFetched : engineFailure}</p>
      <button type="button" className="button" onClick={() => location.reload()}>
        {words.trouble.reload}
      </button>
    </div>
  );
}
