import type { Epoch } from '../../model/streaming/spec.ts';
import { viewKeyOf } from './catalogue.ts';
import { CHECKPOINT_DESIGN_CITATION, defineStreamCheck } from './stream-check.ts';
import type { CheckAssertion, EventOfKinds } from './stream-check.ts';

const EVENT_KINDS = ['stream.defined', 'stream.opening', 'stream.injected', 'stream.committed'] as const;

class EpochOrder {
  private readonly committed = new Map<string, Epoch>();
  /** For each view: the checkpoint epochs injected since it was opened that it has not committed yet. */
  private readonly injected = new Map<string, Epoch[]>();

  observe(event: EventOfKinds<typeof EVENT_KINDS>, assertHolds: CheckAssertion): void {
    if (event.kind === 'stream.injected') {
      if (event.checkpoint && event.epoch > 0)
        for (const view of event.views) this.injected.get(viewKeyOf(event.stream, view))?.push(event.epoch);
      return;
    }
    const key = viewKeyOf(event.stream, event.view);
    if (event.kind === 'stream.defined') this.committed.delete(key);
    else if (event.kind === 'stream.opening') this.injected.set(key, []);
    else {
      const { stream, view, epoch, prev } = event;
      const last = this.committed.get(key) ?? 0;
      assertHolds(epoch === this.injected.get(key)?.shift() && epoch > last, [
        'stream-epoch-order.not-next',
        stream,
        view,
        epoch,
        last,
      ]);
      assertHolds(prev === last, ['stream-epoch-order.other-base', stream, view, epoch, prev, last]);
      this.committed.set(key, epoch);
    }
  }
}

export const streamEpochOrderCheck = defineStreamCheck(EVENT_KINDS, EpochOrder, {
  id: 'stream-epoch-order',
  title: 'Epochs commit in order',
  words:
    'A view commits the checkpoints of its current actor in the order in which their barriers were injected. Each checkpoint has a higher epoch than the previous one and builds on it.',
  source: CHECKPOINT_DESIGN_CITATION,
  noticeable: false,
});
