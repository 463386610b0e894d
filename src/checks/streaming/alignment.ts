import type { Epoch } from '../../model/streaming/spec.ts';
import { VIEW_EVENT_KINDS, ViewCatalogue } from './catalogue.ts';
import { CHECKPOINT_DESIGN_CITATION, defineStreamCheck } from './stream-check.ts';
import type { CheckAssertion, EventOfKinds } from './stream-check.ts';

const EVENT_KINDS = [
  ...VIEW_EVENT_KINDS,
  'stream.opening',
  'stream.arrived',
  'stream.took',
  'stream.passed',
] as const;

class Alignment {
  private readonly views = new ViewCatalogue();
  /** For each actor of a join: the epoch of the barrier that each input has delivered and that the join has not forwarded yet. */
  private readonly delivered = new Map<string, (Epoch | null)[]>();

  observe(event: EventOfKinds<typeof EVENT_KINDS>, assertHolds: CheckAssertion): void {
    if (!('actor' in event)) return this.views.observe(event);
    const { stream, view } = event;
    const key = `${stream}/${event.actor}`;
    if (event.kind === 'stream.opening' && this.views.get(stream, view)?.inputs.length === 2)
      this.delivered.set(key, [null, null]);
    const deliveredEpochs = this.delivered.get(key);
    if (deliveredEpochs === undefined) return;
    if (event.kind === 'stream.arrived') deliveredEpochs[event.input] = event.epoch;
    else if (event.kind === 'stream.took') {
      const epoch = deliveredEpochs[event.input] ?? null;
      assertHolds(epoch === null, ['stream-alignment.took', stream, view, epoch ?? 0, event.input]);
    } else if (event.kind === 'stream.passed' && event.epoch > 0) {
      const unalignedInput = deliveredEpochs.findIndex((epoch) => epoch !== event.epoch);
      assertHolds(unalignedInput < 0, ['stream-alignment.passed', stream, view, event.epoch, unalignedInput]);
      deliveredEpochs.fill(null);
    }
  }
}

export const barrierAlignmentCheck = defineStreamCheck(EVENT_KINDS, Alignment, {
  id: 'stream-alignment',
  title: 'Joins align barriers',
  words:
    'A join forwards a barrier only after both inputs have delivered it. Until then, it processes no row that follows the barrier.',
  source: CHECKPOINT_DESIGN_CITATION,
  noticeable: false,
  only: 'a materialized view with a join',
});
