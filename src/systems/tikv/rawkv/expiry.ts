const MS_PER_S = 1_000;

/** True if a version has expired by the clock of the store that reads it, so two stores may disagree. An `expireS` of 0 never expires. */
export function expired(expireS: number, wallMs: number): boolean {
  return expireS !== 0 && expireS <= Math.floor(wallMs / MS_PER_S);
}

/** Returns the expiry time in Unix seconds for a TTL of `ttlS` seconds, or 0 if there is no TTL. */
export function expiryOf(ttlS: number | undefined, wallMs: number): number {
  return ttlS === undefined || ttlS === 0 ? 0 : Math.floor(wallMs / MS_PER_S) + ttlS;
}
