import { VIEW_EVENT_KINDS, ViewCatalogue, viewKeyOf } from './catalogue.ts';
import { PARTIAL_CHECKPOINT_CITATION, defineStreamCheck } from './stream-check.ts';
import type { CheckAssertion, EventOfKinds } from './stream-check.ts';

const KINDS = [...VIEW_EVENT_KINDS, 'stream.injected', 'stream.joined', 'stream.opening'] as const;

class CreatedBelow {
  private readonly views = new ViewCatalogue();
  private readonly joinedViews = new Set<string>();

  observe(event: EventOfKinds<typeof KINDS>, assertHolds: CheckAssertion): void {
    const { stream } = event;
    this.views.observe(event);
    if (event.kind === 'stream.joined') this.joinedViews.add(viewKeyOf(stream, event.view));
    if (event.kind === 'stream.opening') this.joinedViews.delete(viewKeyOf(stream, event.view));
    if (event.kind !== 'stream.injected') return;
    for (const view of event.views.flatMap((name) => this.views.get(stream, name) ?? [])) {
      if (!view.creating || this.joinedViews.has(viewKeyOf(stream, view.name))) continue;
      for (const { name, committed, snapshot } of this.views.upstreams(view)) {
        const epoch = Math.max(event.epoch, snapshot);
        assertHolds(epoch <= committed, [
          'stream-created-below.ahead',
          stream,
          view.name,
          epoch,
          name,
          committed,
        ]);
      }
    }
  }
}

export const newViewReadsCommittedCheck = defineStreamCheck(KINDS, CreatedBelow, {
  id: 'stream-created-below',
  title: 'A new view reads only committed epochs',
  words:
    'Until a new view joins the streaming graph, it processes only epochs that its upstream views have committed.',
  source: PARTIAL_CHECKPOINT_CITATION,
  noticeable: false,
  only: 'a materialized view that is created during the run',
});
