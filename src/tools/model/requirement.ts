/**
 * The status of one requirement. A report's headline, colour and exit code are derived only from a
 * list of these statuses.
 */
export type RequirementStatus = 'met' | 'missed' | 'not-tested';

export interface Requirement<Id extends string = string> {
  readonly id: Id;
  readonly status: RequirementStatus;
}

/**
 * Combines the statuses of several requirements. The result is `met` only if every requirement was
 * tested and met, so an empty list is `not-tested`.
 */
export function overallStatusOf(
  requirements: readonly Pick<Requirement, 'status'>[],
): RequirementStatus {
  if (requirements.some(({ status }) => status === 'missed')) return 'missed';
  const isMet = requirements.length > 0 && requirements.every(({ status }) => status === 'met');
  return isMet ? 'met' : 'not-tested';
}
