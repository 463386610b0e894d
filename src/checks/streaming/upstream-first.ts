import { CATALOGUE, Catalogue } from './catalogue.ts';
import { PARTIAL, streamCheck } from './stream-check.ts';
import type { Demand, EventIn } from './stream-check.ts';

class UpstreamFirst {
  private readonly views = new Catalogue();

  /** Relies on the trace listing upstream views first within one commit. */
  observe(event: EventIn<typeof CATALOGUE>, demand: Demand): void {
    this.views.observe(event);
    const view = this.views.get(event.stream, event.view);
    if (event.kind !== 'stream.committed' || view === undefined) return;
    for (const { name, committed } of this.views.upstreams(view))
      demand(event.epoch <= committed, [
        'stream-upstream-first.ahead',
        event.stream,
        event.view,
        event.epoch,
        name,
        committed,
      ]);
  }
}

export const streamUpstreamFirst = streamCheck(CATALOGUE, UpstreamFirst, {
  id: 'stream-upstream-first',
  title: 'Upstream views commit first',
  words: 'A view never commits a higher epoch than any view in the same database that it reads from.',
  source: PARTIAL,
  noticeable: false,
});
