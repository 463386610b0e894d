import type { Extent } from './reading.ts';

/** What the command above a list says about whether the list has everything. */

/** `hasEnd`: the table's border or its count of rows shows that nothing was cut off. */
export function extentOfQuery(query: string, hasEnd: boolean, rows: number): Extent {
  const limit = /\blimit\s+(\d+)\s*(?:[;"'\\]|$)/i.exec(query)?.[1];
  const isLimited = limit === undefined ? /\blimit\b/i.test(query) : rows >= Number(limit);
  if (
    isLimited ||
    /\b(?:where|having|group by|tikv_region_status|show table)\b|\|\s*(?:e?grep|head|tail)/i.test(query)
  )
    return 'part';
  return /\bfrom\b/i.test(query) && hasEnd ? 'all' : 'likely';
}

/** jq and grep mark no end, so at best nothing speaks against it. */
export function extentOfFilter(command: string): Extent {
  const picksEntries =
    /select\s*\(|\[-?\d|\[:|\b(?:first|last|limit|head|tail)\b|--state|\b(?:store|region) +(?!--|-u)[\w]/;
  // Context lines, or a value as the pattern, pick some stores. Names of fields pick lines of all.
  const picksLines = /grep.*(?:\s-\w*[ABCmv]|\b(?:Up|Down|Offline|Disconnected|Tombstone)\b|\d)/i;
  return picksEntries.test(command) || picksLines.test(command) ? 'part' : 'likely';
}
