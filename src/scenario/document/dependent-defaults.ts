import type { NetConfig, PdConfig, StoreConfig, SystemConfig } from '../../model/config.ts';
import { DEFAULT_CONFIG, FAST_TIMERS_CONFIG } from './defaults.ts';

/*
 * Some timers default to a shortened ("fast") value if a related timer is shortened, and otherwise to the production value. This keeps old
 * documents on fast timers, since they were saved before these settings existed.
 */

/** Returns the default handshake timers: the fast ones if the keepalive is fast, otherwise those of production. */
export function defaultHandshakeTimers({ keepaliveTimeoutUs }: NetConfig): Partial<NetConfig> {
  const usesFastTimers = keepaliveTimeoutUs <= FAST_TIMERS_CONFIG.net.keepaliveTimeoutUs;
  const { connectTimeoutUs, captureConnectTimeoutUs, connectRetryUs } = (
    usesFastTimers ? FAST_TIMERS_CONFIG : DEFAULT_CONFIG
  ).net;
  return { connectTimeoutUs, captureConnectTimeoutUs, connectRetryUs };
}

/**
 * Returns the default interval of PD's schedulers: fast if `storeDisconnectedUs` is fast. It does not depend on `patrolUs`, since imported
 * clusters set their own.
 */
function defaultPace({ storeDisconnectedUs }: PdConfig): Partial<PdConfig> {
  const usesFastTimers = storeDisconnectedUs <= FAST_TIMERS_CONFIG.pd.storeDisconnectedUs;
  return { scheduleIntervalUs: (usesFastTimers ? FAST_TIMERS_CONFIG : DEFAULT_CONFIG).pd.scheduleIntervalUs };
}

/**
 * Returns the default `max-peer-down-duration`: fast if PD's timeouts for a silent store are shortened. An imported cluster has fast timers
 * but its real `max-store-down-time`, and so gets the production value.
 */
export function defaultPeerDown({ storeDisconnectedUs, maxStoreDownUs }: PdConfig): Partial<StoreConfig> {
  const { pd, store } = DEFAULT_CONFIG;
  const isShortened = storeDisconnectedUs < pd.storeDisconnectedUs && maxStoreDownUs < store.maxPeerDownUs;
  return { maxPeerDownUs: (isShortened ? FAST_TIMERS_CONFIG.store : store).maxPeerDownUs };
}

/** Returns the default settings for a document with this configuration, which are those that it may omit. */
export function defaultConfigFor({ net, pd }: SystemConfig): SystemConfig {
  return {
    ...DEFAULT_CONFIG,
    net: { ...DEFAULT_CONFIG.net, ...defaultHandshakeTimers(net) },
    pd: { ...DEFAULT_CONFIG.pd, ...defaultPace(pd) },
    store: { ...DEFAULT_CONFIG.store, ...defaultPeerDown(pd) },
  };
}

/**
 * Fills in the defaults that depend on other timers. `written` is the same configuration as the document wrote it, and has passed the
 * schema.
 */
export function withDependentDefaults(config: SystemConfig, written: unknown): SystemConfig {
  const { net = {}, pd = {}, store = {} } = (written ?? {}) as { net?: object; pd?: object; store?: object };
  const missingIn = (group: object, defaults: object) =>
    Object.fromEntries(Object.entries(defaults).filter(([name]) => !(name in group)));
  return {
    ...config,
    net: { ...config.net, ...missingIn(net, defaultHandshakeTimers(config.net)) },
    pd: { ...config.pd, ...missingIn(pd, defaultPace(config.pd)) },
    store: { ...config.store, ...missingIn(store, defaultPeerDown(config.pd)) },
  };
}
