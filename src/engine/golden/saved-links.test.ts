import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { env } from 'node:process';
import { expect, test } from 'vitest';
import { decodeLink } from '../../scenario/link/codec.ts';
import { engineOf } from '../testing.ts';

/**
 * A link that was saved with 0.1.0, and its run's outcome then. A better model may move a message or a timestamp, which changes the
 * fingerprint. The outcome must stay, unless a change intends otherwise: then `UPDATE_GOLDEN=1 npx vitest run src/engine/golden` records it
 * again.
 */
interface Saved {
  readonly link: string;
  readonly outcome?: Outcome;
}

interface Outcome {
  /** The ids of the violated checks. */
  readonly violated: readonly string[];
  readonly operations: object;
  /** The store of each Region's leader; 0 for none. */
  readonly leaders: Readonly<Record<string, number>>;
  readonly downstream: object | null;
}

const FOLDER = new URL('../../scenario/testdata/links/', import.meta.url);
const read = (file: string) => JSON.parse(readFileSync(new URL(file, FOLDER), 'utf8')) as Saved;
const files = readdirSync(FOLDER).filter((file) => read(file).outcome !== undefined);

async function outcomeOf(link: string): Promise<Outcome> {
  const decoded = await decodeLink(link);
  if (!decoded.ok) throw new Error(decoded.error);
  const engine = engineOf(decoded.value.doc, false);
  engine.advance(engine.doc.untilUs);
  const { checks, operations, downstream } = engine.report();
  return {
    violated: checks.filter(({ violations }) => violations > 0).map(({ id }) => id),
    operations,
    leaders: Object.fromEntries(engine.frame().regions.map(({ id, leader }) => [id, leader])),
    downstream,
  };
}

test('ten links are kept with what they came to', () => {
  expect(files).toHaveLength(10);
});

test.each(files)('%s comes to the same operations, leaders and second cluster', async (file) => {
  const saved = read(file);
  const outcome = await outcomeOf(saved.link);
  if (env['UPDATE_GOLDEN'] === '1')
    writeFileSync(new URL(file, FOLDER), `${JSON.stringify({ ...saved, outcome }, null, 2)}\n`);
  expect(outcome).toEqual(read(file).outcome);
});
