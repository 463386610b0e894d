import type { SystemConfig } from '../config.ts';
import type { Setting } from './setting.ts';
import { CAUSAL_TS_SETTINGS } from './causal-ts.ts';
import { CDC_SETTINGS } from './cdc.ts';
import { CLIENT_SETTINGS } from './client.ts';
import { DATABASE_SETTINGS } from './database.ts';
import { DISK_SETTINGS } from './disk.ts';
import { NET_SETTINGS } from './net.ts';
import { PD_SETTINGS } from './pd.ts';
import { RAFT_SETTINGS } from './raft.ts';
import { READ_SETTINGS } from './reads.ts';
import { REPLICATION_SETTINGS } from './replication.ts';
import { STORE_SETTINGS } from './store.ts';
import { TICDC_SETTINGS } from './ticdc.ts';
import { TXN_SETTINGS } from './txn.ts';

/**
 * Every setting, by server. Types, defaults and the shape of documents follow from this list. Times are µs unless a name says
 * otherwise. `npm run docs` prints the comment of each group and each setting beside its values. A comment says what the
 * setting means, then its name in the real system, or "Modelled" where it has none there;
 * docs/protocols/README.md#default-settings says which file has it.
 */
export const SETTINGS = {
  raft: RAFT_SETTINGS,
  store: STORE_SETTINGS,
  pd: PD_SETTINGS,
  causalTs: CAUSAL_TS_SETTINGS,
  cdc: CDC_SETTINGS,
  ticdc: TICDC_SETTINGS,
  client: CLIENT_SETTINGS,
  net: NET_SETTINGS,
  disk: DISK_SETTINGS,
  replication: REPLICATION_SETTINGS,
  reads: READ_SETTINGS,
  txn: TXN_SETTINGS,
  database: DATABASE_SETTINGS,
};

/** Every setting with its real value, or with its value on fast timers. */
export function settingValues(which: 'real' | 'watchable'): SystemConfig {
  const groups = Object.entries(SETTINGS).map(([server, settings]) => {
    const groupSettings = Object.entries<Setting<unknown>>(settings);
    return [server, Object.fromEntries(groupSettings.map(([name, setting]) => [name, setting[which]]))];
  });
  // The cast is safe, because `SystemConfig` is derived from the same `SETTINGS`.
  return Object.fromEntries(groups) as SystemConfig;
}
