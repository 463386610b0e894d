import { relative, sep } from 'node:path';
import type { HeadlessEngine } from './dependencies.ts';
import type { Io } from './io.ts';

/** The file in which `--sink-out` lists what a run wrote, so that a later run can tell its own output from anybody else's. */
const MANIFEST_NAME = '.raftide-files';
const LIST_BYTES_MAX = 100_000_000;

/** Creates the folder of `--sink-out` before the run begins, and refuses one that has other files. Returns an error message, or null. */
export async function prepareSinkFolder(
  folder: string | null,
  io: Io,
  metrics: string | null,
): Promise<string | null> {
  if (folder === null) return null;
  // An unset shell variable gives an empty name, which would write to the root of the file system.
  if (folder.trim() === '') return '--sink-out: expected the name of a folder, got nothing';
  const problem = await io.makeFolder(folder);
  return problem === null
    ? whyNotReplaceable(folder, io, pathsIn(folder, metrics))
    : `--sink-out: ${folder}: ${problem}`;
}

/** Returns the path of a file relative to a folder, or nothing if it lies elsewhere. */
function pathsIn(folder: string, file: string | null): string[] {
  const paths = file === null ? [] : [relative(folder, file).replaceAll(sep, '/')];
  return paths.filter((path) => !path.startsWith('../'));
}

/** `beside` has the other files that this run writes into the folder. */
async function whyNotReplaceable(folder: string, io: Io, beside: readonly string[]): Promise<string | null> {
  const list = await io.readFile(`${folder}/${MANIFEST_NAME}`, LIST_BYTES_MAX);
  const ownPaths = new Set([MANIFEST_NAME, ...beside, ...('text' in list ? list.text.split('\n') : [])]);
  const foreignFile = await io.findFile(folder, (path) => !ownPaths.has(path));
  if ('problem' in foreignFile) return `--sink-out: ${folder}: ${foreignFile.problem}`;
  return foreignFile.path === null
    ? null
    : `--sink-out: ${folder} has ${foreignFile.path}, which no run wrote there; expected a new or empty folder, or an earlier run's`;
}

/**
 * `--sink-out DIR`: saves what changefeeds wrote to queues, object stores and databases as files in that folder, in place of all that an
 * earlier run saved. `metrics` is the file of `--metrics`, which may lie in the folder too. Returns an error message, or null.
 */
export async function writeSinkFiles(
  folder: string | null,
  engine: Pick<HeadlessEngine, 'written'>,
  io: Io,
  metrics: string | null = null,
): Promise<string | null> {
  if (folder === null) return null;
  const files = engine.written();
  // The engine's paths are already safe. Check again anyway, so that a mistake there cannot overwrite a file outside the folder.
  const escapingFile = files.find(({ path }) => path.split(/[/\\]/).includes('..'));
  if (escapingFile !== undefined)
    return `--sink-out: ${escapingFile.path} is outside ${folder}; nothing was written`;
  const metricsPaths = pathsIn(folder, metrics);
  // Look again, since a file may have been put there during a long run.
  const refusal = await whyNotReplaceable(folder, io, metricsPaths);
  if (refusal !== null) return refusal;
  const emptyingProblem = await io.emptyFolder(folder);
  if (emptyingProblem !== null) return `--sink-out: ${folder}: ${emptyingProblem}`;
  const manifestPaths = [...files.map(({ path }) => path), ...metricsPaths];
  // The list comes first, so that the files of an interrupted run are known too.
  for (const { path, text } of manifestPaths.length === 0
    ? []
    : [{ path: MANIFEST_NAME, text: manifestPaths.join('\n') }, ...files]) {
    const problem = await io.writeFile(`${folder}/${path}`, text);
    if (problem !== null) return `--sink-out: ${folder}/${path}: ${problem}`;
  }
  io.err(
    files.length === 0
      ? 'note: no changefeed of this run writes to a queue, to object storage or to a database: --sink-out had nothing to write\n'
      : `${files.length} ${files.length === 1 ? 'file' : 'files'} written to ${folder}\n`,
  );
  return null;
}
