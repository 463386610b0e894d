import type { RuleSet } from '../../model/config.ts';
import { ruleOn } from '../../model/config.ts';
import type { ProcessId, StoreId } from '../../model/ids.ts';
import type { StoreAddress } from '../pd/msg.ts';

/** The store addresses that one `KvClient` has learned from PD. */
export class StoreCache {
  private stores = new Map<StoreId, StoreAddress>();
  /** By address, the store process that the stream to that address was opened for. */
  private streams = new Map<ProcessId, ProcessId>();

  learn(stores: readonly StoreAddress[]): void {
    for (const each of stores) this.stores.set(each.store, each);
  }

  /**
   * Returns the process that a subscription to `store` is sent to, or null if the store is unknown. With the rule R-STORE-ID off, it is the
   * first store that was seen at the same address (tiflow#12162).
   */
  open(store: StoreId, rules: RuleSet): ProcessId | null {
    const storeAddress = this.stores.get(store);
    if (storeAddress === undefined) return null;
    const { process, address = process } = storeAddress;
    const streamProcess = ruleOn(rules, 'R-STORE-ID') ? process : (this.streams.get(address) ?? process);
    this.streams.set(address, streamProcess);
    return streamProcess;
  }

  clone(): StoreCache {
    const copy = new StoreCache();
    copy.stores = new Map(this.stores);
    copy.streams = new Map(this.streams);
    return copy;
  }
}
