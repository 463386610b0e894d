import { existsSync } from 'node:fs';
import path from 'node:path';
import process from 'node:process';
import { fileURLToPath } from 'node:url';
import type { Result } from '../base/result.ts';
import { fail, ok } from '../base/result.ts';
import type { Args } from './args.ts';
import type { Io } from './io.ts';
import { listenWithPage } from './page-server.ts';

/** Serves the page that a package has beside its runner, until the process is ended. */
export async function servePage(args: Args, io: Io): Promise<Result<number>> {
  const word = args.value('--port') ?? process.env['PORT'] ?? '4173';
  if (!/^\d{1,5}$/.test(word) || Number(word) > 65_535)
    return fail(`serve: expected a port from 0 to 65535, got ${JSON.stringify(word)}`);
  const folder = path.join(path.dirname(fileURLToPath(import.meta.url)), 'page');
  if (!existsSync(folder))
    return fail('serve: only an installed package has the page; in a checkout use npm start');
  const served = await listenWithPage(folder, Number(word));
  if ('problem' in served)
    return fail(`serve: port ${word} ${served.problem}; for another one: raftide serve --port 8080`);
  await io.out(`Raftide is at http://localhost:${served.port}/\n`);
  return ok(0);
}
