import { expect, test } from 'vitest';
import { finding, ofAll, ofMajority, WEIGHT_US } from './finding.ts';
import type { Found } from './finding.ts';

const stop = { weightUs: WEIGHT_US.stop };
const down = (id: string, since: number) =>
  finding(['cause.down', id], [id], { ...stop, since, end: 'restart' });
const paused = (id: string, since: number) =>
  finding(['cause.paused', id], [id], { ...stop, since, end: 'resume' });
const cut = (id: string, since: number) =>
  finding(['cause.zone-cut-off', 'az-2', id], [id], { ...stop, since, end: 'heal', fault: 'f' });

const lost = (...members: Found[]) =>
  ofMajority(
    members,
    (each) => each,
    (some) => 2 * some.length > members.length,
  );

test('one failure among three takes no majority', () => {
  expect(lost(null, null, down('c', 1))).toBeNull();
});

test('two failures are named oldest first, with the repair of the newer one', () => {
  expect(lost(null, cut('b', 1), down('c', 2))).toMatchObject({
    says: ['cause.several', [cut('b', 1).says, down('c', 2).says]],
    who: ['c', 'b'],
    end: 'restart',
    since: 2,
  });
});

test('processes that are down are one root, and so is one fault', () => {
  expect(lost(null, down('b', 1), down('c', 2))?.says).toEqual(['cause.down', 'b, c']);
  expect(lost(null, null, down('c', 1), down('d', 2), paused('e', 3))?.says).toEqual([
    'cause.several',
    [down('c, d', 2).says, paused('e', 3).says],
  ]);
  expect(lost(null, null, cut('c', 1), cut('d', 1), down('e', 2))?.says).toEqual([
    'cause.several',
    [cut('c', 1).says, down('e', 2).says],
  ]);
});

test('a failure that takes the majority by itself stands alone', () => {
  expect(lost(null, cut('a', 2), cut('a', 2), cut('a', 2), down('e', 1))?.says).toEqual(cut('a', 2).says);
});

test('what only delays a member is not joined with a failure', () => {
  const slow = finding(['cause.disk-slow', 'b', 50_000], ['b'], { fault: 'f', end: 'heal-delay' });
  expect(lost(null, slow, down('c', 1))).toBe(slow);
});

test('where any one member would do, all failures are named', () => {
  expect(ofAll([paused('a', 2), down('b', 1)])?.says).toEqual([
    'cause.several',
    [down('b', 1).says, paused('a', 2).says],
  ]);
});
