import { parseTableCellsInPlace } from './cells.ts';
import type { JsonFields } from './json.ts';
import type { CellFormat, ParsedText } from './parsed-text.ts';

/** The PD settings whose values are validated when they are read, by the format of those values. */
const SETTING_FORMATS: readonly (readonly [CellFormat, RegExp])[] = [
  ['count', /^max-(?:replicas|merge-region-\w+|snapshot-count|pending-peer-count)$|-schedule-limit$/],
  ['number', /^(?:low-space|high-space|tolerant-size)-ratio$/],
  ['duration', /^(?:max-store-down-time|split-merge-interval)$/],
  ['flag', /^enable-(?:placement-rules|[\w-]+-(?:merge|replica|replacement))$|^halt-scheduling$/],
];

/** Normalizes the values of settings to PD's spelling. A setting that cannot be parsed is reported and removed, so that its default applies. */
export function normalizePdSettings(config: Map<string, string>, parsed: ParsedText): void {
  const row: JsonFields = {};
  const forms = new Map<string, CellFormat>();
  for (const [name, value] of config) {
    const form = SETTING_FORMATS.find(([, names]) => names.test(name))?.[0];
    if (form === undefined) continue;
    forms.set(name, form);
    row[name] = value;
  }
  parseTableCellsInPlace([row], forms, () => null, parsed);
  for (const [name, value] of Object.entries(row))
    if (value === undefined || typeof value === 'object') config.delete(name);
    else config.set(name, String(value));
}
