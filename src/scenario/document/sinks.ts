import type { Action } from '../../model/command.ts';
import { encodeRawKey } from '../../model/key.ts';
import { recordKey } from '../../model/record-key.ts';
import { rangesOverlap } from '../../model/region.ts';
import { ignoredParameters, whyRefused } from '../../model/sink-advice.ts';
import { parseSinkUri, takesRawKeys } from '../../model/sink-uri.ts';
import { ACCOUNTS } from '../../model/table-row.ts';
import type { ScenarioDoc } from './document.ts';

interface Feed {
  readonly changefeed: string;
  readonly sink?: string;
  readonly startKey?: string;
  readonly endKey?: string;
}

/** Why the sink that an action names would get none of its changefeed's data; null if it would, and for any other action. */
export function whyNothingArrives(action: Action, doc: ScenarioDoc): string | null {
  return action.do === 'createChangefeed' || action.do === 'updateChangefeed' ? whyEmpty(action, doc) : null;
}

/** An update names no range, so only the workloads decide for it. */
function whyEmpty({ sink = '', startKey = '', endKey = '' }: Feed, doc: ScenarioDoc): string | null {
  const spec = parseSinkUri(sink);
  if (!spec.ok || spec.value.kind === 'blackhole' || takesRawKeys(spec.value)) return null;
  const encoded = (start: string, end: string) => ({
    startKey: start === '' ? '' : encodeRawKey(start),
    endKey: end === '' ? '' : encodeRawKey(end),
  });
  const table = encoded(recordKey(ACCOUNTS.id, 0), recordKey(ACCOUNTS.id + 1, 0));
  return doc.workload.some(({ kind }) => kind === 'bank') && rangesOverlap(table, encoded(startKey, endKey))
    ? null
    : 'this format carries only tables, and the changefeed has none; raw keys need tikv:// or kafka:// with protocol=open-protocol';
}

/** What a reader should know about the sinks of a document and of its first `executed` commands. */
export function sinkWarnings(doc: ScenarioDoc, executed: number): readonly string[] {
  const feeds = [
    ...doc.cluster.changefeeds.map((feed) => ({ ...feed, changefeed: feed.id })),
    ...doc.commands
      .slice(0, executed)
      .filter((command) => command.do === 'createChangefeed' || command.do === 'updateChangefeed'),
  ];
  return feeds.flatMap((feed) => {
    if (feed.sink === undefined) return [];
    const refused = whyRefused(feed.sink);
    const remarks = [
      whyEmpty(feed, doc),
      ignoredParameters(feed.sink),
      refused === null ? null : `TiCDC would refuse it: ${refused}`,
    ];
    return remarks.flatMap((remark) =>
      remark === null ? [] : [`the sink of ${feed.changefeed}: ${remark}`],
    );
  });
}
