import { readFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { extname } from 'node:path';

// Any static host will do instead: copy node_modules/raftide/dist-package/page beside the article, as raftide/.
const article = new URL('./', import.meta.url);
const raftide = new URL('./', import.meta.resolve('raftide/page/index.html'));

const TYPES: Record<string, string> = {
  '.html': 'text/html',
  '.js': 'text/javascript',
  '.css': 'text/css',
  '.svg': 'image/svg+xml',
};

const server = createServer((request, response) => {
  const path = (request.url ?? '/').replace(/\?.*/, '').replace(/\/$/, '/index.html');
  const [folder, name] = path.startsWith('/raftide/')
    ? [raftide, path.slice('/raftide'.length)]
    : [article, path];
  const file = new URL(`.${name}`, folder);
  if (!file.href.startsWith(folder.href)) return void response.writeHead(404).end();
  readFile(file).then(
    (body) =>
      response
        .writeHead(200, { 'content-type': TYPES[extname(name)] ?? 'application/octet-stream' })
        .end(body),
    () => response.writeHead(404).end(),
  );
});

server.listen(Number(process.env['PORT'] ?? 8080), '127.0.0.1', () => {
  console.log(`The article is at http://127.0.0.1:${(server.address() as AddressInfo).port}/`);
});
