import { nameOfSpan } from '../../model/catalogue.ts';
import type { Cause } from '../../model/cause.ts';
import type { Frame } from '../../model/frame.ts';
import { withDisplayNames } from '../../model/log.ts';
import { parseRecordKey } from '../../model/record-key.ts';
import { ACCOUNTS_TABLE } from '../../model/table-row.ts';
import type { CauseStatement, WaitChainLink } from '../../model/words/causes.ts';
import type { Statement } from '../../model/words/index.ts';
import { say, tell } from '../strings/index.ts';
import { withZoneNames } from './zone-name.ts';

/** Formats a statement about a cause, with the display names of servers, zones and accounts in place of their ids. */
export function describeCause(says: Statement, frame: Pick<Frame, 'azs' | 'tables'>): string {
  const table = says[0] === 'via.span' ? nameOfSpan(frame.tables?.catalogue, says[1]) : null;
  const namedStatement: Statement =
    says[0] === 'via.span' && table !== null ? [says[0], table, says[2]] : says;
  const sentence = withDisplayNames(replaceNodeIds(tell(namedStatement)));
  return withZoneNames(replaceAccountKeys(sentence), frame);
}

export function replaceAccountKeys(words: string): string {
  return words.replaceAll(/“([^“”]+)”/g, (quoted, key: string) => {
    const record = parseRecordKey(key);
    return record?.table === ACCOUNTS_TABLE.id ? say.txn.account(record.handle) : quoted;
  });
}

/**
 * Replaces the ids of compute nodes and downstream stores in a text by the names in the cluster diagram, which shows a node by its number
 * and the downstream cluster as one bar.
 */
export function replaceNodeIds(words: string): string {
  return words.replaceAll(/(?<![\w-])(?:[\w-]+-compute|r-store)-\d+(?![\w#-])/g, say.story.process);
}

/**
 * Returns why a materialized view is late: the links of the cause's chain within the view's own cluster, then the root cause. After such
 * links, a root cause that is itself a view is left out, since it would repeat the last link.
 */
export function causeChainOfLateView({ chain, says }: Cause): readonly (WaitChainLink | CauseStatement)[] {
  const lateLinks = chain.filter(([kind]) => kind.startsWith('late.'));
  return lateLinks.length > 0 && says[0].startsWith('cause.view-') ? lateLinks : [...lateLinks, says];
}
