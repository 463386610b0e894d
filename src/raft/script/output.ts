import type { LogLevel } from '../types.ts';

/** Levels of the script's output; `none` silences everything but errors. */
export type OutputLevel = LogLevel | 'none';

const LEVELS: readonly OutputLevel[] = ['debug', 'info', 'warn', 'error', 'fatal', 'none'];

/** The names of all levels, in order of rising severity. */
export const LEVEL_NAMES: readonly string[] = LEVELS.map((level) => level.toUpperCase());

/** Returns the level with this name, ignoring case, or null. */
export function outputLevel(name: string): OutputLevel | null {
  return LEVELS.find((level) => level === name.toLowerCase()) ?? null;
}

/** Collects one command's output: its own text and the peers' log lines, in order. */
export class Output {
  level: OutputLevel = 'debug';
  private text = '';

  /** True if output is suppressed. */
  get quiet(): boolean {
    return this.level === 'none';
  }

  /** Returns the text printed since the last call, and clears it. */
  take(): string {
    const text = this.text;
    this.text = '';
    return text;
  }

  /** Prints text as it is. */
  write(text: string): void {
    if (!this.quiet) this.text += text;
  }

  /** Prints text and a newline. */
  line(text: string): void {
    this.write(`${text}\n`);
  }

  /** Prints a peer's log line, if its level is not below the output's. */
  log(level: LogLevel, text: string): void {
    if (LEVELS.indexOf(level) >= LEVELS.indexOf(this.level)) this.line(`${level.toUpperCase()} ${text}`);
  }

  /** Runs `body` and indents everything it prints by two spaces. */
  indented(body: () => void): void {
    const previousText = this.text;
    this.text = '';
    try {
      body();
    } finally {
      const lines = this.text.split('\n');
      if (lines[lines.length - 1] === '') lines.pop();
      this.text = previousText + lines.map((line) => `  ${line}\n`).join('');
    }
  }
}
