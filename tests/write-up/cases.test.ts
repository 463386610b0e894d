// @module-tag long

import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import { cli } from '../../src/cli/testing.ts';
import { scenarioOfImportedCluster } from '../../src/dump/document/index.ts';
import {
  pdCtlRegionOutput,
  pdCtlStoreOutput,
  randomSyntheticCluster,
} from '../../src/dump/synthetic-cluster.ts';
import { clusterFromTexts } from '../../src/dump/testing.ts';
import { createEngine } from '../../src/engine/index.ts';
import { changedScenario } from '../../src/engine/outcome/testing.ts';
import { investigate } from '../../src/engine/postmortem/index.ts';
import { storyOf } from '../../src/engine/testing.ts';
import { toEnd } from '../../src/engine/tries/comparison.ts';
import { orThrow } from '../../src/model/arguments.ts';
import { asRegionId } from '../../src/model/ids.ts';
import type { TriesComparison } from '../../src/model/tries.ts';
import { formatRoundedMs } from '../../src/model/words/amounts.ts';
import { writeUpWordsEn } from '../../src/model/words/write-up.ts';
import type { ScenarioDoc } from '../../src/scenario/document/document.ts';
import { loadPauseBetween } from '../../src/scenario/document/load-pause.ts';
import { withTimers } from '../../src/scenario/document/with-timers.ts';
import { DARK_TRACK_COLORS } from '../../src/scenario/write-up/picture.ts';
import { smallOf, withLightLoad } from '../light.ts';
import { partsOf, reportOf, sectionOf, timelineOf } from './reading.ts';

/** What an incident report says about particular incidents. `recounted.test.ts` checks its numbers. */

const S = 1_000_000;
const SMALL = { ...smallOf(storyOf('a-store-dies')), commands: [] };
const QUIET = ['a-store-dies', '--set', 'commands=[]', '--set', 'workload.thinkUs=200ms'];

const smallWith = (seconds: number, ...script: string[]): ScenarioDoc =>
  changedScenario({ ...SMALL, untilUs: seconds * S }, script);

async function printed(...args: string[]): Promise<string> {
  const { out, err } = await cli(args, { real: true });
  expect(err).toBe('');
  return out;
}

describe('a partition that an operator mitigates', () => {
  const scenario = withLightLoad(storyOf('wrong-remedy'), 8);

  test('is told as it was played: the mechanism, the failed attempt, the fix, and what is left', () => {
    const report = reportOf(scenario);
    expect(report).toMatch(
      /^# Postmortem: changefeed cf-1 stalled \(network partition between capture B and store 3\)/,
    );
    expect(sectionOf(report, 'Summary')).toMatch(
      /Status: Mitigated.*T\+10 s ended the impact: evict leaders from store 3.*did not resolve it: kill capture B, then restart capture B \(T\+3\.0 s\)/s,
    );
    expect(sectionOf(report, 'Root cause')).toMatch(
      /Store 3 was the leader of Regions 3 and 6.*capture B.*blocked only Region \d.*minimum over all Regions.*Nothing failed over/,
    );
    expect(sectionOf(report, 'Detection')).toMatch(
      /runs TiKV-CDC.*above 10 min for 60 s in production, or above 60 s for 6.0 s.*tikv_cdc_owner_checkpoint_ts_lag/s,
    );
    expect(sectionOf(report, 'Timeline')).toContain('lease that capture B held before it went down expires');
    expect(sectionOf(report, 'Timeline')).not.toMatch(/#2|operators/);
    expect(sectionOf(report, 'Mitigation')).toMatch(/without it, service was still affected at T\+1\d/);
    expect(sectionOf(report, 'Mitigation')).toContain('add evict-leader-scheduler');
    expect(sectionOf(report, 'Follow-ups')).toMatch(
      /still active: network partition.*\n- Remove the evict-leader scheduler of store 3/,
    );
    expect(report).not.toMatch(/without intervention|Simulated alternatives/i);
  });

  test('names the fix even if the run ends too soon to confirm the recovery', () => {
    expect(sectionOf(reportOf(scenario, 14.8 * S), 'Summary')).toMatch(
      /Status: Monitoring.*ended the impact: evict leaders/s,
    );
  });

  test('is replayed exactly as the engine plays it', () => {
    const engine = orThrow(createEngine(scenario, { history: false }));
    engine.advance(6 * S);
    expect(orThrow(toEnd(investigate({ scenario, until: 6 * S }))).fingerprint).toBe(engine.fingerprint);
  });
});

test('an action that the recovery did not need gets no credit for it', () => {
  const report = reportOf(smallWith(10, '2s kill process=store-1', '2.2s addStore az=az-2'));
  expect(sectionOf(report, 'Summary')).toContain('not decisive');
  expect(report).not.toContain('ended the impact');
});

test('a skipped wait is one row, no picture crosses it, and PD’s verdict follows it', () => {
  const production = { ...withTimers(SMALL, 'real'), untilUs: 200 * S };
  const lost = changedScenario(production, ['20s killAz az=az-2'], ['config.pd.maxStoreDownUs=170s']);
  const skip = must(loadPauseBetween(lost, 60 * S, 190 * S), 'a skip');
  const scenario = { ...lost, commands: [...lost.commands, ...skip] };
  const report = reportOf(scenario);
  const rows = timelineOf(report).map(({ text }) => text);
  expect(rows.filter((text) => /^(Skipped|Operator)|PD declares/.test(text))).toEqual([
    expect.stringMatching(/^Skipped: .* 110 s/),
    expect.stringMatching(/^PD declares store 2 Down/),
  ]);
  expect(sectionOf(report, 'Follow-ups')).toMatch(
    /Restore AZ 2, where .*store 2.* still down.*full replication of Regions 1 and 2\./s,
  );
  expect(sectionOf(report, 'Summary')).toMatch(
    /All 2 Regions became under-replicated.*PD declared store 2 Down at T\+1[67]\d/,
  );
  const { pictures } = must(
    orThrow(toEnd(investigate({ scenario, until: 200 * S }))).postmortem,
    'an incident',
  );
  expect(pictures.map(({ from, to }) => [from < skip[0].at, to > skip[1].at])).toEqual([
    [true, false],
    [false, true],
  ]);
  expect(pictures[0]?.to).toBeLessThanOrEqual(skip[0].at);
});

test('two faults with a recovery between them are two incidents', () => {
  const report = reportOf(
    smallWith(19, '2s kill process=store-1', '6s restart process=store-1', '11s kill process=capture-a'),
  );
  expect(sectionOf(report, 'Summary')).toMatch(
    /^- Status: Recovered\. The run had 2 separate incidents, starting at T\+0 and T\+9\.0 s\. Service is back/,
  );
  expect(partsOf(sectionOf(report, 'Summary'))).toEqual([
    expect.stringMatching(
      /Store 1 crashed.*through Raft elections.*fixed the cause later: restart store 1.*fully replicated again at T\+4\.0 s/s,
    ),
    expect.stringMatching(/Capture A crashed.*through a capture failover/s),
  ]);
});

test('a mitigation keeps its credit if another fault follows soon after the recovery', () => {
  const script = [
    '2s fault id=f fault=cut-link from=client-1 to=store-1',
    '4s evictLeader store=1',
    '6.5s kill process=capture-a',
  ];
  expect(partsOf(sectionOf(reportOf(smallWith(8, ...script)), 'Summary'))).toEqual([
    expect.stringMatching(/ended the impact: evict leaders from store 1/),
    expect.stringMatching(/Capture A crashed.*Not resolved/s),
  ]);
});

test('an outage that has not ended says so, and that it affects all keys', () => {
  const report = reportOf(smallWith(6, '2s kill process=store-1', '2s kill process=store-2'));
  expect(report).toMatch(/^# .*\(stores 1 and 2 crashed\)/);
  expect(sectionOf(report, 'Summary')).toMatch(
    /Status: Ongoing.*Writes to all keys had been unavailable.*lost their quorum.*Restart enough stores.*Unsafe Recovery/s,
  );
  expect(sectionOf(report, 'Root cause')).toContain('a majority');
  expect(sectionOf(report, 'Impact')).toMatch(
    /still blocked on \d+ writes? at the end, and had completed \d+ instead of the normal/,
  );
  expect(report).not.toMatch(/or replace|None of \d/);
});

test('PD members without a quorum must be restarted, not replaced', () => {
  const cluster = { ...SMALL.cluster, pd: storyOf('a-store-dies').cluster.pd };
  const report = reportOf(
    changedScenario({ ...SMALL, cluster, untilUs: 10 * S }, ['2s kill process=pd-2', '2s kill process=pd-3']),
  );
  expect(sectionOf(report, 'Summary')).toMatch(/Root cause: .*quorum.*TSO.*Restore PD’s quorum.*pd-recover/s);
  expect(sectionOf(report, 'Detection')).toContain('etcd_server_is_leader');
  expect(report).not.toContain('or replace');
});

test('after PD has rebuilt a lost zone’s replicas elsewhere, the zone and the placement are left to do', () => {
  const stores = [...SMALL.cluster.stores, { az: 'az-1' }];
  const scenario = changedScenario(
    { ...SMALL, cluster: { ...SMALL.cluster, stores, captures: [], changefeeds: [] }, untilUs: 16 * S },
    ['2s killAz az=az-2'],
    ['config.pd.maxStoreDownUs=6s', 'config.pd.schedulers=["joint-state-checker","rule-checker"]'],
  );
  const report = reportOf(scenario);
  expect(sectionOf(report, 'Summary')).toMatch(
    /Status: Recovered.*Root cause: AZ 2 lost power and took down store 2.*PD rebuilt the lost replicas/s,
  );
  expect(sectionOf(report, 'Follow-ups')).toMatch(/^- Restore AZ 2.*\n- Spread the replicas of Regions? \d/);
  const html = reportOf(scenario, scenario.untilUs, 'html');
  expect(html).toMatch(/<text[^>]*>PD declares store 2 Down/);
  expect(html).not.toMatch(/<text[^>]*>[^<]*clock/);
});

test('a stalled worker: Regions without writes are spared, and the late repair is told', () => {
  const cluster = { ...SMALL.cluster, splitKeys: ['m', '~1', '~2', '~3', '~4'] };
  const script = [
    '2s fault id=f fault=stall-lane process=store-1 lane=apply',
    '4s evictLeader store=1',
    '9s heal id=f',
  ];
  const report = reportOf(changedScenario({ ...SMALL, cluster, untilUs: 10 * S }, script));
  expect(sectionOf(report, 'Root cause')).toMatch(
    /leader of Region 1\. Store 1 was also the leader of Region 4, which received no writes/,
  );
  expect(sectionOf(report, 'Summary')).toMatch(
    /fixed the cause later: unblock the apply worker on store 1 \(T\+7\.0 s\).*now that no fault is active/s,
  );
  expect(sectionOf(report, 'Detection')).toContain('tikv_raftstore_apply_wait_time_duration_secs');
  expect(sectionOf(report, 'Timeline')).toContain('The last blocked write finishes');
});

test('a partition of one client names that client if there are others', () => {
  const cluster = { ...SMALL.cluster, clients: 2 };
  const script = ['2s fault id=f fault=cut-link from=client-1 to=store-1'];
  expect(reportOf(changedScenario({ ...SMALL, cluster, untilUs: 6 * S }, script))).toContain(
    'Writes from client-1 to Region 1',
  );
});

test('the title names the fault that matters, and an alert is named with its time', () => {
  const views = changedScenario(
    { ...withLightLoad(storyOf('ckpt-whole-way'), 8), commands: [], untilUs: 10 * S },
    [
      '3s kill process=mv-compute-1',
      '3s kill process=mv-compute-2',
      '4s pause process=mv-meta',
      '5s restart process=mv-compute-1',
      '5s restart process=mv-compute-2',
    ],
  );
  const report = reportOf(views);
  expect(report).toMatch(/^# Postmortem: .*materialized views.* stalled \(mv-meta hung/);
  expect(sectionOf(report, 'Summary')).toMatch(
    /after the last advance at T−.*Root cause: Node 1 of “mv” and node 2 of “mv” were down.* Then mv-meta hung/s,
  );
  expect(report).not.toMatch(/No automatic failover|mv: /);
  expect(sectionOf(reportOf(storyOf('alerts-fire')), 'Detection')).toMatch(
    /\| T\+22\.5 s \| `tikv_cdc_min_resolved_ts_no_change_for_1m`/,
  );
});

test('a violated invariant leads the report', async () => {
  const { out, code } = await cli(
    ['run', 'h1-transfer-without-flush', '--off', 'R-FLUSH-LEADER', '--write-up', 'markdown'],
    { real: true },
  );
  expect(code).toBe(1);
  expect(out).toMatch(/^# Postmortem: invariant violated \(safety rule R-FLUSH-LEADER was disabled\)/);
  expect(sectionOf(out, 'Impact')).toContain('Check linearizability failed');
  expect(out).not.toContain('invariants passed');
});

test('a pasted cluster is described with its real IDs', () => {
  const sketch = randomSyntheticCluster(6, 1);
  const imported = clusterFromTexts(pdCtlStoreOutput(sketch), pdCtlRegionOutput(sketch));
  const pasted = must(scenarioOfImportedCluster(imported).scenario, 'a document');
  const store = must(sketch.regions[0]?.leader, 'a leader');
  const led = sketch.regions.filter(({ leader }) => leader === store).map(({ id }) => asRegionId(id));
  const report = reportOf(
    changedScenario({ ...pasted, untilUs: 40 * S }, [`3s kill process=store-${store}`]),
  );
  expect(sectionOf(report, 'Root cause')).toContain(
    `Store ${store} was the leader of ${writeUpWordsEn.regions(led)}.`,
  );
});

test('damage from before the incident is marked as such', () => {
  const stores = SMALL.cluster.stores.map((store, i) => ({ ...store, ...(i === 2 && { down: true }) }));
  const script = ['0s kill process=store-3', '5s kill process=capture-a'];
  const report = reportOf(
    changedScenario({ ...SMALL, cluster: { ...SMALL.cluster, stores }, untilUs: 7 * S }, script),
  );
  expect(sectionOf(report, 'Follow-ups')).toMatch(
    /store 3, which was already down before the incident.*capture A, which is still down.*Regions 1 and 2, under-replicated since before/s,
  );
});

test('a run without writes does not vouch for them', () => {
  const report = reportOf({ ...smallWith(6, '1s kill process=capture-a'), workload: [] });
  expect(sectionOf(report, 'Impact')).toContain('No client wrote');
  expect(report).not.toMatch(/writes failed|latency were normal/);
});

test('a run without an incident gets one line, and bad flags get one too', async () => {
  const healthy = ['run', ...QUIET, '--until', '4s', '--do', 'at=2s splitRegion region=2', '--write-up'];
  expect(await printed(...healthy, 'html')).toBe(`${writeUpWordsEn.noIncident}\n`);
  expect((await cli([...healthy, 'pdf'])).err).toMatch(/expected html or markdown, got "pdf"\n$/);
  expect((await cli([...healthy, 'html', '--json'])).err).toMatch(/--write-up or --json, not both\n$/);
});

describe('the mitigations that were only simulated', () => {
  test('have their own section, count from the fault, and include the failed ones by name', async () => {
    const args = ['tries', 'wrong-remedy', '--set', 'workload.thinkUs=400ms', '--at', '4.5s'];
    const { tries, search, incidentAtMs, verdict } = JSON.parse(
      await printed(...args, '--json'),
    ) as TriesComparison;
    const { recoveredAfterMs, sinceIncident } = must(tries[0], 'a winner');
    expect([incidentAtMs, sinceIncident.recoveredAfterMs]).toEqual([
      2_000,
      2_500 + (recoveredAfterMs ?? NaN),
    ]);
    expect(search?.inVainTries).toHaveLength(search?.inVain ?? NaN);
    const time = formatRoundedMs(sinceIncident.recoveredAfterMs ?? NaN);
    expect(verdict).toContain(`recovers after ${time}`);
    const report = await printed(...args, '--write-up', 'markdown');
    expect(sectionOf(report, 'Summary')).toContain('T+10 s ended the impact');
    const section = sectionOf(report, 'Simulated alternatives');
    expect(section).toContain(`| Evict leaders from store 3 | ${time} |`);
    expect(section).toMatch(/one mitigation at T\+2\.5 s.*Did not help: .*Pause changefeed cf-1/s);
    expect(section).toContain(`recovers at T+${time}`);
    expect(section).toContain('(TiKV-CDC has no such command) |');
    expect(section).toMatch(/No better than one of its steps alone: Evict leaders from store 3, then pause/);
    expect(section).not.toMatch(/Did not help: .*Evict leaders from store 3/);
    expect(report).not.toContain('at=');
  });

  // The mitigations start during the outage, after the recovery, and before the fault.
  test.each(['2.5s', '7s', '1s'])('share the report’s numbers if they start at %s', async (at) => {
    const args = [
      'tries',
      ...QUIET,
      '--do',
      'at=2s kill process=store-1',
      '--do',
      'at=6s restart process=store-1',
    ];
    const report = await printed(
      ...args,
      '--at',
      at,
      '--try',
      'resignPd',
      '--until',
      '12s',
      '--write-up',
      'markdown',
    );
    const [, recovered, lag, outage, , whole] = must(
      /^\| Do nothing .*$/m.exec(sectionOf(report, 'Simulated alternatives')),
      'a row',
    )[0].split(' | ');
    const summary = sectionOf(report, 'Summary');
    for (const part of [
      `Resolved at T+${recovered}`,
      `lag reached ${lag}`,
      `unavailable for up to ${outage}`,
    ])
      expect(summary).toContain(part);
    expect([whole, timelineOf(report)[0]?.at]).toEqual(['4.1 s', 2 * S]);
  });
});

test('a view’s normal wait for the next barrier is not a stall', () => {
  const report = reportOf(withLightLoad(storyOf('ckpt-upload-fails'), 20), 12 * S);
  expect(sectionOf(report, 'Summary')).toContain('Status: Resolved');
  expect(report).toContain('made no progress for 2.0 s');
  expect(report).not.toMatch(/stalled \d+ times|had not ended/);
});

test('a title names each partition once, and stays short', () => {
  const cuts = ['store-2', 'store-3', 'client-1'].map(
    (to) => `2s fault id=${to} fault=cut-link from=store-1 to=${to}`,
  );
  const [title = ''] = reportOf(smallWith(6, ...cuts)).split('\n');
  expect(title).toMatch(/^# Postmortem: writes unavailable.* \(network partition between/);
  expect(title).not.toContain('there was');
  expect(title.length).toBeLessThan(180);
});

test('other people’s text stays text in both formats, and a password stays out', () => {
  const name = '<img src=x> | [a](b) ``` https://x.test mysql://root:hunter2@db:3306/';
  const azs = SMALL.cluster.azs.map((zone) => ({ ...zone, name }));
  const scenario = { ...smallWith(4, '2s killAz az=az-2'), title: name, cluster: { ...SMALL.cluster, azs } };
  const [html, markdown] = [reportOf(scenario, 4 * S, 'html'), reportOf(scenario)];
  expect(html).toContain('&lt;img src=x>');
  expect(html).toContain('<svg');
  expect(html).not.toMatch(/<img|<script|hunter2/);
  expect(markdown).toContain('\\<img src=x\\> \\| \\[a\\](b) \\`\\`\\` https\\://x.test');
  expect(markdown).not.toMatch(/[^\\]<img|hunter2/);
});

test('the dark picture has the colors of the page’s dark theme', () => {
  const css = readFileSync(new URL('../../src/ui/theme/tokens.css', import.meta.url), 'utf8');
  const dark = must(/^\[data-theme='dark'\] \{.*?^\}/ms.exec(css), 'the dark theme')[0];
  for (const [name, color] of Object.entries(DARK_TRACK_COLORS))
    expect(dark).toContain(`--${name.replace(/(?=[A-Z\d])/, '-').toLowerCase()}: ${color};`);
});
