import { VIEW_EVENT_KINDS, ViewCatalogue } from './catalogue.ts';
import { PARTIAL_CHECKPOINT_CITATION, defineStreamCheck } from './stream-check.ts';
import type { CheckAssertion, EventOfKinds } from './stream-check.ts';

const KINDS = [...VIEW_EVENT_KINDS, 'stream.truncated'] as const;

class LogKept {
  private readonly views = new ViewCatalogue();

  observe(event: EventOfKinds<typeof KINDS>, assertHolds: CheckAssertion): void {
    if (event.kind !== 'stream.truncated') return this.views.observe(event);
    const { stream, view, epoch } = event;
    for (const reader of this.views.all(stream)) {
      if (!reader.inputs.some(({ name }) => name === view)) continue;
      for (const { name, snapshot } of this.views.upstreams(reader)) {
        const readerEpoch = Math.max(reader.committed, snapshot);
        if (name === view)
          assertHolds(epoch <= readerEpoch, [
            'stream-log-kept.truncated',
            stream,
            view,
            epoch,
            reader.name,
            readerEpoch,
          ]);
      }
    }
  }
}

export const viewLogKeptCheck = defineStreamCheck(KINDS, LogKept, {
  id: 'stream-log-kept',
  title: 'A view’s log is kept while it is needed',
  words:
    'A materialized view’s change log retains each epoch until all of its downstream views in the same database have committed that epoch.',
  source: PARTIAL_CHECKPOINT_CITATION,
  noticeable: false,
});
