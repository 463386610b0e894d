import type { FailedSeed, SweepFindings, WithSeed, SweepReport } from '../../headless/sweep-report.ts';
import { seedCount, isJudgedInPart } from '../../headless/sweep-report.ts';
import { formatTimeToMs, US_PER_MS } from '../../model/time.ts';
import { caveatLines, possibleCauseLine } from '../../model/report.ts';
import { timersText } from '../../model/timers.ts';
import type { WhyNotJudged } from '../../model/verdict.ts';

/** Formats a failed seed with its link. `withSteps` adds its commands, which are few after shrinking. */
export function failureText(failed: FailedSeed, withSteps: boolean): string {
  const { seed, failure, words, atMs, commands, link, possibleCauses = [] } = failed;
  const lines = [...possibleCauses.map(possibleCauseLine), ...(withSteps ? commands : []), link].map(
    (line) => `    ${line}\n`,
  );
  return `seed ${seed}: ${failure} at ${formatTimeToMs(Math.round(atMs * US_PER_MS))}: ${words}\n${lines.join('')}`;
}

/** The most seeds whose warnings the text output lists. `--json` has all. */
const WARNED_SHOWN_MAX = 10;

/** Formats the summary that a sweep prints after its failures. */
export function summaryText(report: SweepReport): string {
  const { seeds, judged, failures, damage, coverage } = report;
  const actions = Object.entries(report.deeds).sort(([, x], [, y]) => y - x);
  const paths = Object.entries(report.paths);
  const counts = report.nemesis || report.mix ? [actions, paths, Object.entries(report.agents)] : [paths];
  const findings = [
    ...(judged < seeds && !isJudgedInPart(report) ? [`${judged} checked`] : []),
    `${failures.length} ${failures.length === 1 ? 'failure' : 'failures'}`,
    ...(damage.length > 0 ? [`${seedsIn(damage).length} with damage`] : []),
    ...(coverage.complete ? [] : [`${seedCount(coverage, coverage.shard) - seeds} not run`]),
  ];
  const seedCountText = `${seeds} ${seeds === 1 ? 'seed' : 'seeds'}`;
  const last =
    judged < seeds
      ? `${seedCountText}: ${findings.join(', ')}; ${unjudgedText(report)}`
      : `${seedCountText}, ${findings.join(', ')}`;
  const degradedCount = report.results?.['degraded'] ?? 0;
  const hasMoments = failures.length + damage.length + report.notJudged.length > 0;
  const lines = [
    hasMoments && report.timers !== undefined ? `timeouts: ${timersText(report.timers)}\n` : '',
    ...counts.map(countsLine),
    degradedCount === 0 ? '' : `${degradedCount} of the seeds ended degraded\n`,
  ];
  return `${warningLines(report)}${refusedLines(report)}${lines.join('')}${last}\n`;
}

const NOT_JUDGED_REASONS: Readonly<Record<Exclude<WhyNotJudged, 'recovery'>, string>> = {
  memory: 'the memory budget stopped the run',
  script: 'some commands were not executed',
  idle: 'nothing was checked',
  rest: 'the run did not quiesce',
  check: 'a check could not finish',
};

/** Says on how many seeds the checks reached no verdict and why, using the first reason of each seed. */
function unjudgedText(report: SweepReport): string {
  const { seeds, judged, notJudged } = report;
  const firstPerSeed = notJudged.filter(({ seed }, i) => notJudged[i - 1]?.seed !== seed);
  // Sweep reports of earlier versions do not say why a seed was not judged.
  const reasons = new Set(
    firstPerSeed.map(({ why, words }) =>
      why === 'recovery' ? words.split(':')[0] : (NOT_JUDGED_REASONS[why] ?? NOT_JUDGED_REASONS.check),
    ),
  );
  return `${seeds - judged} ${isJudgedInPart(report) ? 'only partially checked' : 'not checked'} (${[...reasons].join('; ')})`;
}

/** Applies `--strict` to a sweep's report: it is then not `ok` if any seed's run is degraded or has no verdict. */
export function withStrictVerdict(report: SweepReport, isStrict: boolean): SweepReport {
  const isAllOk = report.judged === report.seeds && (report.results?.['degraded'] ?? 0) === 0;
  return { ...report, ok: report.ok && (isAllOk || !isStrict) };
}

function seedsIn(list: readonly WithSeed<object>[]): number[] {
  return [...new Set(list.map(({ seed }) => seed))].sort((a, b) => a - b);
}

function warningLines({ damage, notJudged }: SweepFindings): string {
  const warnedSeeds = seedsIn([...damage, ...notJudged]);
  const lines = warnedSeeds.slice(0, WARNED_SHOWN_MAX).flatMap((seed) => {
    const isOfSeed = (each: WithSeed<object>) => each.seed === seed;
    return caveatLines({ damage: damage.filter(isOfSeed), notJudged: notJudged.filter(isOfSeed) }).map(
      (line) => `seed ${seed}: warning: ${line}\n`,
    );
  });
  const hiddenCount = warnedSeeds.length - WARNED_SHOWN_MAX;
  return (
    lines.join('') + (hiddenCount > 0 ? `… and ${hiddenCount} more with warnings; --json lists them\n` : '')
  );
}

/**
 * Lists the scenario's commands that were refused on some seeds. Such a seed may pass only because it never reached the situation that the
 * scenario is meant to test.
 */
function refusedLines({ refused }: SweepFindings): string {
  return [...new Set(refused.map(({ command }) => command))]
    .map((step) => {
      const seeds = seedsIn(refused.filter(({ command }) => command === step));
      const seedsText = seeds.length === 1 ? `seed ${seeds[0]}` : `${seeds.length} seeds, first ${seeds[0]}`;
      return `note: the step "${step}" was not possible (${seedsText})\n`;
    })
    .join('');
}

function countsLine(counts: readonly (readonly [string, number])[]): string {
  return counts.length === 0 ? '' : `${counts.map(([name, count]) => `${name} ${count}`).join(', ')}\n`;
}
