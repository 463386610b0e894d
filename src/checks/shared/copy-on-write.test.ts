import { expect, test } from 'vitest';
import { CopyOnWriteTriples } from './copy-on-write.ts';

test('triples hold an id of more than 32 bits, and a clone does not see it', () => {
  const triples = new CopyOnWriteTriples();
  triples.set(0, 1, -2, 3);
  const clone = triples.clone();
  triples.set(1, 4, 5_000_000_000, 6);
  expect([triples.get(0, 1), triples.get(1, 1), clone.get(1, 1)]).toEqual([-2, 5_000_000_000, 0]);
});
