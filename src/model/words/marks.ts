import type { ActionStatement } from '../actions/index.ts';
import type { RegionId } from '../ids.ts';
import type { FaultStatement } from './faults.ts';
import type { RefusalStatement } from './refusals.ts';
import type { StatementOf, TranslationsFor } from './statement.ts';
import type { ViolationStatement } from './violations/index.ts';

/** Messages for the marks on the chart's time axis. The log has a fuller description of each. */
export type TimeAxisMarkSentences = {
  'mark.healed': [fault: FaultStatement];
  'mark.drained': [];
  'mark.outage': [region: RegionId, more: number];
};

export type TimeAxisMarkStatement =
  | StatementOf<TimeAxisMarkSentences>
  | ActionStatement
  | FaultStatement
  | RefusalStatement
  | ViolationStatement;

export const timeAxisMarkWords: TranslationsFor<TimeAxisMarkSentences> = {
  'mark.healed': (fault) => `healed (was: ${fault})`,
  'mark.outage': (region, more) =>
    `no working leader in Region ${region}${more > 0 ? ` and ${more} more` : ''}`,
  'mark.drained': 'no writes in flight',
};
