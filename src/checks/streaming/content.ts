import { databaseOfView } from '../../model/streaming/spec.ts';
import type { FeedPosition } from '../../model/streaming/spec.ts';
import { VIEW_EVENT_KINDS, ViewCatalogue } from './catalogue.ts';
import type { ViewTree } from './catalogue.ts';
import { UpstreamRowHistory, digestOfRows } from './oracle.ts';
import { CHECKPOINT_DESIGN_CITATION, defineStreamCheck } from './stream-check.ts';
import type { CheckAssertion, EventOfKinds } from './stream-check.ts';

class Content {
  readonly upstream = new UpstreamRowHistory();
  private readonly views = new ViewCatalogue();

  observe(event: EventOfKinds<typeof VIEW_EVENT_KINDS>, assertHolds: CheckAssertion): void {
    this.views.observe(event);
    const tracedView = this.views.get(event.stream, event.view);
    if (event.kind !== 'stream.committed' || tracedView === undefined) return;
    const { stream, view, epoch, position } = event;
    const { rows } = this.upstream.viewAt(tracedView, position);
    assertHolds(rows.length === event.rows && digestOfRows(rows) === event.digest, [
      'stream-content.differs',
      stream,
      view,
      epoch,
      event.rows,
      rows.length,
    ]);
    const tsByTable = new Map<string, unknown>();
    for (const [table, ts] of tablesOf(tracedView, position)) {
      if (tsByTable.has(table))
        assertHolds(tsByTable.get(table) === ts, [
          'stream-content.two-positions',
          stream,
          view,
          epoch,
          table,
        ]);
      tsByTable.set(table, ts);
    }
  }
}

/**
 * Returns the source tables that a materialized view depends on within its database, each with the position up to which it was read. A
 * table that is reached by several chains of views is listed once per chain.
 */
function tablesOf(
  { name, inputs }: ViewTree,
  position: FeedPosition[number] | undefined,
): (readonly [string, unknown])[] {
  if (typeof position !== 'object' || position === null) return [];
  if (inputs.length === 0) return [[name, position[0]]];
  return inputs.flatMap((input, i) =>
    databaseOfView(input.name) === databaseOfView(name) ? tablesOf(input, position[i]) : [],
  );
}

export const viewContentCheck = defineStreamCheck(VIEW_EVENT_KINDS, Content, {
  id: 'stream-content',
  title: 'A view matches its defining query',
  words:
    'The rows that a view commits equal the result of its defining query over the TiKV tables, as of the changefeed position that is committed with them. A restart neither loses nor repeats a change.',
  source: CHECKPOINT_DESIGN_CITATION,
  noticeable: true,
});
