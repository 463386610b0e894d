import type { Result } from '../base/result.ts';
import { fail, ok } from '../base/result.ts';
import { userCommandTexts, refusedCommandText } from '../headless/commands.ts';
import { RELEASE_NAME } from '../model/release.ts';
import type { Report } from '../model/report.ts';
import { formatTimeToMs, US_PER_S } from '../model/time.ts';
import type { TraceRecord } from '../model/trace.ts';
import { english } from '../model/words/index.ts';
import { formatStatement } from '../model/words/statement.ts';
import { formatAction, formatTimedCommand } from '../scenario/actions/index.ts';
import type { ScenarioDoc } from '../scenario/document/document.ts';
import type { LinkOrigin } from '../scenario/link/viewpoint.ts';
import type { Io } from './io.ts';
import type { HeadlessEngine, CliDependencies } from './dependencies.ts';
import { ProgressLine } from './progress-line.ts';

/** How many simulation events the engine runs between two progress updates: a few tens of milliseconds of work. */
const SLICE_ITEMS = 20_000;

export interface RunScenarioOptions {
  readonly progress: boolean;
  /** The ids of the checks to run; all checks if absent. */
  readonly checks?: readonly string[] | undefined;
  /** The origin of the link that the run came from. A note is printed if the link's sender saw a different run. */
  readonly origin?: LinkOrigin;
  /** True if the engine may refuse any of the run's commands without that being an error. */
  readonly allowsRefusals?: boolean | undefined;
  /** Called with the engine before the run starts. */
  readonly atStart?: (engine: HeadlessEngine) => void;
  /** Called with each trace record. */
  readonly onRecord?: (record: TraceRecord) => void;
  /** Called after each simulated second. */
  readonly eachSecond?: (engine: HeadlessEngine, second: number) => Promise<void>;
  /** Called with the engine when the run has ended. */
  readonly atEnd?: (engine: HeadlessEngine) => Promise<void>;
  /** Called after each slice of the run, so that output can wait for its reader. Returning false ends the run. */
  readonly afterSlice?: () => Promise<boolean>;
}

/**
 * Runs a scenario to its end in slices. Fails if the cluster cannot be built or a command that the user asked for is impossible; a story's
 * own impossible command only prints a note.
 */
export async function runScenario(
  scenario: ScenarioDoc,
  deps: CliDependencies,
  io: Io,
  options: RunScenarioOptions,
): Promise<Result<Report>> {
  const engineResult = deps.createEngine(scenario, { history: false, checks: options.checks });
  if (!engineResult.ok) return engineResult;
  const engine = engineResult.value;
  if (options.onRecord !== undefined) engine.observe({ onRecord: options.onRecord });
  options.atStart?.(engine);
  const userCommands = options.allowsRefusals === true ? new Set<string>() : userCommandTexts(scenario);
  const progress = new ProgressLine(io, options.progress);
  const startedMs = io.now();
  let refusedCount = 0;
  let second = 0;
  for (;;) {
    const nextUs = options.eachSecond === undefined ? scenario.untilUs : (second + 1) * US_PER_S;
    const advanceResult = engine.advance(Math.min(scenario.untilUs, nextUs), SLICE_ITEMS);
    for (const refusal of engine.refusals.slice(refusedCount)) {
      progress.clear();
      if (userCommands.has(formatTimedCommand(refusal))) return fail(refusedCommandText(refusal));
      const reason = formatStatement(refusal.reason, english);
      io.err(`note: the scenario's step ${formatAction(refusal.action)} was not possible: ${reason}\n`);
    }
    refusedCount = engine.refusals.length;
    if ((await options.afterSlice?.()) === false) break;
    if (advanceResult.at >= nextUs) await options.eachSecond?.(engine, ++second);
    if (advanceResult.ended || advanceResult.at >= scenario.untilUs) break;
    progress.update((seconds) => progressText(advanceResult.at, scenario.untilUs, seconds));
  }
  progress.clear();
  await options.atEnd?.(engine);
  const note = options.origin === undefined ? null : originNote(options.origin, engine);
  if (note !== null) io.err(`note: ${note}\n`);
  const report = { ...engine.report(), wallMs: Math.round(io.now() - startedMs) };
  return ok(report);
}

/** Returns a note if the sender of a link saw a different run, or may have; otherwise null. */
function originNote(
  { linkFingerprint, mayDiffer, release = RELEASE_NAME }: LinkOrigin,
  engine: HeadlessEngine,
): string | null {
  const from = linkFingerprint === null ? null : engine.differsFrom(linkFingerprint);
  // A link from another release needs no explanation here: one was printed when the link was read.
  const reasonPrefix =
    release === RELEASE_NAME ? 'this link was made with another version of the model: ' : '';
  if (from !== null)
    return `${reasonPrefix}from ${(from / US_PER_S).toFixed(1)} s, or a little earlier, the run differs from the one its sender saw`;
  return mayDiffer
    ? 'this link was made with an earlier version: the run may differ from the one its sender saw'
    : null;
}

function progressText(atUs: number, untilUs: number, seconds: number): string {
  const speed = atUs / US_PER_S / seconds;
  return `${formatTimeToMs(atUs)} of at most ${formatTimeToMs(untilUs)} simulated in ${seconds.toFixed(1)} s (${speed.toFixed(2)} s/s)`;
}
