import type { FailedSeed, Findings, Seeded, SweepReport } from '../headless/sweep-report.ts';
import { seedCount } from '../headless/sweep-report.ts';
import { formatMoment, US_PER_MS } from '../model/time.ts';
import { caveatLines } from '../model/report.ts';

/** `withSteps`: after shrinking they are few. */
export function failureText(failed: FailedSeed, withSteps: boolean): string {
  const { seed, failure, words, atMs, commands, link } = failed;
  const lines = [...(withSteps ? commands : []), link].map((line) => `    ${line}\n`);
  return `seed ${seed}: ${failure} at ${formatMoment(Math.round(atMs * US_PER_MS))}: ${words}\n${lines.join('')}`;
}

/** Seeds whose warnings the text spells out. `--json` has all. */
const WARNED_SHOWN_MAX = 10;

/** What follows the failures. */
export function summaryText(report: SweepReport): string {
  const { seeds, failures, damage, notJudged, coverage } = report;
  const actions = Object.entries(report.deeds).sort(([, x], [, y]) => y - x);
  const paths = Object.entries(report.paths);
  const counts = report.nemesis || report.mix ? [actions, paths, Object.entries(report.agents)] : [paths];
  const last = [
    `${seeds} ${seeds === 1 ? 'seed' : 'seeds'}`,
    `${failures.length} ${failures.length === 1 ? 'failure' : 'failures'}`,
    ...(damage.length > 0 ? [`${seedsIn(damage).length} with damage`] : []),
    ...(notJudged.length > 0 ? [`${seedsIn(notJudged).length} not fully judged`] : []),
    ...(coverage.complete ? [] : [`${seedCount(coverage, coverage.shard) - seeds} not run`]),
  ];
  return `${warningLines(report)}${refusedLines(report)}${counts.map(countsLine).join('')}${last.join(', ')}\n`;
}

function seedsIn(list: readonly Seeded<object>[]): number[] {
  return [...new Set(list.map(({ seed }) => seed))].sort((a, b) => a - b);
}

function warningLines({ damage, notJudged }: Findings): string {
  const warned = seedsIn([...damage, ...notJudged]);
  const lines = warned.slice(0, WARNED_SHOWN_MAX).flatMap((seed) => {
    const isOwn = (each: Seeded<object>) => each.seed === seed;
    return caveatLines({ damage: damage.filter(isOwn), notJudged: notJudged.filter(isOwn) }).map(
      (line) => `seed ${seed}: warning: ${line}\n`,
    );
  });
  const more = warned.length - WARNED_SHOWN_MAX;
  return lines.join('') + (more > 0 ? `… and ${more} more with warnings; --json lists them\n` : '');
}

/** A seed that skipped a step may be clean only because it never came to what the story is about. */
function refusedLines({ refused }: Findings): string {
  return [...new Set(refused.map(({ command }) => command))]
    .map((step) => {
      const seeds = seedsIn(refused.filter(({ command }) => command === step));
      const which = seeds.length === 1 ? `seed ${seeds[0]}` : `${seeds.length} seeds, first ${seeds[0]}`;
      return `note: the step "${step}" was not possible (${which})\n`;
    })
    .join('');
}

function countsLine(counts: readonly (readonly [string, number])[]): string {
  return counts.length === 0 ? '' : `${counts.map(([name, count]) => `${name} ${count}`).join(', ')}\n`;
}
