import { describe, expect, it } from 'vitest';
import type { Frame } from '../../model/frame.ts';
import type { StoreId } from '../../model/ids.ts';
import type { TimeAxisMark } from '../../model/series.ts';
import { outcomeWith } from '../../model/testing.ts';
import { testFrame } from '../base/testing.ts';
import { joinAnnouncements, announcementsBetween } from './announcements.ts';
import type { Announcement } from './announcements.ts';

const words = (
  before: Frame,
  after: Frame,
  marks: readonly TimeAxisMark[] = [],
  known: readonly TimeAxisMark[] = [],
) => announcementsBetween({ frame: before, marks: known }, { frame: after, marks }).map((one) => one.words);

const START = testFrame();
const LATER: Frame = { ...START, at: START.at + 1_000_000 };

function led(frame: Frame, leader: StoreId): Frame {
  return { ...frame, regions: frame.regions.map((row) => ({ ...row, leader })) };
}

describe('news', () => {
  it('is silent while nothing happens, and when time goes back', () => {
    expect(words(START, LATER)).toEqual([]);
    expect(words(LATER, led(START, 2))).toEqual([]);
  });

  it('tells who leads, and who does not any more', () => {
    const [first, ...rest] = LATER.regions;
    if (first === undefined) throw new Error('a Region');
    expect(words(START, { ...LATER, regions: [{ ...first, leader: 0 }, ...rest] })).toEqual([
      'Region 1 has no leader and is waiting for an election.',
    ]);
    expect(words(START, { ...LATER, regions: [{ ...first, leader: 3 }, ...rest] })).toEqual([
      'Store 3 is now the leader of Region 1.',
    ]);
  });

  it('counts what would be a long list', () => {
    const many = testFrame(3, ['b', 'd', 'f', 'h', 'k', 'n', 'p']);
    const all = words(led(many, 1), led({ ...many, at: many.at + 1 }, 2));
    expect(all).toHaveLength(4);
    expect(all.at(-1)).toBe('5 more leader changes.');
  });

  it('tells a violation once, at once', () => {
    const check = { id: 'c', title: 'Leaders are single', noticeable: true, evaluations: 1, violations: 0 };
    const held: Frame = { ...START, checks: [check] };
    const outcome = outcomeWith({ result: 'broken', safety: { judged: 1, violated: ['c'], noticed: [] } });
    const broken: Frame = { ...LATER, checks: [{ ...check, violations: 1 }], run: 'violated', outcome };
    const announcements = announcementsBetween({ frame: held, marks: [] }, { frame: broken, marks: [] });
    expect(announcements).toEqual([
      { weight: 'urgent', words: 'Violated: Leaders are single.' },
      { weight: 'major', words: 'The run has ended: Invariant violated.' },
    ]);
    expect(words(broken, { ...broken, at: broken.at + 1 })).toEqual([]);
  });

  it('tells what was done, also while time stands still, and what was refused at once', () => {
    const done: TimeAxisMark = { at: START.at, kind: 'command', says: 'kill store-1', command: 0 };
    expect(words(START, START, [done])).toEqual(['kill store-1.']);
    expect(words(START, START, [done], [done])).toEqual([]);
    const refused: TimeAxisMark = { ...done, kind: 'refused', says: 'store-1 is already down' };
    expect(announcementsBetween({ frame: START, marks: [] }, { frame: START, marks: [refused] })).toEqual([
      { weight: 'urgent', words: 'store-1 is already down.' },
    ]);
  });

  it('keeps what was done and the newest changes when too much has waited', () => {
    const minor = (letter: string): Announcement => ({ weight: 'minor', words: `${letter}.` });
    const changes = ['a', 'b', 'c', 'd'].map(minor);
    const action: Announcement = { weight: 'major', words: 'put.' };
    expect(joinAnnouncements(changes)).toBe('a. b. c. d.');
    expect(joinAnnouncements([...changes, action])).toBe('c. d. put. And 2 more.');
    expect(joinAnnouncements([action, ...changes])).toBe('put. c. d. And 2 more.');
  });
});
