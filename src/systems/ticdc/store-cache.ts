import type { RuleSet } from '../../model/config.ts';
import { ruleOn } from '../../model/config.ts';
import type { ProcessId, StoreId } from '../../model/ids.ts';
import type { StoreAddress } from '../pd/msg.ts';

/** Where a capture finds the stores that PD has told it of. */
export class StoreCache {
  private stores = new Map<StoreId, StoreAddress>();
  /** Streams are kept by address: the store that each was opened to. */
  private streams = new Map<ProcessId, ProcessId>();

  learn(stores: readonly StoreAddress[]): void {
    for (const each of stores) this.stores.set(each.store, each);
  }

  /** Whom a subscription asks for; null where PD has not told of the store. Without R-STORE-ID, whoever was at its address first (tiflow#12162). */
  open(store: StoreId, rules: RuleSet): ProcessId | null {
    const known = this.stores.get(store);
    if (known === undefined) return null;
    const { process, address = process } = known;
    const asked = ruleOn(rules, 'R-STORE-ID') ? process : (this.streams.get(address) ?? process);
    this.streams.set(address, asked);
    return asked;
  }

  clone(): StoreCache {
    const copy = new StoreCache();
    copy.stores = new Map(this.stores);
    copy.streams = new Map(this.streams);
    return copy;
  }
}
