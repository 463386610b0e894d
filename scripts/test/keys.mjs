import { createHash, randomUUID } from 'node:crypto';
import { readFileSync, statSync } from 'node:fs';
import path from 'node:path';
import process from 'node:process';
import { run } from '../run.mjs';
import { listFiles, root } from '../sources.mjs';
import { inputFinder } from './inputs.mjs';

/** A key is a hash of all inputs of a test file or a static check. What has passed need not run again until its key changes. */

/**
 * These files decide how tests are run. Their imports are not followed, because they lead to scripts that use the file system,
 * and every test would then depend on every file.
 */
const HARNESS =
  /^(package(-lock)?\.json|tsconfig.*|(vitest|playwright)\.config\.ts|scripts\/(test\/.*|test\.mjs))$/;

/** @param {string | Buffer} content */
const digest = (content) => createHash('sha1').update(content).digest('hex');

/**
 * @param {ReadonlyMap<string, Buffer>} contents every file of the project, by its path
 * @param {NodeJS.ProcessEnv} env
 */
export function keysOf(contents, env) {
  const hashes = new Map([...contents].map(([file, content]) => [file, file + digest(content)]));
  const all = [...hashes.keys()];
  /** @param {readonly string[]} files */
  const hashOf = (files) => digest(files.map((file) => hashes.get(file)).join());
  const inputsOf = inputFinder((file) => contents.get(file)?.toString());
  const harness = [process.version, env.PROPERTY_SEED, hashOf(all.filter((file) => HARNESS.test(file)))];
  return {
    /** The key of a static check. */
    ofProject: hashOf(all),
    /** @param {string} test @param {string} [other] any further input, such as the hash of the built page */
    ofTest(test, other = '') {
      const { files, prefixes, variables } = inputsOf([test]);
      const readable = all.filter((file) => prefixes.some((prefix) => file.startsWith(prefix)));
      return digest(
        [harness, other, hashOf(files), hashOf(readable), variables.map((name) => env[name])].join(),
      );
    },
  };
}

/** The keys of the working tree. Outside a git repository its files are not known, so no key ever repeats. */
export async function readKeys() {
  const { code, output } = await run('git', ['ls-files', '-z', '-co', '--exclude-standard'], {
    output: 'quiet',
  });
  const files = output
    .split('\0')
    .filter((file) => code === 0 && statSync(path.join(root, file), { throwIfNoEntry: false })?.isFile());
  if (files.length === 0) return { ofProject: randomUUID(), ofTest: () => randomUUID() };
  return keysOf(new Map(files.toSorted().map((file) => [file, read(file)])), process.env);
}

/** A hash of the built page. Source maps are left out, so that a changed comment reruns no browser test. */
export function hashOfBuiltPage() {
  const files = listFiles('dist', /(?<!\.map)$/);
  return digest(files.map((file) => file + digest(read(file))).join());
}

/** @param {string} file */
function read(file) {
  return readFileSync(path.join(root, file));
}
