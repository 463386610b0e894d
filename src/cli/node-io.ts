import { createReadStream } from 'node:fs';
import {
  access,
  appendFile,
  constants,
  mkdir,
  readdir,
  readFile,
  rm,
  stat,
  writeFile,
} from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { text as readText } from 'node:stream/consumers';
import { performance } from 'node:perf_hooks';
import process from 'node:process';
import type { Writable } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';
import { decodeText } from '../base/text.ts';
import { cpuMs } from './cpu-time.ts';
import type { Io } from './io.ts';
import { OutputError } from './io.ts';
import { serveMetrics } from './serve.ts';

const READ_PROBLEMS: Readonly<Record<string, string>> = {
  ENOENT: 'there is no such file',
  EISDIR: 'is a folder, expected a file',
  EACCES: 'cannot be read (permission denied)',
};

const WRITE_PROBLEMS: Readonly<Record<string, string>> = {
  EISDIR: 'is a folder, expected a file',
  EEXIST: 'is a file, expected a folder',
  ENOTDIR: 'has a file in its path, expected a folder',
  EACCES: 'cannot be written (permission denied)',
  ENOSPC: 'no space is left on the device',
};

/** Returns the I/O for a command that owns this process, and may therefore handle its signals. */
export function processIo(): Io {
  return { ...nodeIo(), program: programWords(), onInterrupt };
}

function programWords(): readonly string[] {
  const { npm_command: command, npm_lifecycle_event: script } = process.env;
  const file = process.argv[1] ?? '';
  if (basename(file) === 'raftide') return command === 'exec' ? ['npx', 'raftide'] : ['raftide'];
  return script === 'raftide' ? ['npm', 'run', '-s', 'raftide', '--'] : ['node', file];
}

function onInterrupt(listener: (code: number) => void): () => void {
  const onInt = () => listener(130);
  const onTerm = () => listener(143);
  // Not `once`: the signal can come twice, because npm forwards a Ctrl-C that the terminal has also sent to this process.
  process.on('SIGINT', onInt).on('SIGTERM', onTerm);
  return () => void process.off('SIGINT', onInt).off('SIGTERM', onTerm);
}

/** Returns an `Io` backed by this process's streams, files and clock. */
export function nodeIo(stdout: Writable = process.stdout, stderr: Writable = process.stderr): Io {
  let isClosed = false;
  // Each write's callback already gets its error. Without a listener, Node would also end the process with code 1.
  for (const stream of [stdout, stderr]) stream.on('error', () => undefined);
  return {
    async out(text) {
      if (isClosed) return;
      const error = await new Promise((resolve) => void stdout.write(text, resolve));
      if (error === null || error === undefined) return;
      isClosed = true;
      // A reader that closes the pipe early is not a failure: the command still exits with its verdict.
      if (codeOf(error) !== 'EPIPE') throw new OutputError(`standard output: ${writeProblem(error)}`);
    },
    outIsClosed: () => isClosed,
    err: (text) => void stderr.write(text),
    redraw: (line) => void stderr.write(`\r\u001b[2K${line}`),
    errIsTerminal: 'isTTY' in stderr && stderr.isTTY === true,
    async readFile(path, maxBytes) {
      const file = await readBytes(path, maxBytes);
      return 'problem' in file ? file : { text: decodeText(file.bytes) };
    },
    readBytes,
    writeFile: (path, text) => inItsFolder(path, () => writeFile(path, text)),
    probeFile,
    makeFolder: (path) =>
      problemOf(async () => {
        await mkdir(path, { recursive: true });
        await access(path, constants.W_OK);
      }),
    findFile: (folder, test) =>
      findFile(folder, '', test).then(
        (path) => ({ path }),
        (error: unknown) => ({ problem: readProblem(error) }),
      ),
    emptyFolder: (path) =>
      problemOf(async () => {
        for (const name of await readdir(path)) await rm(join(path, name), { recursive: true });
      }),
    serve: serveMetrics,
    now: () => performance.now(),
    cpuMs,
    sleep: (ms) => sleep(ms),
  };
}

async function problemOf(write: () => Promise<void>): Promise<string | null> {
  try {
    await write();
    return null;
  } catch (error) {
    return writeProblem(error);
  }
}

function inItsFolder(path: string, write: () => Promise<void>): Promise<string | null> {
  return problemOf(async () => {
    await mkdir(dirname(path), { recursive: true });
    await write();
  });
}

async function probeFile(path: string, bytes: number): ReturnType<Io['probeFile']> {
  let end = '';
  const problem = await inItsFolder(path, async () => {
    await appendFile(path, '');
    const file = await stat(path);
    if (file.isFile())
      end = await readText(createReadStream(path, { start: Math.max(0, file.size - bytes) }));
  });
  return problem === null ? { end } : { problem };
}

async function findFile(
  folder: string,
  below: string,
  test: (path: string) => boolean,
): Promise<string | null> {
  for (const entry of await readdir(join(folder, below), { withFileTypes: true })) {
    const path = below + entry.name;
    const foundPath = entry.isDirectory() ? await findFile(folder, `${path}/`, test) : [path].find(test);
    if (typeof foundPath === 'string') return foundPath;
  }
  return null;
}

async function readStream(stream: AsyncIterable<Buffer>, maxBytes: number): ReturnType<Io['readBytes']> {
  const chunks: Buffer[] = [];
  let size = 0;
  for await (const chunk of stream) {
    size += chunk.length;
    if (size > maxBytes) return { problem: `too large; the limit is ${maxBytes} bytes`, isTooLarge: true };
    chunks.push(chunk);
  }
  return { bytes: Buffer.concat(chunks) };
}

async function readBytes(path: string, maxBytes: number): ReturnType<Io['readBytes']> {
  try {
    if (path === '-') return await readStream(process.stdin, maxBytes);
    const file = await stat(path);
    // A pipe, such as `<(pd-ctl region)`, has no size.
    if (!file.isFile()) return await readStream(createReadStream(path), maxBytes);
    if (file.size > maxBytes)
      return { problem: `${file.size} bytes; the limit is ${maxBytes}`, isTooLarge: true };
    return { bytes: await readFile(path) };
  } catch (error) {
    return { problem: readProblem(error) };
  }
}

function readProblem(error: unknown): string {
  return READ_PROBLEMS[codeOf(error)] ?? `cannot be read (${codeOf(error)})`;
}

function writeProblem(error: unknown): string {
  return WRITE_PROBLEMS[codeOf(error)] ?? `cannot be written (${codeOf(error)})`;
}

function codeOf(error: unknown): string {
  return error instanceof Error && 'code' in error ? String(error.code) : '';
}
