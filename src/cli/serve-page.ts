import { existsSync } from 'node:fs';
import path from 'node:path';
import process from 'node:process';
import type { Result } from '../base/result.ts';
import { fail, ok } from '../base/result.ts';
import type { Args } from './args.ts';
import type { CliCommand } from './command.ts';
import { NO_ARGUMENTS } from './command.ts';
import type { Io } from './io.ts';
import { startPageServer } from './page-server.ts';

const DEFAULT_PORT = '4173';

export const SERVE_COMMAND: CliCommand = {
  name: 'serve',
  summary: 'Serve the page of an installed package, on this machine only.',
  ...NO_ARGUMENTS,
  flags: {
    '--port': {
      value: 'PORT',
      about: `Listen on this port (default: $PORT, or else ${DEFAULT_PORT}); 0 picks a free one.`,
    },
  },
  example: 'serve --port 8080',
  run: servePage,
};

/** Serves the page that is bundled with an installed package, until the process ends. */
async function servePage(args: Args, io: Io): Promise<Result<number>> {
  const portText = args.value('--port') ?? process.env['PORT'] ?? DEFAULT_PORT;
  if (!/^\d{1,5}$/.test(portText) || Number(portText) > 65_535)
    return fail(`serve: expected a port from 0 to 65535, got ${JSON.stringify(portText)}`);
  const folder = path.join(import.meta.dirname, 'page');
  if (!existsSync(folder))
    return fail('serve: only an installed package has the page; in a checkout use npm start');
  const serveResult = await startPageServer(folder, Number(portText));
  if ('problem' in serveResult)
    return fail(`serve: port ${portText} ${serveResult.problem}; for another one: raftide serve --port 8080`);
  await io.out(`Raftide is at http://localhost:${serveResult.port}/\n`);
  return ok(0);
}
