import { storeOptionIn, withStoreOption } from '../../model/settings/store-options.ts';
import type { ActorContext } from '../../sim/actor.ts';
import type { CdcEndpoint } from './cdc/endpoint.ts';
import type { SetStoreConfig } from './msg.ts';
import { onSnapshotSpeedChanged } from './raftstore/snapshot-intake.ts';
import type { Store } from './raftstore/state.ts';

/**
 * Changes one setting of a running store. TiKV also writes it to its configuration file, so it outlives a restart (tikv: src/config/mod.rs,
 * `ConfigController`). Most settings are read at each use. The others are passed on to the work that is under way.
 */
export function onSetConfig(
  s: Store,
  cdc: CdcEndpoint,
  { name, value }: SetStoreConfig,
  ctx: ActorContext,
): void {
  const { config, changedOptions } = s.options;
  const was = storeOptionIn(config, name);
  if (value === was) return;
  ctx.trace({ kind: 'store.configured', store: s.storeId, name, value, was });
  s.options = {
    ...s.options,
    config: withStoreOption(config, name, value),
    changedOptions: { ...changedOptions, [name]: value },
  };
  if (name === 'server.snap-io-max-bytes-per-sec') onSnapshotSpeedChanged(s, was, ctx);
  else cdc.onConfigured(name, was, ctx);
}
