import { lastIndexWhere } from '../../base/bisect.ts';
import type { SubscriptionGap } from '../../model/frame.ts';
import { rangesOverlap, type KeyRange } from '../../model/region.ts';
import { smallerEnd } from './frontier.ts';
import type { Subscription } from './subscription.ts';

/** Tracks the key ranges of a span that have lost their subscription, with the reason. They are used only for display. */
export class Gaps {
  /** The gaps, in key order and without overlaps. */
  private list: SubscriptionGap[] = [];

  open({ startKey, endKey }: KeyRange, error: string | null): void {
    this.replace({ startKey, endKey }, () => [{ startKey, endKey, state: 'ended', error }]);
  }

  close(range: KeyRange): void {
    this.replace(range, () => []);
  }

  rows(subscriptions: Iterable<Subscription>): readonly SubscriptionGap[] {
    if (this.list.length === 0) return [];
    const visibleGaps = this.clone();
    for (const { lock, initialized } of subscriptions)
      visibleGaps.replace(lock, (inside) =>
        initialized ? [] : inside.map((gap) => ({ ...gap, state: 'scanning' })),
      );
    return visibleGaps.list;
  }

  clone(): Gaps {
    const copy = new Gaps();
    copy.list = this.list.slice();
    return copy;
  }

  private replace(range: KeyRange, by: (inside: SubscriptionGap[]) => SubscriptionGap[]): void {
    const { startKey, endKey } = range;
    const from = 1 + lastIndexWhere(this.list, (gap) => gap.endKey !== '' && gap.endKey <= startKey);
    const to = 1 + lastIndexWhere(this.list, (gap) => gap.startKey < startKey || rangesOverlap(gap, range));
    const overlappingGaps = this.list.slice(from, to);
    const gapsBefore = overlappingGaps
      .filter((gap) => gap.startKey < startKey)
      .map((gap) => ({ ...gap, endKey: startKey }));
    const gapsAfter = overlappingGaps
      .filter((gap) => smallerEnd(gap.endKey, endKey) !== gap.endKey)
      .map((gap) => ({ ...gap, startKey: endKey }));
    const gapsInside = overlappingGaps.map((gap) => ({
      ...gap,
      startKey: gap.startKey > startKey ? gap.startKey : startKey,
      endKey: smallerEnd(gap.endKey, endKey),
    }));
    this.list.splice(from, overlappingGaps.length, ...gapsBefore, ...by(gapsInside), ...gapsAfter);
  }
}
