import type { Io } from './io.ts';

/** A person's eye needs no more; a log file gets a line every five seconds. */
const TERMINAL_EVERY_MS = 200;
const LOG_EVERY_MS = 5_000;

/** One line on stderr that is written over on a terminal and repeated now and then in a log. */
export class ProgressLine {
  private readonly startedMs: number;
  private lastMs: number;
  private shown = false;

  constructor(
    private readonly io: Io,
    private readonly wanted: boolean,
  ) {
    this.startedMs = io.now();
    this.lastMs = this.startedMs;
  }

  /** `line` is told the seconds that have passed. */
  update(line: (seconds: number) => string): void {
    if (!this.wanted) return;
    const now = this.io.now();
    if (now - this.lastMs < (this.io.errIsTerminal ? TERMINAL_EVERY_MS : LOG_EVERY_MS)) return;
    this.lastMs = now;
    const text = line((now - this.startedMs) / 1_000);
    if (this.io.errIsTerminal) this.io.redraw(text);
    else this.io.err(`${text}\n`);
    this.shown = true;
  }

  clear(): void {
    if (this.shown && this.io.errIsTerminal) this.io.redraw('');
    this.shown = false;
  }
}
