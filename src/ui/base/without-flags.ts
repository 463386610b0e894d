/** Drops the command line's flags and `path=value` from the start of an error about a variant or a trade-off: the page has fields for them. */
export function withoutFlags(error: string): string {
  return error.replace(/^(?:--[a-z]+:? )*(?:[\w.-]+=\S*: (?=\S+: ))?/, '');
}
