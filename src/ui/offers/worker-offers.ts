import type { Frame } from '../../model/frame.ts';
import { workerCountChange } from '../../scenario/document/clicks.ts';
import { refTo } from '../base/refs.ts';
import { say } from '../strings/index.ts';
import { offerProcessAction } from './offer.ts';
import type { OfferedMenuAction } from './offer.ts';

const WORKER_COUNTS = [1, 4, 16, 64];

/** Returns the menu actions that give an SQL sink another `worker-count`. A changefeed that has stopped is only updated, and stays stopped. */
export function sinkWorkerOffers({ targets, changefeeds }: Frame): OfferedMenuAction[] {
  return targets.flatMap(({ changefeed, process, workers }) => {
    if (workers === undefined) return [];
    const state = changefeeds.find(({ id }) => id === changefeed)?.state;
    const isStopped = state === 'stopped' || state === 'failed';
    const counts = [...new Set([...WORKER_COUNTS, workers])].toSorted((a, b) => a - b);
    return counts.map((count) => {
      const [pause, update, resume] = workerCountChange(changefeed, count);
      const offer = offerProcessAction(
        isStopped ? update : pause,
        say.offers.setWorkers(changefeed, count, isStopped),
        [refTo.changefeed(changefeed), refTo.process(process)],
        count === workers ? say.offers.hasWorkers : '',
      );
      return { ...offer, detail: String(count), ...(!isStopped && { also: [update, resume] }) };
    });
  });
}
