/** The `owner` of a client thread that belongs to no workload, such as one that runs a command that the user typed. */
export const ONE_OFF = -1;

/**
 * An operation that a workload or the user asks for, as immutable plain data. `op` names the kind of operation (`operations/index.ts`), and
 * the other fields depend on that kind.
 */
export interface OpSpec {
  readonly op: string;
}

const EMPTY_OP: OpSpec = { op: '' };

/** One logical thread of a client, and the operation it has outstanding. */
export class ClientThread {
  readonly index: number;
  /** Index of the workload, or ONE_OFF. */
  readonly owner: number;
  readonly numberInWorkload: number;
  /** The name of the thread's random stream, or '' before its first draw. */
  stream = '';
  /** The number of operations that the thread has started. */
  opsStarted = 0;
  /** The time at which the thread's latest operation was or is due. */
  dueUs = 0;
  /** True if the thread has finished its workload. */
  isDone = false;
  /** True if the thread waits for the timer of its next operation. */
  isPausing = false;

  busy = false;
  /** True if the operation is open, and waits only for the application's next statement. */
  isIdle = false;
  /** True if this thread cleans up in the background after an operation that has ended. Such a thread is not `busy`. */
  isBackground = false;
  spec: OpSpec = EMPTY_OP;
  /** The operation's state, whose type depends on its kind. It is replaced, never mutated. */
  work: object | null = null;
  /** The operation's number in the trace, unique in the run. */
  request = 0;
  invokedAtUs = 0;
  /** The time after which the operation is given up, or Infinity for never. */
  deadlineUs = Infinity;
  /** True if one of the operation's TiKV requests may have been executed although no response arrived. */
  undetermined = false;
  /** The command that the user typed, or '' for a workload's operation. */
  typed = '';
  /** The ids of the operation's outstanding TiKV requests. */
  calls: number[] = [];

  constructor(index: number, owner: number, numberInWorkload: number) {
    this.index = index;
    this.owner = owner;
    this.numberInWorkload = numberInWorkload;
  }

  clone(): ClientThread {
    const copy = new ClientThread(this.index, this.owner, this.numberInWorkload);
    copy.stream = this.stream;
    copy.opsStarted = this.opsStarted;
    copy.dueUs = this.dueUs;
    copy.isDone = this.isDone;
    copy.isPausing = this.isPausing;
    copy.busy = this.busy;
    copy.isIdle = this.isIdle;
    copy.isBackground = this.isBackground;
    copy.spec = this.spec;
    copy.work = this.work;
    copy.request = this.request;
    copy.invokedAtUs = this.invokedAtUs;
    copy.deadlineUs = this.deadlineUs;
    copy.undetermined = this.undetermined;
    copy.typed = this.typed;
    copy.calls = this.calls.slice();
    return copy;
  }
}
