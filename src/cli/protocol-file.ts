import { PROTOCOL_LIMITS, ProtocolError } from '../engine/internal.ts';
import type { CliWords } from '../i18n/cli/index.ts';
import { fileText } from './source.ts';

export function protocolSource(path: string, words: CliWords): string {
  const source = fileText(path, words);
  const limit = PROTOCOL_LIMITS.source;
  if (source.length > limit) throw new ProtocolError({ cause: 'too-large', detail: path, limit });
  return source;
}
