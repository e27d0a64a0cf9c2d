import { PROTOCOL_LIMITS } from '../engine/internal.ts';
import type { ProtocolProblem } from '../engine/internal.ts';
import type { ProblemMessages } from './problems/en.ts';

export function protocolProblemText(
  { protocol: messages }: ProblemMessages,
  { cause, detail, line, limit = 0 }: ProtocolProblem,
): string {
  const message = messages[cause];
  const megabytes = String(PROTOCOL_LIMITS.sentPerSecond / 1_000_000);
  const text =
    typeof message === 'string'
      ? message
      : message({ detail, limit: limit.toLocaleString('en-IN'), megabytes });
  return line === undefined ? text : messages.atLine({ line: String(line), text });
}
