import type { SimTime } from '../../model/time.ts';
import type { Strings } from '../strings/index.ts';

export type EvidenceValueLabel = keyof Strings['receipt']['labels'];

/** One side of a comparison of what was promised with what was found (a receipt): the value, its label and its time. */
export interface EvidenceValue {
  readonly label: EvidenceValueLabel;
  /** The key or materialized view that the label refers to. */
  readonly of?: string;
  readonly at: SimTime | null;
  /** The value shown; null if there is no value. */
  readonly value: string | number | null;
}

/** True if the guarantee held. Null if there is nothing to compare, for example because no answer came or nothing was copied. */
type Holds = boolean | null;

export interface ValueComparisonEvidence {
  readonly form: 'value';
  readonly promised: EvidenceValue;
  readonly found: EvidenceValue;
  /** The relation shown between the two values. Null if they cannot be compared, as when a write was never acknowledged. */
  readonly sign: '=' | '≠' | '<' | '>' | null;
  readonly holds: Holds;
  /** How long the changefeed has been waiting. Set only for a progress guarantee. */
  readonly waitUs?: number;
}

export interface KeyComparisonRow {
  readonly key: string;
  /** The key's value upstream, to compare with the downstream value in `found`. Either is null if the key is absent. */
  readonly promised: string | null;
  readonly found: string | null;
  readonly status: 'equal' | 'missing' | 'stale' | 'extra';
}

export interface RowComparisonEvidence {
  readonly form: 'rows';
  /** The grounds on which the two clusters should be equal. */
  readonly claim: 'at-rest' | 'checkpoint' | 'point';
  readonly differing: number;
  readonly rows: readonly KeyComparisonRow[];
  readonly holds: Holds;
}

/** Evidence for or against a guarantee: what was promised, beside what was actually found. */
export type ExpectedVersusFound = ValueComparisonEvidence | RowComparisonEvidence;

/**
 * Returns the comparison (receipt) of a promised and a found value that should be equal. It has no verdict if `found` has neither a time
 * nor a value.
 */
export function valueEqualityEvidence(
  promised: EvidenceValue,
  found: EvidenceValue,
): ValueComparisonEvidence {
  if (found.at === null && found.value === null) return inconclusiveEvidence(promised, found);
  const isEqual = promised.value === found.value;
  return { form: 'value', promised, found, sign: isEqual ? '=' : '≠', holds: isEqual };
}

/** Returns a comparison (receipt) without a verdict, for when no answer came: that is neither right nor wrong. */
export function inconclusiveEvidence(promised: EvidenceValue, found: EvidenceValue): ValueComparisonEvidence {
  return { form: 'value', promised, found, sign: null, holds: null };
}
