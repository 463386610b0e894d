import type { ListCompleteness } from './parsed-text.ts';

/** Infers from the command above a list whether the list is complete. */

/**
 * Returns whether the result of a SQL query is complete. `hasEnd` is true if the table's border or its row count shows that nothing was cut
 * off.
 */
export function sqlResultCompleteness(query: string, hasEnd: boolean, rows: number): ListCompleteness {
  const limit = /\blimit\s+(\d+)\s*(?:[;"'\\]|$)/i.exec(query)?.[1];
  const isLimited = limit === undefined ? /\blimit\b/i.test(query) : rows >= Number(limit);
  if (
    isLimited ||
    /\b(?:where|having|group by|tikv_region_status|show table)\b|\|\s*(?:e?grep|head|tail)/i.test(query)
  )
    return 'part';
  return /\bfrom\b/i.test(query) && hasEnd ? 'all' : 'likely';
}

/** Returns whether the output of jq or grep is complete. Such output has no end marker, so it is at best likely to be. */
export function jqOrGrepOutputCompleteness(command: string): ListCompleteness {
  const picksEntries =
    /select\s*\(|\[-?\d|\[:|\b(?:first|last|limit|head|tail)\b|--state|\b(?:store|region) +(?!--|-u)[\w]/;
  // grep with context lines, or with a value as its pattern, selects only some stores. With field names, it selects lines of all stores.
  const picksLines = /grep.*(?:\s-\w*[ABCmv]|\b(?:Up|Down|Offline|Disconnected|Tombstone)\b|\d)/i;
  return picksEntries.test(command) || picksLines.test(command) ? 'part' : 'likely';
}
