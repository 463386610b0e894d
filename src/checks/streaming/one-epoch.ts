import type { EventOf } from '../../model/trace.ts';
import { viewKeyOf } from './catalogue.ts';
import { CHECKPOINT_DESIGN_CITATION, defineStreamCheck } from './stream-check.ts';
import type { CheckAssertion, EventOfKinds } from './stream-check.ts';

const EVENT_KINDS = ['stream.opening', 'stream.opened'] as const;

class OneEpoch {
  private readonly openings = new Map<string, EventOf<'stream.opening'>>();

  observe(event: EventOfKinds<typeof EVENT_KINDS>, assertHolds: CheckAssertion): void {
    const { stream, view } = event;
    const openingEvent = this.openings.get(viewKeyOf(stream, view));
    if (event.kind === 'stream.opening') this.openings.set(viewKeyOf(stream, view), event);
    else if (openingEvent?.actor === event.actor)
      for (const [i, actualEpoch] of event.epochs.entries())
        assertHolds(actualEpoch === openingEvent.epoch, [
          'stream-one-epoch.differs',
          stream,
          view,
          openingEvent.epoch,
          event.tables[i] ?? '',
          actualEpoch,
        ]);
  }
}

export const restoreFromOneEpochCheck = defineStreamCheck(EVENT_KINDS, OneEpoch, {
  id: 'stream-one-epoch',
  title: 'A view restores all its state from one epoch',
  words:
    'An actor restores all of its state tables and its changefeed offset from the committed epoch of its view.',
  source: CHECKPOINT_DESIGN_CITATION,
  noticeable: false,
});
