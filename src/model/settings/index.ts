import { CAUSAL_TS } from './causal-ts.ts';
import { CDC } from './cdc.ts';
import { CLIENT } from './client.ts';
import { DISK } from './disk.ts';
import { NET } from './net.ts';
import { PD } from './pd.ts';
import { RAFT } from './raft.ts';
import { READS } from './reads.ts';
import { REPLICATION } from './replication.ts';
import { STORE } from './store.ts';
import { TICDC } from './ticdc.ts';
import { TXN } from './txn.ts';

/**
 * Every setting, by server. Types, defaults and the shape of documents follow from this list. Times are µs unless a name says
 * otherwise. `npm run docs` prints the comment of each group and each setting beside its values. A comment says what the
 * setting means, then its name in the real system, or "Modelled" where it has none there;
 * docs/protocols/README.md#default-settings says which file has it.
 */
export const SETTINGS = {
  raft: RAFT,
  store: STORE,
  pd: PD,
  causalTs: CAUSAL_TS,
  cdc: CDC,
  ticdc: TICDC,
  client: CLIENT,
  net: NET,
  disk: DISK,
  replication: REPLICATION,
  reads: READS,
  txn: TXN,
};
