import { escapeControlChars } from '../base/text.ts';

/** What a command needs of the machine it runs on: output, files, clocks and signals. Tests pass their own. */
export interface Io {
  /** Writes to standard output. Resolves when the text is written, or rejects with an {@link OutputError}. */
  out(text: string): Promise<void> | void;
  /** True once a write to standard output has failed, as when `| head` has closed the pipe. Later output is discarded. */
  outIsClosed(): boolean;
  err(text: string): void;
  /** Overwrites the last line of the terminal. */
  redraw(line: string): void;
  /** True if stderr is a terminal. Most commands then show progress without `--progress`. */
  readonly errIsTerminal: boolean;
  /** Returns the text of a file, or a short reason why it cannot be read. */
  readFile(path: string, maxBytes: number): Promise<{ readonly text: string } | { readonly problem: string }>;
  /** Like `readFile`, but returns undecoded bytes, which are stored outside the heap. */
  readBytes(path: string, maxBytes: number): Promise<{ readonly bytes: Uint8Array } | ReadProblem>;
  /** Writes a file, and creates missing folders. Returns a short reason if that fails, and otherwise null. */
  writeFile(path: string, text: string): Promise<string | null>;
  /**
   * Tests whether a file can be written, without changing its contents. Returns its last `bytes` bytes: nothing if it is new or empty, or
   * a device or pipe.
   */
  probeFile(path: string, bytes: number): Promise<{ readonly end: string } | { readonly problem: string }>;
  /** Creates a folder unless it exists, and tests whether it can be written to. Returns the reason if not, and otherwise null. */
  makeFolder(path: string): Promise<string | null>;
  /** Returns the first file or link below a folder whose relative path passes `test`, or null. Links are not followed. */
  findFile(
    folder: string,
    test: (path: string) => boolean,
  ): Promise<{ readonly path: string | null } | { readonly problem: string }>;
  /** Deletes everything in a folder. Returns a short reason if that fails, and otherwise null. */
  emptyFolder(path: string): Promise<string | null>;
  /** Starts an HTTP server on localhost that answers every request for `/metrics` with `text()`. Port 0 picks a free port. */
  serve(port: number, text: () => string): Promise<RunningServer | { readonly problem: string }>;
  /** Returns the wall clock in ms, for measuring durations. */
  readonly now: () => number;
  /** Returns the CPU time that all threads have used so far, in ms. */
  readonly cpuMs: () => number;
  sleep(ms: number): Promise<void>;
  /** The command that started this program, for use in the commands that it prints. Default: `raftide`. */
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

/** Thrown when standard output cannot be written, as on a full disk. The command then ends with a one-line error. */
export class OutputError extends Error {}

/** A server that listens on `port` until it is closed. */
export interface RunningServer {
  readonly port: number;
  close(): void;
}

/**
 * Wraps `io` so that `out` and `err` escape control characters other than newlines and tabs: titles, names and values come from other
 * people's links and files, and must not control the terminal.
 */
export function sanitizedIo(io: Io): Io {
  return {
    ...io,
    out: (text) => io.out(escapeControlChars(text)),
    err: (text) => io.err(escapeControlChars(text)),
  };
}
