import { type SimTime, US_PER_S } from '../../../model/time.ts';
import type { TraceEvent, TraceKind } from '../../../model/trace.ts';
import type { ScenarioCommand, ScenarioDoc } from '../../../scenario/document/document.ts';
import { migrationCommandsOf } from '../../../scenario/document/migration-commands.ts';
import type { Engine } from '../../api.ts';
import type { Action } from '../../../model/command.ts';
import type { Frame } from '../../../model/frame.ts';

/** The most attempts of a recovery tool. One that gives up more often has a reason that the injected faults do not explain. */
const TRIES_MAX = 4;

const DISASTER_LEAD_TIME_US = US_PER_S;

const SUCCESS_EVENT_KINDS: readonly TraceKind[] = ['recovery.ended', 'backup.ended', 'backup.restored'];

/**
 * Carries out a script's disaster, recovery, switchover, backup and restore under the nemesis. Faults can delay a step or make its tool
 * give up, so each step waits for the one before, and is retried.
 */
export class DisasterRecoveryDriver {
  /** The scenario's commands, except the disaster recovery steps that this class carries out. */
  readonly rest: readonly ScenarioCommand[];
  /** When the last recovery step is due; 0 if there is none. */
  readonly lastAt: SimTime;
  /** True if a tool has given up for good, and the later steps were dropped. */
  hasFailed = false;
  private steps: readonly ScenarioCommand[];
  private isAtWork = false;
  private tries = 0;
  /** The event that must occur before faults begin, so that a recovery has something to go back to; null once it has. */
  private awaited: TraceKind | null;

  constructor(scenario: ScenarioDoc) {
    const migrationCommands = migrationCommandsOf(scenario);
    this.steps = migrationCommands;
    this.rest = scenario.commands.filter((command) => !migrationCommands.includes(command));
    this.lastAt = migrationCommands.at(-1)?.at ?? 0;
    const recoveryMethod = migrationCommands.find((step) => step.do === 'recover')?.way;
    const readyEventKind = recoveryMethod === 'redo' ? 'redo.durable' : 'syncpoint.written';
    // Inject no faults until the backup has begun: it would miss a write that a fault delays beyond the safe interval, as it would in the
    // real system.
    const backup = migrationCommands.some((step) => step.do === 'backup') ? 'backup.began' : null;
    this.awaited = recoveryMethod === undefined ? backup : readyEventKind;
  }

  /** True once faults and the disaster may begin. */
  get isPrepared(): boolean {
    return this.awaited === null;
  }

  get isOver(): boolean {
    return this.steps.length === 0;
  }

  /**
   * True if `action` would kill a tool that has finished and exited. Restarting it would repeat a successful recovery, which no operator
   * does.
   */
  forbids(action: Action, { processes }: Frame): boolean {
    if (this.isAtWork || action.do !== 'kill') return false;
    return processes.some(({ id, kind }) => id === action.process && kind === 'recovery-tool');
  }

  /** True if the disaster is the next step, and is due soon. */
  isDisasterNear(now: SimTime): boolean {
    const [step] = this.steps;
    return step?.do === 'disaster' && step.at - now <= DISASTER_LEAD_TIME_US;
  }

  observe(event: TraceEvent): void {
    if (event.kind === this.awaited) this.awaited = null;
    if (!this.isAtWork) return;
    const hasGivenUp = event.kind === 'recovery.refused' || event.kind === 'recovery.failed';
    if (SUCCESS_EVENT_KINDS.includes(event.kind)) this.next();
    else if (hasGivenUp) this.onGivenUp();
  }

  private onGivenUp(): void {
    const [step] = this.steps;
    this.isAtWork = false;
    this.hasFailed = this.tries >= TRIES_MAX;
    if (this.hasFailed) this.steps = [];
    else if (step?.do === 'backup') {
      // A backup that gave up leaves its lock behind, so the next one goes into a new folder.
      const storage = step.storage.replace(/\/?(?=\?|$)/, '-again');
      this.steps = this.steps.map((each) =>
        'storage' in each && each.storage === step.storage ? { ...each, storage } : each,
      );
    }
  }

  /** Takes the next recovery step if it is due and possible. */
  act(engine: Engine): void {
    const [step] = this.steps;
    if (step === undefined || this.isAtWork || step.at > engine.at) return;
    if (step.do === 'disaster') {
      this.strikeDisaster(engine);
      return;
    }
    const { at: _, ...action } = step;
    // Set `isAtWork` first, because a recovery tool may give up before `engine.act` returns.
    this.isAtWork = true;
    this.tries++;
    if (!engine.act(action).ok) {
      this.isAtWork = false;
      this.tries--;
    } else if (action.do === 'createChangefeed') this.next();
  }

  /** Triggers the disaster, even ahead of its time. Returns false if it is not the next step, or there is nothing to recover from yet. */
  strikeDisaster(engine: Engine): boolean {
    const hasDisasterStruck =
      this.steps[0]?.do === 'disaster' && this.isPrepared && engine.act({ do: 'disaster' }).ok;
    if (hasDisasterStruck) this.next();
    return hasDisasterStruck;
  }

  private next(): void {
    this.steps = this.steps.slice(1);
    this.isAtWork = false;
    this.tries = 0;
  }
}
