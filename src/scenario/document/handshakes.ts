import type { NetConfig, SystemConfig } from '../../model/config.ts';
import { DEFAULT_CONFIG, WATCHABLE_CONFIG } from './defaults.ts';

/**
 * The times of a handshake that a document leaves out follow its keepalive: fast with a fast one, otherwise those of production.
 * Documents on fast timers that were saved before 0.6.0 name none of them, and must stay on fast timers.
 */
export function defaultHandshakes({ keepaliveTimeoutUs }: NetConfig): Partial<NetConfig> {
  const isFast = keepaliveTimeoutUs <= WATCHABLE_CONFIG.net.keepaliveTimeoutUs;
  const { connectTimeoutUs, captureConnectTimeoutUs, connectRetryUs } = (
    isFast ? WATCHABLE_CONFIG : DEFAULT_CONFIG
  ).net;
  return { connectTimeoutUs, captureConnectTimeoutUs, connectRetryUs };
}

/** `written` is the same configuration as it stands in the document, and has passed the schema. */
export function withHandshakes(config: SystemConfig, written: unknown): SystemConfig {
  const { net = {} } = (written ?? {}) as { net?: object };
  const missing = Object.entries(defaultHandshakes(config.net)).filter(([name]) => !(name in net));
  return { ...config, net: { ...config.net, ...Object.fromEntries(missing) } };
}
