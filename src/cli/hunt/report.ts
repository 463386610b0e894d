import { CHECKS } from '../../checks/index.ts';
import { storyExcludedFromHunt } from '../../hunt/sources.ts';
import type {
  BranchPointResults,
  CountsByName,
  FailingRun,
  FailingTrial,
  BranchedRerunResults,
  HuntPlan,
  HuntState,
} from '../../hunt/index.ts';
import {
  RERUNS_PER_BRANCH_POINT,
  GOAL_MET_CHECK_ID,
  runsGivenScenarioUnchanged,
  unreachedCoveragePoints,
} from '../../hunt/index.ts';
import { formatTimeToMs, US_PER_MS } from '../../model/time.ts';
import type { TimersReport } from '../../model/timers.ts';
import { timersText } from '../../model/timers.ts';
import { countWithNoun } from '../../model/words/amounts.ts';
import { formatTimedCommand } from '../../scenario/actions/index.ts';
import type { ScenarioCommand } from '../../scenario/document/document.ts';
import { timersReport } from '../../scenario/document/timers.ts';
import { runAddress, writeAddress } from '../../scenario/link/address.ts';
import { RULES } from '../../scenario/rules/index.ts';
import { groupDigits, formatTable } from '../table.ts';
import { COVERAGE_POINT_IDS } from '../../model/coverage-points.ts';

interface FailureSummary extends Pick<FailingTrial, 'trial' | 'base' | 'control'> {
  readonly link: string;
  readonly check: string;
  readonly words: string;
  /** The innermost frames of the stack, if the failure is an error in a server or a check. Otherwise empty. */
  readonly frames: readonly string[];
  readonly atMs: number;
  readonly timers: TimersReport;
  readonly commands: readonly string[];
  readonly commandsBeforeShrinking: number;
  /**
   * The checks that the failing run violates by its end, limited to those that a client or a reader of a sink can notice. Null if the
   * search or that run stopped first.
   */
  readonly noticed: readonly string[] | null;
}

interface Curves {
  readonly each: number;
  /**
   * For each time from which the failing run was rerun with new random draws: how many reruns fail too, with the later commands `dropped`,
   * and with them `kept` (null if not tried).
   */
  readonly moments: readonly {
    readonly atMs: number;
    readonly dropped: number;
    readonly kept: number | null;
  }[];
  readonly inevitable: { readonly atMs: number; readonly command: string | null } | null;
}

/** What `hunt --json` prints. */
export interface HuntReport extends Pick<HuntPlan, 'off' | 'goal' | 'seed' | 'from'> {
  /** The hunt's budget in simulated events, or null if it was limited by CPU seconds (`cpu`) instead. Exactly one of the two is null. */
  readonly budget: number | null;
  readonly cpu: number | null;
  readonly scenario: string | null;
  readonly stopped: boolean;
  readonly found: FailureSummary | null;
  /**
   * The follow-up search for a violation that a client can notice. Null unless a protocol rule is off and no client would have noticed the
   * first failure found.
   */
  readonly harm: { readonly runs: number; readonly found: FailureSummary | null } | null;
  readonly futures: Curves | null;
  readonly unrelated: readonly FailureSummary[];
  readonly tried: HuntState['tried'] & {
    readonly bases: CountsByName;
    readonly notAtRest: readonly number[];
    readonly marksNotReached: readonly string[];
  };
  readonly next: number;
}

export async function huntReport(
  plan: HuntPlan,
  state: HuntState,
  address: string,
  cpu: number | null = null,
): Promise<HuntReport> {
  const { off, goal, seed, budget, from } = plan;
  const { find, shrunk, harm, futures, dots, tried } = state;
  const bases: Record<string, number> = {};
  for (const { base } of dots) bases[base] = (bases[base] ?? 0) + 1;
  const notAtRest = dots.filter(({ outcome }) => outcome === 'not-at-rest').map(({ trial }) => trial);
  return {
    scenario: plan.scenario?.id ?? null,
    off,
    goal,
    seed,
    budget: cpu === null ? budget : null,
    cpu,
    from,
    stopped: state.stopped,
    found: find === null ? null : await foundOf(find, shrunk ?? find, address),
    harm: harm && {
      runs: harm.runs,
      found: harm.find && (await foundOf(harm.find, harm.shrunk ?? harm.find, address)),
    },
    futures: futures === null ? null : curvesOf(futures),
    unrelated: await Promise.all(state.unrelated.map((each) => foundOf(each, each, address))),
    tried: {
      ...tried,
      bases,
      notAtRest,
      marksNotReached: unreachedCoveragePoints(tried),
    },
    next: state.next,
  };
}

async function foundOf(
  find: FailingTrial,
  { scenario, finding, linkFingerprint, noticed }: FailingRun,
  address: string,
): Promise<FailureSummary> {
  const link = await writeAddress(
    runAddress(scenario, { at: finding.seenAt, selection: null }, linkFingerprint),
  );
  return {
    link: link.ok ? `${address}${link.value}` : link.error,
    check: finding.check,
    words: finding.words,
    frames: finding.frames ?? [],
    atMs: finding.at / US_PER_MS,
    timers: timersReport(scenario),
    commands: scenario.commands.map(textOf),
    commandsBeforeShrinking: find.scenario.commands.length,
    noticed: noticed ?? null,
    trial: find.trial,
    base: find.base,
    control: find.control,
  };
}

function textOf({ at, ...action }: ScenarioCommand): string {
  return formatTimedCommand({ at, action });
}

function curvesOf({ dropped, kept, inevitable }: BranchedRerunResults): Curves {
  const countFailures = ({ fails }: BranchPointResults) => fails.filter(Boolean).length;
  return {
    each: RERUNS_PER_BRANCH_POINT,
    moments: dropped.map((branching) => ({
      atMs: branching.at / US_PER_MS,
      dropped: countFailures(branching),
      kept: kept.filter(({ at }) => at === branching.at).map(countFailures)[0] ?? null,
    })),
    inevitable: inevitable && {
      atMs: inevitable.at / US_PER_MS,
      command: inevitable.command && textOf(inevitable.command),
    },
  };
}

export function formatHuntReport(report: HuntReport): string {
  const { found, harm, futures, unrelated, off, stopped } = report;
  const rules = `${off.join(' and ')} enabled`;
  const unrelatedLines = unrelated.flatMap(({ trial, check, words, frames, link }) => [
    `Trial ${trial} also fails with ${rules}, so this is a known protocol gap or a bug in Raftide: ${check}: ${words}`,
    ...indented([...frames, link]),
  ]);
  if (found === null) return [...unrelatedLines, ...triedLines(report), ...knownLines(report)].join('\n');
  return [
    ...unrelatedLines,
    ...stepLines(leadOf(report, found), found),
    ...(futures === null ? [] : inevitableLines(futures)),
    `At ${moment(found.atMs)}, ${found.check === GOAL_MET_CHECK_ID ? 'the goal is met' : `${found.check} fails`}: ${found.words}`,
    ...indented(found.frames),
    ...noticedLines(found),
    ...(found.control === 'clean' ? [`With ${rules}, the same run is clean.`] : []),
    ...(stopped ? ['Stopped early: the run may not be the smallest.'] : []),
    `Timeouts: ${timersText(found.timers)}.`,
    found.link,
    ...(harm === null ? [] : ['', ...harmLines(harm, stopped)]),
    ...(futures === null ? [] : ['', curvesText(futures)]),
  ].join('\n');
}

function leadOf(report: HuntReport, { trial, base, check }: FailureSummary): string {
  if (!runsGivenScenarioUnchanged(report, trial))
    return `Found in trial ${trial}, which starts from ${base}.`;
  return `The scenario ${check === GOAL_MET_CHECK_ID ? 'meets the goal' : 'fails'} as it is; --from 1 searches for other runs.`;
}

function knownLines(report: HuntReport): readonly string[] {
  const story = storyExcludedFromHunt(report);
  const rule = RULES.find(({ id }) => id === report.off[0]);
  if (story === null || rule === undefined) return [];
  const settings = (rule.given ?? []).map((setting) => ` --set ${setting}`).join('');
  return [
    `The rule’s own scenario, ${story}, is known to fail. The hunt skips it; to see it fail, run:`,
    `raftide exhibit ${rule.id} --seeds 0..0`,
    'This shrinks it, and finds when it became inevitable:',
    `raftide hunt ${story} --off ${rule.id}${settings} --futures`,
  ];
}

function stepLines(
  lead: string,
  { commands, commandsBeforeShrinking: before }: FailureSummary,
): readonly string[] {
  const commandsText =
    commands.length === 0
      ? 'The failure needs no commands.'
      : `The failure needs ${countWithNoun(commands.length, 'command')}${before > commands.length ? ` of the original ${before}` : ''}:`;
  return [`${lead} ${commandsText}`, ...indented(commands)];
}

function indented(lines: readonly string[]): string[] {
  return lines.map((line) => `    ${line}`);
}

function harmLines({ runs, found }: NonNullable<HuntReport['harm']>, stopped: boolean): readonly string[] {
  if (found === null && stopped)
    return [`The hunt for a client-visible anomaly was stopped after ${countWithNoun(runs, 'run')}.`];
  if (found === null) return [`${countWithNoun(runs, 'more run')} found no client-visible anomaly.`];
  return [
    ...stepLines(`A client-visible anomaly appears in trial ${found.trial}.`, found),
    `At ${moment(found.atMs)}, ${found.check} fails: ${found.words}`,
    found.link,
  ];
}

/**
 * Returns the line that says whether a client could notice the failure. Only a violated check gets that line, not a search goal that was
 * met or a run that hangs.
 */
function noticedLines({ check, noticed }: FailureSummary): readonly string[] {
  if (noticed === null || !CHECKS.some(({ id }) => id === check)) return [];
  return noticed.length === 0
    ? ['No client or downstream was affected: only an internal invariant was violated.']
    : [`Visible to a client or the downstream: ${noticed.join(', ')}.`];
}

function inevitableLines({ inevitable, each }: Curves): readonly string[] {
  if (inevitable === null) return [];
  const cause = inevitable.command === null ? '' : ` (${inevitable.command.replace(/^at=\S+ /, '')})`;
  return [`From ${moment(inevitable.atMs)} on${cause}, ${each} of ${each} continuations fail.`];
}

function curvesText({ moments, each }: Curves): string {
  const rows = moments.map(({ atMs, dropped, kept }, i) => {
    const nextMs = moments[i + 1]?.atMs ?? Infinity;
    const justBefore = Math.round((nextMs - atMs) * US_PER_MS) === 1;
    return [justBefore ? `before ${moment(nextMs)}` : moment(atMs), String(dropped), String(kept ?? '')];
  });
  return formatTable(
    [[`failing continuations (of ${each}), from`, 'later commands dropped', 'kept'], ...rows],
    [0, 1, 2],
  );
}

/** The most kinds of command that the text output lists; `--json` has all of them. */
const ACTIONS_SHOWN = 8;

function triedLines({ tried, stopped, next }: HuntReport): readonly string[] {
  const { runs, events, judged, notAtRest, marksNotReached: never } = tried;
  const formatCounts = (counts: readonly (readonly [string, number])[]) =>
    counts.map(([name, count]) => `${name} ${count}`).join(', ');
  const reachedCount = COVERAGE_POINT_IDS.length - never.length;
  const actions = Object.entries(tried.deeds).sort(([, a], [, b]) => b - a);

  const overflowText =
    actions.length > ACTIONS_SHOWN
      ? `, and ${countWithNoun(actions.length - ACTIONS_SHOWN, 'other kind')}`
      : '';
  return [
    `${stopped ? 'Stopped. ' : ''}Nothing found in ${countWithNoun(runs, 'run')} (${groupDigits(events)} events): ${judged} checked to the end, ${reachedCount} of ${COVERAGE_POINT_IDS.length} coverage points reached.`,

    ...(actions.length > 0
      ? [`    commands: ${formatCounts(actions.slice(0, ACTIONS_SHOWN))}${overflowText}`]
      : []),
    ...(notAtRest.length > 0 ? [`    did not quiesce: ${countWithNoun(notAtRest.length, 'run')}`] : []),
    `This does not prove that there is no bug. To continue, repeat the command with --from ${next}.`,
  ];
}

function moment(atMs: number): string {
  return formatTimeToMs(Math.round(atMs * US_PER_MS));
}
