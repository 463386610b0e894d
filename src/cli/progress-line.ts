import type { Io } from './io.ts';

/** How often progress is redrawn on a terminal, which is enough for the eye. A log file gets a line every five seconds. */
const TERMINAL_EVERY_MS = 200;
const LOG_EVERY_MS = 5_000;

/** A progress line on stderr: overwritten on a terminal, and repeated now and then in a log. */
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

  /** Shows progress if an update is due. `line` gets the elapsed seconds and returns the text. */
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
