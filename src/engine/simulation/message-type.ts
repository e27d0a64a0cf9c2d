import type { Flight } from '../kernel/ports.ts';

/** The protocol's own name for a message. Under a user's protocol, that is its field `type`. */
export function typeOfMessage({ kind, payload }: Flight): string {
  const { json } = payload as { readonly json?: string };
  const type = json && (JSON.parse(json) as { readonly type?: unknown } | null)?.type;
  return typeof type === 'string' ? type : kind;
}
