import { wireMs } from '../../model/wire-time.ts';
import { US_PER_MS } from '../../model/time.ts';
import { FAMILIES, labelsText } from './families.ts';
import type { FamilyName, Scrape } from './families.ts';

/**
 * Metrics as text (OpenMetrics 1.0). With `dated` each value says when it was read, and there may be any number of scrapes:
 * `promtool tsdb create-blocks-from openmetrics` takes them.
 */
export function openMetrics(scrapes: readonly Scrape[], dated: boolean): string {
  const lines: string[] = [];
  for (const name of Object.keys(FAMILIES) as FamilyName[]) {
    const series = seriesOf(name, scrapes, dated);
    if (series.size === 0) continue;
    // Counters must end in `_total` there; the real names do not.
    const type = FAMILIES[name].type === 'counter' ? 'unknown' : 'gauge';
    lines.push(`# TYPE ${name} ${type}`, `# HELP ${name} ${FAMILIES[name].help}`);
    for (const values of series.values()) lines.push(...values);
  }
  return `${[...lines, '# EOF'].join('\n')}\n`;
}

/** The lines of one family, by their labels. */
function seriesOf(name: FamilyName, scrapes: readonly Scrape[], dated: boolean): Map<string, string[]> {
  const series = new Map<string, string[]>();
  for (const { at, samples } of scrapes)
    for (const sample of samples) {
      if (sample.name !== name) continue;
      const labels = labelsText(sample.labels);
      const values = series.get(labels) ?? [];
      series.set(labels, values);
      const when = dated ? ` ${wireMs(Math.floor(at / US_PER_MS)) / 1_000}` : '';
      values.push(`${name}${labels} ${sample.value}${when}`);
    }
  return series;
}
