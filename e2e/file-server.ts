import { once } from 'node:events';
import { readFile } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import path from 'node:path';

export interface Host {
  readonly address: string;
  readonly stop: () => void;
}

const TYPES: Readonly<Record<string, string>> = {
  '.css': 'text/css',
  '.html': 'text/html',
  '.js': 'text/javascript',
  '.svg': 'image/svg+xml',
};

/** Serves the files of a folder below a path, and knows nothing of Raftide. */
export async function fileServer(folder: string): Promise<Host> {
  const below = '/tools/raftide/';
  const server = createServer((request, response) => {
    const { pathname } = new URL(request.url ?? '/', 'http://localhost');
    const name = pathname.replace(/\/$/, '/index.html').slice(below.length);
    readFile(path.join(folder, name), (error, body) => {
      if (error !== null || !pathname.startsWith(below)) response.writeHead(404).end();
      else response.writeHead(200, { 'content-type': TYPES[path.extname(name)] ?? 'text/plain' }).end(body);
    });
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  return {
    address: `http://127.0.0.1:${(server.address() as AddressInfo).port}${below}`,
    stop: () => server.close().closeAllConnections(),
  };
}
