import { expect, test } from 'vitest';
import { must } from '../base/assert.ts';
import { libraryDoc } from '../scenario/library/index.ts';
import { decodeLink, encodeLink } from '../scenario/link/codec.ts';
import { linkWithPayload } from '../scenario/testing.ts';
import { cli } from './testing.ts';

const SINK = 'mysql://root:hunter2@mysql-1:3306/';
const CREATE = `createChangefeed changefeed=s sink=${SINK}`;
const SAVED = {
  v: 1,
  id: 'saved',
  untilUs: '1s',
  cluster: {
    captures: [{ az: 'az-1' }],
    changefeeds: [{ id: 'a', sink: 's3://b/p?protocol=csv&secret_access_key=hunter2' }],
  },
  commands: [{ at: '900ms', do: 'createChangefeed', changefeed: 's', sink: SINK }],
  beats: [{ id: 'b', caption: '', on: { at: 0 }, tryNext: CREATE }],
};

test.each([
  ['--do', `at=1s ${CREATE}`],
  ['--do', `at=1s cdc cli changefeed create -c s --sink-uri='${SINK}'`],
  ['--do', 'at=1s updateChangefeed changefeed=cf-1 sink=s3://b?protocol=csv&session_token=hunter2'],
  ['--do', 'at=1s backup storage=s3://b/p?access_key=hunter2'],
  ['--do', 'at=1s tikv-br backup raw -s s3://me:hunter2@b/p'],
  ['--set', `cluster.changefeeds.0.sink=${SINK}`],
  ['--set', `commands=${JSON.stringify(SAVED.commands)}`],
  ['--set', `title=see ${SINK}`],
])('url refuses %s %s, and does not repeat the secret', async (flag, value) => {
  const { code, out, err } = await cli(['url', 'first-light', flag, value]);
  expect([code, out]).toEqual([2, '']);
  expect(err).toContain('because links can be shared');
  expect(err).not.toContain('hunter2');
});

test('a saved document or link opens with a warning, and without the secret', async () => {
  const files = { 'saved.json': JSON.stringify(SAVED) };
  for (const source of ['saved.json', await linkWithPayload(JSON.stringify({ fp: '', doc: SAVED }))]) {
    const shown = await cli(['show', source], { files });
    expect(shown.err).toContain(
      'dropped from cluster.changefeeds[0].sink, commands[0].sink, beats[0].tryNext',
    );
    expect(shown.out).toContain('"mysql://root@mysql-1:3306/"');
    expect(shown.out + shown.err).not.toContain('hunter2');
    expect((await cli(['run', source], { files, real: true })).code).toBe(0);
  }
});

test('a link that is made of any document and view has no secret left to drop', async () => {
  const story = must(libraryDoc('first-light'), 'a story');
  const commands = [{ at: 0, do: 'createChangefeed', changefeed: 's', sink: SINK } as const];
  const versus = `--do 'at=1s ${CREATE}'`;
  const link = await encodeLink({ ...story, commands }, { at: null, selection: null, versus });
  const read = await decodeLink(link.ok ? link.value : '');
  expect(read).toMatchObject({ value: { doc: { commands: [{ sink: 'mysql://root@mysql-1:3306/' }] } } });
  expect(read).not.toHaveProperty('value.droppedSecrets');
  expect(await decodeLink(`#/first-light?vs=${encodeURIComponent(versus)}`)).toMatchObject({
    value: { view: { versus: versus.replace(':hunter2', '') }, droppedSecrets: ['versus'] },
  });
});
