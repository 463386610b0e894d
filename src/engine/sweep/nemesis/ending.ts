import { type SimTime, US_PER_S } from '../../../model/time.ts';
import type { TraceEvent, TraceKind } from '../../../model/trace.ts';
import type { ScenarioCommand, ScenarioDoc } from '../../../scenario/document/document.ts';
import { endingOf } from '../../../scenario/document/ending.ts';
import type { Engine } from '../../api.ts';
import type { Action } from '../../../model/command.ts';
import type { Frame } from '../../../model/frame.ts';

/** A tool that gives up more often has a reason that trouble does not explain. */
const TRIES_MAX = 4;

const NEAR_US = US_PER_S;

const SUCCESS: readonly TraceKind[] = ['recovery.ended', 'backup.ended', 'backup.restored'];

/**
 * The operator who carries out a script's disaster and recovery, switchover, backup and restore. Trouble delays each step or makes its tool give
 * up, so each step waits for the one before, and is tried again.
 */
export class Ending {
  /** The script without these steps. */
  readonly rest: readonly ScenarioCommand[];
  /** When the last step is due; 0 without any. */
  readonly lastAt: SimTime;
  /** A tool has given up for good, and the steps after it were dropped. */
  hasFailed = false;
  private steps: readonly ScenarioCommand[];
  private isAtWork = false;
  private tries = 0;
  /** What must have happened once for a recovery to have anything to go back to. */
  private awaited: TraceKind | null;

  constructor(scenario: ScenarioDoc) {
    const steps = endingOf(scenario);
    this.steps = steps;
    this.rest = scenario.commands.filter((command) => !steps.includes(command));
    this.lastAt = steps.at(-1)?.at ?? 0;
    const way = steps.find((step) => step.do === 'recover')?.way;
    const prepared = way === 'redo' ? 'redo.durable' : 'syncpoint.written';
    // A backup misses a write that trouble holds up for longer than its safe interval, in the real system too.
    const backup = steps.some((step) => step.do === 'backup') ? 'backup.began' : null;
    this.awaited = way === undefined ? backup : prepared;
  }

  /** Trouble and the disaster may begin. */
  get isPrepared(): boolean {
    return this.awaited === null;
  }

  get isOver(): boolean {
    return this.steps.length === 0;
  }

  /** A tool that is done has exited. To kill and restart it would repeat a recovery that has succeeded, which no operator does. */
  forbids(action: Action, { processes }: Frame): boolean {
    if (this.isAtWork || action.do !== 'kill') return false;
    return processes.some(({ id, kind }) => id === action.process && kind === 'recovery-tool');
  }

  /** It is the next step, and due soon. */
  isDisasterNear(now: SimTime): boolean {
    const [step] = this.steps;
    return step?.do === 'disaster' && step.at - now <= NEAR_US;
  }

  observe(event: TraceEvent): void {
    if (event.kind === this.awaited) this.awaited = null;
    if (!this.isAtWork) return;
    const hasGivenUp = event.kind === 'recovery.refused' || event.kind === 'recovery.failed';
    if (SUCCESS.includes(event.kind)) this.next();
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

  /** Takes the next step if it is due and possible. */
  act(engine: Engine): void {
    const [step] = this.steps;
    if (step === undefined || this.isAtWork || step.at > engine.at) return;
    if (step.do === 'disaster') {
      this.strikeDisaster(engine);
      return;
    }
    const { at: _, ...action } = step;
    // A tool may give up before `act` returns.
    this.isAtWork = true;
    this.tries++;
    if (!engine.act(action).ok) {
      this.isAtWork = false;
      this.tries--;
    } else if (action.do === 'createChangefeed') this.next();
  }

  /** Also ahead of its time. False when the next step is another, or there is nothing to recover from yet. */
  strikeDisaster(engine: Engine): boolean {
    const isStruck = this.steps[0]?.do === 'disaster' && this.isPrepared && engine.act({ do: 'disaster' }).ok;
    if (isStruck) this.next();
    return isStruck;
  }

  private next(): void {
    this.steps = this.steps.slice(1);
    this.isAtWork = false;
    this.tries = 0;
  }
}
