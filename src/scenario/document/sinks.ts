import { whyRefused } from '../../model/sink-advice.ts';
import type { ScenarioDoc } from './document.ts';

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
    const remarks = [refused === null ? null : `TiCDC would refuse it: ${refused}`];
    return remarks.flatMap((remark) =>
      remark === null ? [] : [`the sink of ${feed.changefeed}: ${remark}`],
    );
  });
}
