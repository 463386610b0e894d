import { must } from '../base/assert.ts';
import { isDeepEqual } from '../base/deep-equal.ts';
import type { SystemConfig } from '../model/config.ts';
import { US_PER_MS } from '../model/time.ts';
import type { ScenarioCommand, ScenarioDoc } from '../scenario/document/document.ts';
import { validate } from '../scenario/document/validate.ts';
import { faultEndingCommands } from './fault-repairs.ts';
import { type RunFailure, type HuntJob, isHang, type TrialResult } from './job.ts';
import type { HuntJobRunner } from './runner.ts';
import type { FailingRun, ShrunkRun } from './state.ts';

/**
 * The most candidates that shrinking runs. Each is a whole run, so this and `EVENTS_MAX` bound the work for a failure that needs many
 * commands, or a large cluster.
 */
const TRIES_MAX = 240;
const EVENTS_MAX = 800_000;
/**
 * Until it has tried this many candidates, shrinking may use three times `EVENTS_MAX` events, since a large run would reach that limit in a
 * handful of tries.
 */
const TRIES_MIN = 24;
/** How many candidates are run at once. The first that still fails is taken. */
const AT_ONCE = 8;
const ROUNDING_STEPS_US = [500 * US_PER_MS, 100 * US_PER_MS, 10 * US_PER_MS];

interface Candidate {
  readonly scenario: ScenarioDoc;
  readonly kept: readonly number[];
}

type Answer = Pick<
  TrialResult,
  'scenario' | 'finding' | 'control' | 'linkFingerprint' | 'events' | 'refused'
>;

/** Indexes of commands, in groups that are dropped together. */
type Groups = readonly (readonly number[])[];

type Grouping = (commands: readonly ScenarioCommand[]) => Groups;

/** A generator of batches of shrinking jobs. Its caller runs them and passes the results to `hear`, in order, until `hear` returns false. */
type Steps<T> = Generator<readonly HuntJob[], T, void>;

/**
 * Makes a failing run smaller for as long as the same check fails and the control run stays clean. The shrinker runs nothing itself, so
 * that its caller can run the candidates on workers, on its own thread, or from saved snapshots.
 */
export class Shrinker {
  best: ShrunkRun;
  private offered: readonly Candidate[] = [];
  private acceptedIndex = -1;
  /** The scenarios that were already run, as JSON. Several steps may produce the same one, and a run is deterministic. */
  private readonly tried = new Set<string>();

  constructor(
    found: FailingRun,
    private readonly judgeOptions: Pick<HuntJob, 'goal' | 'checks' | 'harmOnly' | 'control'>,
    /** The scenario's settings before any were randomized. */
    private readonly baseConfig: SystemConfig = found.scenario.config,
  ) {
    const { scenario, finding, linkFingerprint } = found;
    this.tried.add(JSON.stringify(scenario));
    this.best = {
      scenario,
      finding,
      linkFingerprint,
      kept: scenario.commands.map((_, i) => i),
      tries: 0,
      events: 0,
    };
  }

  *steps(): Steps<void> {
    yield* this.dropInBulk(commandGroupsOf);
    yield* this.dropSingly();
    const previousScenario = this.best.scenario;
    yield* this.lighten();
    yield* this.roundTimes();
    if (this.best.scenario !== previousScenario) yield* this.dropSingly();
  }

  /**
   * Shrinks only the list of commands, which is all that explaining a failure needs. Commands that heal a fault are dropped last: an
   * unhealed fault lasts longer than it really did, and could make a needed command look unnecessary.
   */
  *dropCommands(): Steps<void> {
    yield* this.dropInBulk(causesOf);
    const causes = () => causesOf(this.best.scenario.commands);
    while (yield* this.pass(() => causes().map((cause) => this.without(cause))));
    yield* this.pass(() => causes().flatMap((cause) => cause.slice(1).map((i) => this.without([i]))));
  }

  hear({ scenario, finding, control, linkFingerprint, events, refused }: Answer, index: number): boolean {
    const { best } = this;
    const candidate = must(this.offered[index], 'the candidate of an answer');
    this.tried.add(JSON.stringify(candidate.scenario));
    const totalEffort = { tries: best.tries + 1, events: best.events + events };
    if (finding === null || !isSameFailure(finding, best.finding) || control !== null) {
      this.best = { ...best, ...totalEffort };
      return !this.isExhausted;
    }
    // The shrunk scenario omits the commands that were refused as impossible, and those that came after the failure.
    const keptIndexes = candidate.kept
      .filter((_, i) => !refused.includes(i))
      .slice(0, scenario.commands.length);
    this.best = { scenario, finding, linkFingerprint, kept: keptIndexes, ...totalEffort };
    this.acceptedIndex = index;
    return false;
  }

  get isExhausted(): boolean {
    const { tries, events } = this.best;
    return tries >= TRIES_MAX || events >= (tries < TRIES_MIN ? 3 : 1) * EVENTS_MAX;
  }

  /** Adopts the first candidate that still fails, and returns its index; −1 if none does before the shrinking budget is spent. */
  private *first(candidates: readonly Candidate[]): Steps<number> {
    // Skip invalid candidates. One part of a scenario may need another, as a changefeed needs the workload that it waits for, and a read
    // client the bank workload.
    const validCandidates = candidates.filter(
      ({ scenario }) => !this.tried.has(JSON.stringify(scenario)) && validate(scenario) === null,
    );
    for (let from = 0; from < validCandidates.length && !this.isExhausted; from += AT_ONCE) {
      this.offered = validCandidates.slice(from, from + AT_ONCE);
      this.acceptedIndex = -1;
      yield this.offered.map(({ scenario }) => ({ ...this.judgeOptions, scenario, nemesis: false }));
      const acceptedCandidate = this.offered[this.acceptedIndex];
      if (acceptedCandidate !== undefined) return candidates.indexOf(acceptedCandidate);
    }
    return -1;
  }

  /** Goes once through a list of candidates, which is rebuilt after each success. Returns true if any candidate was adopted. */
  private *pass(candidates: () => readonly Candidate[]): Steps<boolean> {
    for (let from = 0, any = false; ; any = true) {
      const acceptedIndex = yield* this.first(candidates().slice(from));
      if (acceptedIndex < 0) return any;
      from += acceptedIndex;
    }
  }

  private keeping(keep: (index: number) => boolean): Candidate {
    const { scenario, kept } = this.best;
    return {
      scenario: { ...scenario, commands: scenario.commands.filter((_, i) => keep(i)) },
      kept: kept.filter((_, i) => keep(i)),
    };
  }

  private without(indexes: readonly number[]): Candidate {
    return this.keeping((i) => !indexes.includes(i));
  }

  private changed(change: Partial<ScenarioDoc>): Candidate {
    return { scenario: { ...this.best.scenario, ...change }, kept: this.best.kept };
  }

  private *dropInBulk(groupsOf: Grouping): Steps<void> {
    yield* this.first([this.keeping(() => false)]);
    yield* this.dropInChunks((commands) => incidentsOf(commands, groupsOf(commands)));
    yield* this.dropInChunks(groupsOf);
  }

  /**
   * Shrinks by dropping halves of the commands, then quarters, down to one group at a time. Later chunks are tried first, because the run
   * stays the same up to them. `expectRecovery` is left to `dropSingly`: a failure that shows only once the cluster is idle needs it, so
   * its chunk could never be dropped.
   */
  private *dropInChunks(groupsOf: Grouping): Steps<void> {
    const groups = () => {
      const { commands } = this.best.scenario;
      return groupsOf(commands).filter((group) => group.every((i) => commands[i]?.do !== 'expectRecovery'));
    };
    for (let size = groups().length; size > 1;) {
      size = Math.ceil(Math.min(size, groups().length) / 2);
      yield* this.pass(() =>
        chunksOf(groups(), size)
          .toReversed()
          .map((chunk) => this.without(chunk.flat())),
      );
    }
  }

  /**
   * Tries to drop one group of related commands, or one command that heals a fault, at a time. If the failure is a hang, healing commands
   * are not dropped alone: the run would then fail for no interesting reason.
   */
  private *dropSingly(): Steps<void> {
    const parts = () => {
      const commandGroups = commandGroupsOf(this.best.scenario.commands);
      if (isHang(this.best.finding)) return commandGroups;
      return commandGroups.flatMap((unit) =>
        unit.length > 1 ? [unit, ...unit.slice(1).map((i) => [i])] : [unit],
      );
    };
    while (yield* this.pass(() => parts().map((part) => this.without(part))));
  }

  private *lighten(): Steps<void> {
    if (!isDeepEqual(this.best.scenario.config, this.baseConfig))
      yield* this.first([this.changed({ config: this.baseConfig })]);
    const { limits, ...unlimited } = this.best.scenario;
    if (limits !== undefined && (yield* this.first([{ scenario: unlimited, kept: this.best.kept }])) < 0)
      yield* this.pass(() => {
        const loweredLimits = Object.entries(this.best.scenario.limits ?? {});
        return loweredLimits.map((_, i) =>
          this.changed({ limits: Object.fromEntries(loweredLimits.toSpliced(i, 1)) }),
        );
      });
    yield* this.pass(() => {
      const { workload, churn } = this.best.scenario;
      const fewerThreads = workload.flatMap((spec, i) =>
        'threads' in spec && spec.threads > 1
          ? [workload.with(i, { ...spec, threads: Math.ceil(spec.threads / 2) })]
          : [],
      );
      return [
        ...churn.map((_, i) => this.changed({ churn: churn.toSpliced(i, 1) })),
        ...workload.map((_, i) => this.changed({ workload: workload.toSpliced(i, 1) })),
        ...fewerThreads.map((lighter) => this.changed({ workload: lighter })),
      ];
    });
  }

  private *roundTimes(): Steps<void> {
    const { commands, untilUs } = this.best.scenario;
    const candidates: Candidate[] = [];
    for (const roundingStepUs of ROUNDING_STEPS_US) {
      if (commands.every(({ at }) => at % roundingStepUs === 0)) break;
      const round = (at: number) => Math.min(untilUs, Math.round(at / roundingStepUs) * roundingStepUs);
      candidates.push(this.changed({ commands: commands.map((each) => ({ ...each, at: round(each.at) })) }));
    }
    yield* this.first(candidates);
  }
}

/** Shrinks the failure of a trial with the hunt's workers. `onBest` is called after every try. */
export async function shrinkFailure(
  found: FailingRun,
  {
    job: { goal, checks, harmOnly, control },
    plain,
  }: { readonly job: HuntJob; readonly plain: SystemConfig },
  runner: HuntJobRunner,
  onBest: (best: ShrunkRun) => void,
): Promise<ShrunkRun> {
  const shrinker = new Shrinker(found, { goal, checks, harmOnly, control }, plain);
  for (const jobs of shrinker.steps()) {
    await runner.each(jobs, (played, i) => {
      const shouldContinue = shrinker.hear(played, i);
      onBest(shrinker.best);
      return shouldContinue;
    });
    if (runner.halted) break;
  }
  return shrinker.best;
}

/**
 * True if two failures violate the same check. Two hangs must also have the same reason, because a shrunk run easily hangs for another one,
 * such as having lost the command that healed a fault.
 */
function isSameFailure(a: RunFailure, b: RunFailure): boolean {
  return a.check === b.check && (!isHang(a) || a.says?.[0] === b.says?.[0]);
}

function chunksOf<T>(all: readonly T[], size: number): readonly (readonly T[])[] {
  return all.flatMap((_, i) => (i % size === 0 ? [all.slice(i, i + size)] : []));
}

/** Groups the commands that belong together, such as a fault and its end, or a crash and its restart. */
export function commandGroupsOf(commands: readonly ScenarioCommand[]): Groups {
  const commandGroups: number[][] = [];
  const openGroupsBySubject = new Map<string, number[]>();
  for (const [i, command] of commands.entries()) {
    const subject = subjectOf(command);
    const openIndexes = openGroupsBySubject.get(subject);
    if (openIndexes !== undefined) {
      openIndexes.push(i);
    } else {
      const commandGroup = [i];
      commandGroups.push(commandGroup);
      if (subject !== '') openGroupsBySubject.set(subject, commandGroup);
    }
    if (command.do === 'restart' || command.do === 'resume' || command.do === 'heal')
      openGroupsBySubject.delete(subject);
  }
  return commandGroups;
}

/** Groups commands like `commandGroupsOf`, and also joins a zone's restart or a changefeed's resumption to the command whose effect it ends. */
function causesOf(commands: readonly ScenarioCommand[]): Groups {
  const endingIndexes = faultEndingCommands(commands).map((end) =>
    end === undefined ? -1 : commands.indexOf(end),
  );
  const causes: number[][] = [];
  for (const commandGroup of commandGroupsOf(commands)) {
    const endedCause = causes.find((cause) => cause.some((i) => endingIndexes[i] === commandGroup[0]));
    if (endedCause === undefined) causes.push([...commandGroup]);
    else endedCause.push(...commandGroup);
  }
  return causes;
}

/**
 * Merges the groups of commands that begin at the same time, such as the cut links of one partition. One such group seldom matters without
 * the others.
 */
function incidentsOf(commands: readonly ScenarioCommand[], units: Groups): Groups {
  const incidents = Map.groupBy(
    units,
    (unit) => must(commands[unit[0] ?? 0], 'the first command of a unit').at,
  );
  return [...incidents.values()].map((incident) => incident.flat());
}

/** Returns a key for the fault or process that a command affects; '' for a command that stands alone. */
function subjectOf(command: ScenarioCommand): string {
  if (command.do === 'fault' || command.do === 'heal') return `fault ${command.id}`;
  return 'process' in command ? `process ${command.process}` : '';
}
