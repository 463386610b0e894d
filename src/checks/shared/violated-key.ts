import { matchViolation, violationCase } from '../../model/words/violations/cases.ts';
import type { ViolationStatement } from '../../model/words/violations/index.ts';

const CASES = [
  violationCase(
    [
      ...([
        'causality.earlier',
        'version-uniqueness.twice',
        'cas-chain.earlier',
        'cas-chain.broken',
      ] as const),
      ...(['read-your-writes.never-written', 'read-your-writes.older', 'linearizability.read'] as const),
      ...([
        'linearizability.swapped',
        'linearizability.not-swapped',
        'linearizability.acknowledged',
      ] as const),
    ],
    (statement) => statement[1],
  ),
  violationCase(
    [
      ...(['scan-sees-writes.never-held', 'scan-sees-writes.left-out', 'point-in-time.differs'] as const),
      ...(['downstream-equality.not-restored', 'redo-coverage.outrun', 'redo-coverage.lacks'] as const),
    ],
    (statement) => statement[2],
  ),
  violationCase(
    ['checkpoint-soundness.lacks', 'target-completeness.lacks', 'target-contents.untrue'],
    (statement) => statement[3],
  ),
  violationCase(['target-contents.lacks'], (statement) => statement[5]),
  violationCase(['target-contents.differs'], (statement) => statement[7]),
  violationCase(['downstream-equality.differs'], (statement) => statement[6][1]),
];

/** Returns the key that a violation is about, or the first of several. Null if it names a Region instead, or no single key. */
export function violatedKey(statement: ViolationStatement): string | null {
  return matchViolation(CASES, statement) ?? null;
}
