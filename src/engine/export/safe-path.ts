/** Matches characters that are special in file names on some system, leading dots, and a final dot or blank, which Windows would drop. */
const UNSAFE_CHARS = /[\p{Cc}\\:*?"<>|]|^\.+|[. ]$/gu;
/** Matches the first letter of a name that Windows treats as a device, whatever its extension. */
const WINDOWS_DEVICE_NAME = /^(?=(?:con|prn|aux|nul|com\d|lpt\d) *(?:\.|$))./i;

/**
 * Makes a path relative and safe on every system, by percent-encoding unsafe characters. Buckets, prefixes and topics come from other
 * people's links, and must not lead out of the folder or archive that the files are put into.
 */
export function safePath(path: string): string {
  return path
    .split('/')
    .filter((name) => name !== '')
    .map((name) => name.replaceAll(UNSAFE_CHARS, escaped).replace(WINDOWS_DEVICE_NAME, escaped))
    .join('/');
}

function escaped(text: string): string {
  return text.replaceAll(
    /./gs,
    (char) => `%${char.charCodeAt(0).toString(16).toUpperCase().padStart(2, '0')}`,
  );
}
