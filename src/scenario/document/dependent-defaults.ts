import type { NetConfig, PdConfig, SystemConfig } from '../../model/config.ts';
import { DEFAULT_CONFIG, WATCHABLE_CONFIG } from './defaults.ts';

/*
 * Some timers default to their fast value if a related timer is fast, and otherwise to that of production. Documents on fast timers
 * that were saved before these settings existed name none of them, and must stay on fast timers.
 */

/** The times of a handshake follow the keepalive. */
export function defaultHandshakes({ keepaliveTimeoutUs }: NetConfig): Partial<NetConfig> {
  const isFast = keepaliveTimeoutUs <= WATCHABLE_CONFIG.net.keepaliveTimeoutUs;
  const { connectTimeoutUs, captureConnectTimeoutUs, connectRetryUs } = (
    isFast ? WATCHABLE_CONFIG : DEFAULT_CONFIG
  ).net;
  return { connectTimeoutUs, captureConnectTimeoutUs, connectRetryUs };
}

/** The pace of PD's schedulers follows the time after which PD misses a store. Imported clusters have a patrol of their own. */
function defaultPace({ storeDisconnectedUs }: PdConfig): Partial<PdConfig> {
  const isFast = storeDisconnectedUs <= WATCHABLE_CONFIG.pd.storeDisconnectedUs;
  return { scheduleIntervalUs: (isFast ? WATCHABLE_CONFIG : DEFAULT_CONFIG).pd.scheduleIntervalUs };
}

/** The settings that a document with this configuration may leave out. */
export function defaultsFor({ net, pd }: SystemConfig): SystemConfig {
  return {
    ...DEFAULT_CONFIG,
    net: { ...DEFAULT_CONFIG.net, ...defaultHandshakes(net) },
    pd: { ...DEFAULT_CONFIG.pd, ...defaultPace(pd) },
  };
}

/** `written` is the same configuration as it stands in the document, and has passed the schema. */
export function withDependentDefaults(config: SystemConfig, written: unknown): SystemConfig {
  const { net = {}, pd = {} } = (written ?? {}) as { net?: object; pd?: object };
  const missingIn = (group: object, defaults: object) =>
    Object.fromEntries(Object.entries(defaults).filter(([name]) => !(name in group)));
  return {
    ...config,
    net: { ...config.net, ...missingIn(net, defaultHandshakes(config.net)) },
    pd: { ...config.pd, ...missingIn(pd, defaultPace(config.pd)) },
  };
}
