/** Drops the command line's flags from the start of an error about a variant or a trade-off, since the page has fields in their place. */
export function withoutFlags(error: string): string {
  return error.replace(/^(?:--[a-z]+:? )+/, '');
}
