import { VIEW_EVENT_KINDS, ViewCatalogue } from './catalogue.ts';
import { PARTIAL_CHECKPOINT_CITATION, defineStreamCheck } from './stream-check.ts';
import type { CheckAssertion, EventOfKinds } from './stream-check.ts';

class UpstreamFirst {
  private readonly views = new ViewCatalogue();

  /** Checks that a view commits no epoch before the views that it reads. Relies on the trace listing upstream views first within one commit. */
  observe(event: EventOfKinds<typeof VIEW_EVENT_KINDS>, assertHolds: CheckAssertion): void {
    this.views.observe(event);
    const view = this.views.get(event.stream, event.view);
    if (event.kind !== 'stream.committed' || view === undefined) return;
    for (const { name, committed } of this.views.upstreams(view))
      assertHolds(event.epoch <= committed, [
        'stream-upstream-first.ahead',
        event.stream,
        event.view,
        event.epoch,
        name,
        committed,
      ]);
  }
}

export const upstreamViewCommitsFirstCheck = defineStreamCheck(VIEW_EVENT_KINDS, UpstreamFirst, {
  id: 'stream-upstream-first',
  title: 'Upstream views commit first',
  words:
    'A materialized view never commits a higher epoch than any of its upstream views in the same database.',
  source: PARTIAL_CHECKPOINT_CITATION,
  noticeable: false,
});
