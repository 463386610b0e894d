import { existsSync, readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import process from 'node:process';
import { fileURLToPath } from 'node:url';
import type { Result } from '../base/result.ts';
import { fail, ok } from '../base/result.ts';
import type { Args } from './args.ts';
import type { Io } from './io.ts';
import { listen } from './serve.ts';

const TYPES: Readonly<Record<string, string>> = {
  '.css': 'text/css',
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript',
  '.json': 'application/json',
  '.svg': 'image/svg+xml',
  '.wasm': 'application/wasm',
  '.webmanifest': 'application/manifest+json',
  '.woff2': 'font/woff2',
};

/** Serves the page that a package has beside its runner, until the process is ended. */
export async function servePage(args: Args, io: Io): Promise<Result<number>> {
  const word = args.value('--port') ?? process.env['PORT'] ?? '4173';
  if (!/^\d{1,5}$/.test(word) || Number(word) > 65_535)
    return fail(`serve: expected a port from 0 to 65535, got ${JSON.stringify(word)}`);
  const folder = path.join(path.dirname(fileURLToPath(import.meta.url)), 'page');
  if (!existsSync(folder))
    return fail('serve: only an installed package has the page; in a checkout use npm start');
  const files = filesIn(folder);
  const served = await listen(Number(word), ({ url = '/' }, response) => {
    const [asked = '/'] = url.split('?');
    // The page mends a link whose `#` somebody has escaped.
    const name = asked === '/' || asked.startsWith('/%23') ? '/index.html' : asked;
    const body = files.get(name);
    response.writeHead(body === undefined ? 404 : 200, {
      'content-type': TYPES[path.extname(name)] ?? 'text/plain; charset=utf-8',
      'cache-control': 'no-cache',
    });
    response.end(body);
  });
  if ('problem' in served)
    return fail(`serve: port ${word} ${served.problem}; for another one: raftide serve --port 8080`);
  await io.out(`Raftide is at http://localhost:${served.port}/\n`);
  return ok(0);
}

/** Read at the start, so no request ever names a file on the disk. */
function filesIn(folder: string): ReadonlyMap<string, Uint8Array> {
  const names = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter(
    (name) => path.extname(name) !== '',
  );
  return new Map(
    names.map((name) => [`/${name.replaceAll(path.sep, '/')}`, readFileSync(path.join(folder, name))]),
  );
}
