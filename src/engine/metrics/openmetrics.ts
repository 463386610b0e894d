import { toUnixMs } from '../../model/wire-time.ts';
import { US_PER_MS } from '../../model/time.ts';
import { METRIC_FAMILIES, labelsText } from './families.ts';
import type { FamilyName, Scrape } from './families.ts';

/**
 * Formats metrics as OpenMetrics 1.0 text. With `dated`, each value has the time of its scrape and there may be any number of scrapes, as
 * `promtool tsdb create-blocks-from openmetrics` expects.
 */
export function openMetrics(scrapes: readonly Scrape[], dated: boolean): string {
  const lines: string[] = [];
  for (const name of Object.keys(METRIC_FAMILIES) as FamilyName[]) {
    const series = seriesOf(name, scrapes, dated);
    if (series.size === 0) continue;
    // In OpenMetrics a counter's name must end in `_total`. The real names do not, so counters get the type `unknown`.
    const type = METRIC_FAMILIES[name].type === 'counter' ? 'unknown' : 'gauge';
    lines.push(`# TYPE ${name} ${type}`, `# HELP ${name} ${METRIC_FAMILIES[name].help}`);
    for (const values of series.values()) lines.push(...values);
  }
  return `${[...lines, '# EOF'].join('\n')}\n`;
}

/** Returns the text lines of one metric family, grouped by their labels. */
function seriesOf(name: FamilyName, scrapes: readonly Scrape[], dated: boolean): Map<string, string[]> {
  const series = new Map<string, string[]>();
  for (const { at, samples } of scrapes)
    for (const sample of samples) {
      if (sample.name !== name) continue;
      const labels = labelsText(sample.labels);
      const values = series.get(labels) ?? [];
      series.set(labels, values);
      const timestampSuffix = dated ? ` ${toUnixMs(Math.floor(at / US_PER_MS)) / 1_000}` : '';
      values.push(`${name}${labels} ${sample.value}${timestampSuffix}`);
    }
  return series;
}
