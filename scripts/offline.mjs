import { createHash } from 'node:crypto';
import { readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { root } from './sources.mjs';

/** Source maps, licences and the schema are not needed to run. SQLite is large, and is cached when it is first used. */
const LEFT_OUT = /\.(map|md)$|^schema\.json$|sqlite|sql-wasm/;

/**
 * A build plugin that lists the built files twice: in `sw.js`, the service worker that lets the page open without a network, and in
 * `files.json`, from which the page saves itself as one file. It reads the folder, because Vite drops some chunks of the bundle late.
 *
 * @returns {import('vite').Plugin}
 */
export function offline() {
  return {
    name: 'raftide-offline',
    // Not in the build of the headless runner.
    apply: (config, { command }) => command === 'build' && config.build?.ssr === undefined,
    writeBundle({ dir = 'dist' }) {
      const files = readdirSync(dir, { recursive: true, encoding: 'utf8' })
        .filter((name) => !LEFT_OUT.test(name) && statSync(path.join(dir, name)).isFile())
        .map((name) => name.replaceAll(path.sep, '/'))
        .sort();
      const hash = createHash('sha256');
      for (const name of files) hash.update(name).update(readFileSync(path.join(dir, name)));
      const source = readFileSync(path.join(root, 'src/app/offline/worker.js'), 'utf8')
        .replace('/* files */ []', JSON.stringify([...files, 'files.json']))
        .replace('/* version */ 0', JSON.stringify(hash.digest('hex').slice(0, 12)));
      writeFileSync(path.join(dir, 'sw.js'), source);
      writeFileSync(path.join(dir, 'files.json'), JSON.stringify(files));
    },
  };
}
