import type { SimTime } from '../model/time.ts';
import { US_PER_S } from '../model/time.ts';
import type { CheckInfo, CheckSpec, RecordFor, Report } from './check.ts';
import { CheckBase } from './check.ts';

const INFO = {
  id: 'store-id',
  title: 'Captures forget a store that is gone',
  words: 'A capture that finds another store at an address stops asking for the former one within a second.',
  source: 'tiflow#12162',
  noticeable: false,
  only: 'a new store at an old address',
  kinds: ['region.store-not-match'],
} as const satisfies CheckInfo;

/** Refusals that follow each other without a pause of a second. */
interface Streak {
  readonly since: SimTime;
  readonly last: SimTime;
}

class StoreIdCheck extends CheckBase {
  /** By capture, Region and the store that it asks for. */
  private streaks = new Map<string, Streak>();

  constructor() {
    super(INFO);
  }

  observe(record: RecordFor<typeof INFO>, report: Report): void {
    const { at, event } = record;
    if (event.kind !== 'region.store-not-match' || event.message !== 'cdc.register') return;
    const { from, region, meantFor, store } = event;
    const name = `${from} ${region} ${meantFor}`;
    const known = this.streaks.get(name);
    const since = known === undefined || at - known.last > US_PER_S ? at : known.since;
    const tooLong = at - since > US_PER_S;
    this.streaks.set(name, { since: tooLong ? at : since, last: at });
    this.evaluations++;
    if (tooLong)
      report(this.violation(record, region, store, ['store-id.outdated', region, from, meantFor, store]));
  }

  clone(): StoreIdCheck {
    const copy = new StoreIdCheck();
    copy.evaluations = this.evaluations;
    copy.streaks = new Map(this.streaks);
    return copy;
  }
}

export const storeId: CheckSpec = { ...INFO, create: () => new StoreIdCheck() };
