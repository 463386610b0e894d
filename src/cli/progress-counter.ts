import type { Io } from './io.ts';
import { ProgressLine } from './progress-line.ts';

/** A progress line that counts the finished and the failed pieces of a job with many equal pieces. */
export class ProgressCounter extends ProgressLine {
  constructor(
    io: Io,
    wanted: boolean,
    private readonly all: number,
    private readonly what: string,
  ) {
    super(io, wanted);
  }

  show(done: number, bad: number): void {
    this.update((seconds) => `${done} of ${this.all} ${this.what} in ${seconds.toFixed(1)} s, ${bad} bad`);
  }
}
