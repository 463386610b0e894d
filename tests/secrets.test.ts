import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { orThrow } from '../src/model/arguments.ts';
import { parseAction, parseActionObject, parseTimedCommand } from '../src/scenario/actions/parse-action.ts';
import { parseTry } from '../src/scenario/actions/parse-try.ts';
import { omitDefaults } from '../src/scenario/document/omit-defaults.ts';
import { parseScenario, parseWithIdUpgrade } from '../src/scenario/document/parse.ts';
import { applyVariantChanges, formatChanges, NO_VARIANT_CHANGES } from '../src/scenario/document/variant.ts';
import { sqlSinkStory as STORY } from '../src/scenario/library/sql-sink.ts';
import { decodeLink, encodeLink } from '../src/scenario/link/codec.ts';
import { planVary } from '../src/scenario/trade-off/plan.ts';
import { formatVary } from '../src/scenario/trade-off/request.ts';

/** Tests that no part of a password gets past the parsers, from whose results all runbooks, links, files and errors are made. */

/** Every piece of a password has one of these marks, so that a leaked head or tail is found too. */
const MARK = /Zq9|80417/;
const piece = fc.constantFrom('Zq9', '80417', 'a=Zq9', 'Zq9-b=Zq9');
const separator = fc.constantFrom(...' ?&#;@/:=%\'"\\,+', '%40', '://');
const password = fc
  .tuple(piece, fc.array(fc.tuple(separator, piece), { maxLength: 3 }))
  .map((parts) => parts.flat(2).join(''));
const uri = fc
  .tuple(
    password,
    fc.constantFrom(
      'mysql://root:PW@mysql-1:3306/',
      'mysql://root:PW@mysql-1:3306/?worker-count=4',
      'mysql://root@mysql-1:3306/?password=PW',
      'kafka://kafka-1:9092/t?protocol=canal-json&sasl-password=PW',
      'kafka://kafka-1:9092/t?sasl-password=PW&protocol=canal-json',
      's3://bucket/p?protocol=csv&secret-access-key=PW',
    ),
  )
  .map(([secret, form]) => form.replace('PW', () => secret));

async function linkOf(...args: Parameters<typeof encodeLink>) {
  const link = orThrow(await encodeLink(...args));
  return [decodeURIComponent(link.split('?')[1] ?? ''), await decodeLink(link)];
}

test('no spelling of a password reaches an action, a document, a link or an error', async () => {
  await fc.assert(
    fc.asyncProperty(uri, async (sink) => {
      const quoted = `createChangefeed changefeed=cf-2 sink=${JSON.stringify(sink)}`;
      const bare = `createChangefeed changefeed=cf-2 sink=${sink}`;
      const set = `cluster.changefeeds.0.sink=${sink}`;
      const cluster = {
        ...STORY.cluster,
        changefeeds: STORY.cluster.changefeeds.map((each) => ({ ...each, sink })),
      };
      const document = omitDefaults({ ...STORY, cluster });
      const changes = [{ do: [`at=1s ${quoted}`] }, { set: [set] }].map((each) => ({
        ...NO_VARIANT_CHANGES,
        ...each,
      }));
      const over = [`${set},blackhole://`];
      const view = { at: null, selection: null };
      const outputs = {
        actions: [quoted, bare].map((text) => [
          parseAction(text),
          parseTimedCommand(`at=1s ${text}`),
          parseTry(text, 0),
        ]),
        object: parseActionObject({ do: 'createChangefeed', changefeed: 'cf-2', sink }),
        commandLine: parseAction(`cdc cli changefeed create -c cf-2 --sink-uri='${sink}'`),
        variants: changes.map((each) => applyVariantChanges(STORY, each)),
        tradeOff: planVary(STORY, [], { over }),
        documents: [parseScenario(document), parseWithIdUpgrade(document)],
        link: await linkOf({ ...STORY, cluster }),
        versus: await Promise.all(
          changes.map((each) => linkOf(STORY, { ...view, versus: formatChanges(each) })),
        ),
        vary: await linkOf(STORY, { ...view, vary: formatVary({ over }) }),
      };
      for (const [name, output] of Object.entries(outputs))
        expect(
          MARK.exec(JSON.stringify(output))?.input.match(/.{0,120}(Zq9|80417).{0,60}/)?.[0],
          name,
        ).toBeUndefined();
    }),
    { numRuns: 80 },
  );
});

test('nor does a password that is set like a field', async () => {
  const set = ['cluster.changefeeds.0.sink.sasl-password=Zq9 Zq9'];
  const changes = { ...NO_VARIANT_CHANGES, set };
  const link = await linkOf(STORY, { at: null, selection: null, versus: formatChanges(changes) });
  expect(JSON.stringify([applyVariantChanges(STORY, changes), link])).not.toMatch(MARK);
});

test.each([
  "CREATE SOURCE s WITH (connector='kafka', properties.sasl.password='Zq9 '' Zq9', topic='t')",
  "create user u with password 'Zq9'",
  "CREATE SECRET s WITH (backend = 'meta') AS 'Zq9'",
  "CREATE SINK s FROM v WITH (s3.secret.key = 'Zq9')",
  "ALTER USER root IDENTIFIED WITH mysql_native_password BY 'Zq9'",
  `ALTER USER root IDENTIFIED BY "Zq9"`,
  "SET PASSWORD FOR root = PASSWORD('Zq9')",
])('nor does one in the SQL statement %s', async (text) => {
  const typed = `sql text=${JSON.stringify(text)}`;
  const changes = { ...NO_VARIANT_CHANGES, do: [`at=1s ${typed}`] };
  const scenario = { ...STORY, commands: [{ at: 1, do: 'sql', text } as const] };
  const outputs = [
    parseAction(typed),
    parseActionObject({ do: 'sql', text }),
    parseTry(typed, 0),
    applyVariantChanges(STORY, changes),
    parseScenario(omitDefaults(scenario)),
    await linkOf(scenario),
    await linkOf(STORY, { at: null, selection: null, versus: formatChanges(changes) }),
  ];
  expect(JSON.stringify(outputs)).not.toMatch(MARK);
  expect(parseAction(typed)).toEqual({ ok: false, error: expect.stringContaining('secrets are rejected') });
});

test.each([
  "CREATE MATERIALIZED VIEW tokens AS SELECT * FROM feed WHERE token = 'a'",
  "SET query_policy = 'latest'",
  "ALTER SYSTEM SET barrier_interval_ms TO '500'",
])('the SQL statement %s has no secret', (text) => {
  expect(parseActionObject({ do: 'sql', text })).toEqual({ ok: true, value: { do: 'sql', text } });
});
