import { printable } from '../base/text.ts';

/** What a command needs of the machine it runs on; tests hand in their own. */
export interface Io {
  /** Resolves when the text is written, or rejects with an {@link OutputError}. */
  out(text: string): Promise<void> | void;
  /** Whether the reader has closed the pipe, as `| head` does. Later output is discarded. */
  outIsClosed(): boolean;
  err(text: string): void;
  /** Writes over the last line of a terminal. */
  redraw(line: string): void;
  /** Progress is shown by itself when a person is looking. */
  readonly errIsTerminal: boolean;
  /** Text of a file, or why it cannot be read in a few words. */
  readFile(path: string, maxBytes: number): Promise<{ readonly text: string } | { readonly problem: string }>;
  /** Like `readFile`, but outside the heap, and not decoded. */
  readBytes(path: string, maxBytes: number): Promise<{ readonly bytes: Uint8Array } | ReadProblem>;
  /** Makes the folders that are missing; what went wrong in a few words, or null. */
  writeFile(path: string, text: string): Promise<string | null>;
  /** Tries whether a file can be written, and leaves its contents alone; what went wrong, or null. */
  probeFile(path: string): Promise<string | null>;
  /** Makes a folder unless it exists, and tries whether it can be written to. */
  makeFolder(path: string): Promise<{ readonly isEmpty: boolean } | { readonly problem: string }>;
  /** Answers every question at `/metrics` with `text`, on this machine only; port 0 takes a free one. */
  serve(port: number, text: () => string): Promise<Served | { readonly problem: string }>;
  /** Wall clock in ms, for measuring. */
  readonly now: () => number;
  /** CPU time of all threads so far, ms. */
  readonly cpuMs: () => number;
  sleep(ms: number): Promise<void>;
  /** The words that started this program, for commands that it prints; `raftide` when absent. */
  readonly program?: readonly string[];
  /**
   * Until the returned function is called, Ctrl-C and SIGTERM do not end the process. They call `listener` with the exit code
   * that shells give them. Absent where the command does not own the process.
   */
  readonly onInterrupt?: (listener: (code: number) => void) => () => void;
}

interface ReadProblem {
  readonly problem: string;
  readonly isTooLarge?: true;
}

/** Standard output cannot be written, as on a full disk. It ends the command with one line. */
export class OutputError extends Error {}

/** Something that listens until it is closed. */
export interface Served {
  readonly port: number;
  close(): void;
}

/** Titles, names and values come from other people's links and files: they must not steer the terminal. */
export function printableIo(io: Io): Io {
  return { ...io, out: (text) => io.out(printable(text)), err: (text) => io.err(printable(text)) };
}
