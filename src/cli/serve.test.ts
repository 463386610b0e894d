// @module-tag long

import { spawn, spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { env } from 'node:process';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { must } from '../base/assert.ts';
import { openMetrics } from '../engine/metrics/openmetrics.ts';
import { engineOf, storyOf } from '../engine/testing.ts';
import type { RunningServer } from './io.ts';
import { serveMetrics } from './serve.ts';

/** True if Prometheus is not installed. `.ci/run` installs it, and sets `NEEDS_PROGRAMS` so that no test is skipped. */
const absent = spawnSync('prometheus', ['--version']).error !== undefined;
const skipped = absent && env['NEEDS_PROGRAMS'] === undefined;

async function served(text: () => string): Promise<RunningServer> {
  const answer = await serveMetrics(0, text);
  if ('problem' in answer) throw new Error(answer.problem);
  return answer;
}

test('answers at /metrics, and says when a port is taken', async () => {
  const { port, close } = await served(() => '# EOF\n');
  expect(await (await fetch(`http://127.0.0.1:${port}/metrics`)).text()).toBe('# EOF\n');
  expect((await fetch(`http://127.0.0.1:${port}/`)).status).toBe(404);
  expect(await serveMetrics(port, () => '')).toEqual({ problem: 'is already in use' });
  close();
});

test.skipIf(skipped)(
  'Prometheus reads it (skipped without Debian’s prometheus)',
  async () => {
    const engine = engineOf(storyOf('storage-sink'), false);
    engine.advance(4_000_000);
    const { port, close } = await served(() => openMetrics([engine.scrape()], false));
    const folder = mkdtempSync(join(tmpdir(), 'raftide-prometheus-'));
    const targets = [{ targets: [`127.0.0.1:${port}`] }];
    const job = { job_name: 'raftide', honor_labels: true, scrape_interval: '1s', static_configs: targets };
    // Any JSON is valid YAML.
    writeFileSync(join(folder, 'prometheus.yml'), JSON.stringify({ scrape_configs: [job] }));
    const prometheus = spawn(
      'prometheus',
      ['--config.file=prometheus.yml', '--storage.tsdb.path=data', '--web.listen-address=127.0.0.1:0'],
      { cwd: folder, stdio: ['ignore', 'ignore', 'pipe'] },
    );
    const ended = new Promise((resolve) => prometheus.once('exit', resolve));
    const address = new Promise<string>((resolve) => {
      let log = '';
      prometheus.stderr.on('data', (text) => {
        log += String(text);
        const found = /Listening on" address=(\S+)/.exec(log);
        if (found !== null) resolve(must(found[1], 'address'));
      });
    });
    try {
      const query = `http://${await address}/api/v1/query?query=ticdc_owner_status`;
      let answer = '';
      for (let i = 0; i < 200 && !answer.includes('"changefeed":"cf-1"'); i++) {
        await sleep(100);
        answer = await (await fetch(query)).text();
      }
      expect(answer).toContain('"changefeed":"cf-1","instance":"capture-a"');
    } finally {
      prometheus.kill();
      await ended;
      close();
      rmSync(folder, { recursive: true });
    }
  },
  60_000,
);
