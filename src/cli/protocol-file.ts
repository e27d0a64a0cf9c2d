import { PROTOCOL_LIMITS, ProtocolError } from '../engine/internal.ts';
import type { CliWords } from './text/index.ts';
import { readInputText } from './input.ts';

export async function readProtocolSource(path: string, words: CliWords): Promise<string> {
  const source = await readInputText(path, words);
  const limit = PROTOCOL_LIMITS.source;
  if (source.length > limit) throw new ProtocolError({ cause: 'too-large', detail: path, limit });
  return source;
}
