/** True if a link opens only on this computer: it names a file, or a loopback address. */
export function isLocalLink(link: string): boolean {
  const { protocol, hostname } = new URL(link);
  return protocol === 'file:' || /^((.+\.)?localhost|127(\.\d+){3}|0\.0\.0\.0|\[::1\])$/.test(hostname);
}
