import { expect, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import { cli } from '../../src/cli/testing.ts';
import { examplePdCtlOutput } from '../../src/dump/example.ts';
import * as raftide from '../../src/package/index.ts';
import type { Result } from '../../src/package/index.ts';

/** The functions of the package against the commands of the same names. */

const STORY = 'h1-transfer-without-flush';

function valueOf<T>(result: Result<T, unknown>): T {
  if (!result.ok) throw new Error(JSON.stringify(result.error));
  return result.value;
}

const errorOf = (result: Result<unknown>) => (result.ok ? 'accepted' : result.error);

/** What differs between machines and builds is left out. */
const portable = (json: string): unknown =>
  JSON.parse(json, (name, value: unknown) => (name === 'wallMs' || name === 'version' ? undefined : value));

async function expectAsPrinted(value: unknown, ...argv: string[]) {
  const { out } = await cli([...argv, '--json'], { real: true, files: { dump: examplePdCtlOutput() } });
  expect(portable(JSON.stringify(value))).toEqual(portable(out));
}

test('the lists are those of the commands', async () => {
  await expectAsPrinted(raftide.actionList(), 'actions');
  await expectAsPrinted(raftide.ruleList(), 'rules');
  await expectAsPrinted(raftide.checkList(), 'checks');
  await expectAsPrinted(raftide.faultList(), 'faults');
});

test('compare returns what the command prints', async () => {
  const set = 'workload.threads=2';
  const report = valueOf(
    raftide.compare('first-light', { until: '0.8s', seed: 3, a: '', b: { set: [set] } }),
  );
  expect(report.a.report.fingerprint).not.toBe(report.b.report.fingerprint);
  await expectAsPrinted(
    report,
    'compare',
    'first-light',
    '--until',
    '0.8s',
    '--seed',
    '3',
    '--a',
    '',
    '--b',
    `--set ${set}`,
  );
});

test('so does sweep', async () => {
  const report = valueOf(await raftide.sweep(STORY, { seeds: { from: 1, to: 2 }, off: ['R-FLUSH-LEADER'] }));
  expect(report.failures).not.toEqual([]);
  await expectAsPrinted(report, 'sweep', STORY, '--seeds', '1..2', '--off', 'R-FLUSH-LEADER');
});

test('so does inspect', async () => {
  const report = valueOf(raftide.inspect([{ name: 'dump', text: examplePdCtlOutput() }], { price: 0.5 }));
  await expectAsPrinted(report, 'inspect', 'dump', '--price', '0.5');
});

test('a bad argument gets one line', async () => {
  const compare = (scenario: unknown, options: unknown) =>
    errorOf(raftide.compare(scenario as never, options as never));
  expect(compare('first-lite', { a: '', b: '' })).toContain('did you mean first-light');
  expect(compare(null, { a: '', b: '' })).toContain('scenario: expected an object');
  expect(compare(STORY, { a: '' })).toBe('options.b: required, but missing');
  expect(compare(STORY, { a: { of: [] }, b: '' })).toContain('options.a.of: there is no such field');
  expect(compare(STORY, { a: '--off R-SROT', b: '' })).toMatch(/^a: .*R-SORT/);
  expect(compare(STORY, { until: '0.2s', a: { do: ['at=0.1s kill process=store-9'] }, b: '' })).toMatch(
    /^a: impossible at 0.100 s: kill/,
  );
  const sweep = async (options: unknown) => errorOf(await raftide.sweep(STORY, options as never));
  const seeds = { from: 0, to: 0 };
  expect(await sweep(undefined)).toContain('options: required');
  expect(await sweep({ seeds: { from: 2, to: 1 } })).toContain('options.seeds: expected');
  expect(await sweep({ seeds, shard: { index: 0, of: 0 } })).toContain('options.shard: expected');
  expect(await sweep({ seeds, until: 'soon' })).toContain('options.until: expected');
  expect(await sweep({ seeds, mix: true, nemesis: true })).toContain('not both');
  expect(await sweep({ seeds, checks: ['causalty'] })).toContain('did you mean causality');
  expect(errorOf(raftide.inspect(5 as never))).toContain('texts: expected a list');
  expect(errorOf(raftide.inspect('hello'))).not.toBe('accepted');
  expect(errorOf(raftide.inspect(examplePdCtlOutput(), { zoneLabel: 'moon' }))).toContain(
    'options.zoneLabel: expected',
  );
});

test('refusals and violations become the sentences of the report', () => {
  const story = must(raftide.libraryDoc(STORY), 'a story');
  const commands = [{ at: '1ms', do: 'kill', process: 'store-9' } as const, ...story.commands];
  const engine = valueOf(
    raftide.createEngine(
      { ...story, commands, untilUs: '1m', rules: { off: ['R-FLUSH-LEADER'] } },
      { history: false },
    ),
  );
  const refused = engine.act('kill process=store-9');
  const reason = refused.ok ? '' : raftide.explain(refused.error);
  expect(reason).toMatch(/no process.*store-9/);
  expect(engine.runUntil('violation', '1m').met).not.toBeNull();
  expect(engine.refusals.map(raftide.explain)).toEqual([
    `impossible at 0.001 s: kill process=store-9: ${reason}`,
  ]);
  const violation = must(engine.violations[0], 'a violation');
  expect(raftide.explain(violation)).toBe(
    engine.report().checks.find(({ id }) => id === violation.check)?.first?.words,
  );
  for (const bad of [null, 5, ['no.such-thing'], {}] as never[])
    expect(() => raftide.explain(bad)).toThrow('explain: expected');
});

test('a condition may be a text, and so may its limit', () => {
  const stopsAt = (condition: raftide.Condition) =>
    valueOf(
      raftide.createEngine(must(raftide.libraryDoc('first-light'), 'a story'), { history: false }),
    ).runUntil(condition, '3s').at;
  const at = stopsAt({ on: 'lag', of: 'write', aboveMs: 0.5 });
  expect(at).toBeLessThan(3_000_000);
  expect([stopsAt('lag write 500us'), stopsAt({ on: 'lag', of: 'write', aboveMs: '0.5ms' })]).toEqual([
    at,
    at,
  ]);
  expect(() => stopsAt('leder')).toThrow('condition: expected leader');
  expect(() => stopsAt({ on: 'lag', of: 'write', aboveMs: '5' })).toThrow('condition.aboveMs: expected');
});
