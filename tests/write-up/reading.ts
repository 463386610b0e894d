import { must } from '../../src/base/assert.ts';
import { englishWriteUp } from '../../src/headless/write-up.ts';
import { orThrow } from '../../src/model/arguments.ts';
import type { ScenarioDoc } from '../../src/scenario/document/document.ts';
import type { WriteUpFormat } from '../../src/scenario/write-up/source.ts';

/** Reads an incident report as its recipient would: from the text alone. */

export function reportOf(
  scenario: ScenarioDoc,
  until = scenario.untilUs,
  format: WriteUpFormat = 'markdown',
): string {
  return orThrow(
    englishWriteUp({ scenario, until, format, alternatives: null, link: null, allowsRefusals: true }),
  ).text;
}

/** Returns the text of a Markdown report's section, without its markup; '' if there is no such section. */
export function sectionOf(report: string, heading: string): string {
  const section = report.split(/^## /m).find((each) => each.startsWith(`${heading}\n`)) ?? '';
  return section
    .slice(heading.length)
    .replaceAll(/\*\*|\\/g, '')
    .trim();
}

/** Returns the part of a section that belongs to each incident. */
export function partsOf(section: string): string[] {
  const [whole = '', ...parts] = section.split(/^### Incident .*$/m);
  return parts.length === 0 ? [whole] : parts;
}

/** A printed duration, or a printed time without its `T`. */
export const AMOUNT = String.raw`[+−]?(?:\d+ min )?[\d.]+(?: (?:ms|s|min))?`;

/** Converts a printed amount to µs. `slack` is half of its last digit, which is a tenth of a second if a round number omits it. */
export function amountOf(text: string): { us: number; slack: number } {
  const [, sign, minutes = '0', value = '', unit = 's'] = must(
    /^([+−])?(?:(\d+) min )?([\d.]+)(?: (ms|s|min))?$/.exec(text),
    text,
  );
  const unitUs = { ms: 1e3, min: 6e7 }[unit] ?? 1e6;
  const decimals = value.split('.')[1]?.length ?? (unit === 's' ? 1 : 0);
  const us = Number(minutes) * 6e7 + Number(value) * unitUs;
  return { us: sign === '−' ? -us : us, slack: unitUs / 10 ** decimals / 2 + 1 };
}

/** Returns the rows of a report's timeline, with their times on the run's clock. */
export function timelineOf(report: string): { at: number; text: string }[] {
  const origin = originOf(report);
  return [...sectionOf(report, 'Timeline').matchAll(/^\| T(.*?) \| (.*) \|$/gm)]
    .slice(1)
    .map(([, time = '', text = '']) => ({ at: origin + amountOf(time).us, text }));
}

export function originOf(report: string): number {
  return amountOf(must(/T\+0, which is ([\d.]+ s) into the run/.exec(report)?.[1], 'the origin')).us;
}
