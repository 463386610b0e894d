// @module-tag long

import { spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:net';
import process from 'node:process';
import { expect, test } from 'vitest';
import { root } from './sources.mjs';

/** @param {string} script @param {string} first code that runs before it @param {number} port */
function run(script, first, port) {
  const args = ['--import', `data:text/javascript,${first}`, `scripts/${script}.mjs`];
  const { status, stderr } = spawnSync(process.execPath, args, {
    cwd: root,
    env: { ...process.env, PORT: String(port) },
    encoding: 'utf8',
    timeout: 50_000,
  });
  return { status, lines: stderr.trimEnd().split('\n') };
}

async function takePort() {
  const server = createServer().listen(0, 'localhost');
  await once(server, 'listening');
  return { server, port: /** @type {import('node:net').AddressInfo} */ (server.address()).port };
}

async function freePort() {
  const { server, port } = await takePort();
  await once(server.close(), 'close');
  return port;
}

// The rights of a folder do not stop root, as whom tests may run.
const READ_ONLY = `import fs from 'node:fs'; import m from 'node:module'; fs.accessSync = () => { throw new Error('EACCES'); }; m.syncBuiltinESMExports();`;

test('a port that is taken is said before anything else is tried', async () => {
  const { server, port } = await takePort();
  const ended = run('start', READ_ONLY, port);
  server.close();
  expect(ended).toEqual({ status: 1, lines: [expect.stringContaining(`cannot serve on port ${port}`)] });
});

test('a folder that may not be written gets one line', async () => {
  expect(run('start', READ_ONLY, await freePort())).toEqual({
    status: 1,
    lines: [expect.stringContaining('may not be written')],
  });
});

test.each(['start', 'raftide', 'bin'])('an old Node gets one line from %s', async (script) => {
  expect(
    run(script, `Object.defineProperty(process, 'version', { value: 'v25.9.0' });`, await freePort()),
  ).toEqual({
    status: 1,
    lines: ['Raftide needs Node 26 or newer; this is v25.9.0'],
  });
});
