import type { Io } from './io.ts';
import type { HeadlessEngine } from './dependencies.ts';

/** Creates the folder of `--sink-out` before the run begins. Returns an error message, or null. */
export async function prepareSinkFolder(folder: string | null, io: Io): Promise<string | null> {
  if (folder === null) return null;
  // An unset shell variable gives an empty name, which would write to the root of the file system.
  if (folder.trim() === '') return '--sink-out: expected the name of a folder, got nothing';
  const made = await io.makeFolder(folder);
  if ('problem' in made) return `--sink-out: ${folder}: ${made.problem}`;
  if (!made.isEmpty)
    io.err(`warning: ${folder} is not empty: files of the same name are overwritten, and the others stay\n`);
  return null;
}

/**
 * `--sink-out DIR`: saves what changefeeds wrote to queues, object stores and databases as files in that folder. Returns an error message,
 * or null.
 */
export async function writeSinkFiles(
  folder: string | null,
  engine: Pick<HeadlessEngine, 'written'>,
  io: Pick<Io, 'writeFile' | 'err'>,
): Promise<string | null> {
  if (folder === null) return null;
  const files = engine.written();
  // The engine's paths are already safe. Check again anyway, so that a mistake there cannot overwrite a file outside the folder.
  const outside = files.find(({ path }) => path.split(/[/\\]/).includes('..'));
  if (outside !== undefined) return `--sink-out: ${outside.path} lies outside ${folder}; nothing was written`;
  for (const { path, text } of files) {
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
