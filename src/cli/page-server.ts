import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { listenOnLocalhost } from './serve.ts';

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

/** Serves the built page in `folder` on localhost. */
export function startPageServer(folder: string, port: number): ReturnType<typeof listenOnLocalhost> {
  const files = filesIn(folder);
  return listenOnLocalhost(port, ({ url = '/' }, response) => {
    const [asked = '/'] = url.split('?');
    // Serve the page for a link whose `#` was escaped too: the page repairs it.
    const name = asked === '/' || asked.startsWith('/%23') ? '/index.html' : asked;
    const body = files.get(name);
    response.writeHead(body === undefined ? 404 : 200, {
      'content-type': TYPES[path.extname(name)] ?? 'text/plain; charset=utf-8',
      'cache-control': 'no-cache',
    });
    response.end(body);
  });
}

/** Reads all of the page's files at the start, so that no request's path is ever looked up on the disk. */
function filesIn(folder: string): ReadonlyMap<string, Uint8Array> {
  const names = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter(
    (name) => path.extname(name) !== '',
  );
  return new Map(
    names.map((name) => [`/${name.replaceAll(path.sep, '/')}`, readFileSync(path.join(folder, name))]),
  );
}
