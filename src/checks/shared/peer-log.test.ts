import { describe, expect, it } from 'vitest';
import { Rng } from '../../base/rng.ts';
import { PeerLog } from './peer-log.ts';

/** A model of a Raft log: the term of each entry, by index. */
type Log = ReadonlyMap<number, number>;
type Write = { readonly from: number; readonly terms: readonly number[]; readonly isSnapshot: boolean };

const lastOf = (log: Log) => Math.max(0, ...log.keys());

/** Returns the log after a write. An append that follows a snapshot not yet on disk says nothing about the entries before it. */
function written(log: Log, { from, terms, isSnapshot }: Write): Log {
  const kept = isSnapshot || from > lastOf(log) + 1 ? [] : [...log].filter(([index]) => index < from);
  return new Map([...kept, ...terms.map((term, i) => [from + i, term] as const)]);
}

describe('peer log', () => {
  it('falls back after a crash to what was on disk, and to what had got there unheard', () => {
    const log = new PeerLog();
    log.appended(6, [5, 5]);
    log.persisted(7, 5);
    log.appended(8, [5]);
    log.appended(9, [5]);
    const unheard = log.clone();
    log.recovered(7);
    expect([log.last, log.termAt(7)]).toEqual([7, 5]);
    unheard.recovered(8);
    expect([unheard.last, unheard.termAt(8)]).toEqual([8, 5]);
  });

  it('does not take a replaced entry for a persisted one', () => {
    const log = new PeerLog();
    log.appended(6, [5, 5]);
    log.appended(7, [6]);
    log.persisted(7, 5);
    log.recovered(7);
    expect(log.termAt(7)).toBe(5);
  });

  it('holds what a peer with a slow disk holds, through conflicts, snapshots and crashes', () => {
    const rng = Rng.fromSeed(6);
    const seen = { broughtBack: 0, behindSnapshot: 0 };
    for (let round = 0; round < 300; round++) {
      let log = new PeerLog();
      let disk: Log = new Map();
      let queue: Write[] = [];
      let term = 5;
      const memory = () => queue.filter((write) => !write.isSnapshot).reduce(written, disk);
      for (let step = 0; step < 40; step++) {
        const real = queue.reduce(written, disk);
        const committed = Math.min(...real.keys(), Math.max(5, lastOf(real)));
        const last = Math.max(committed, lastOf(real));
        const draw = rng.below(20);
        if (draw < 10) {
          const from = draw < 3 ? rng.between(committed + 1, last + 1) : last + 1;
          if (draw < 4) term++;
          const terms = Array.from({ length: rng.between(1, 3) }, () => term);
          queue.push({ from, terms, isSnapshot: false });
          log.appended(from, terms);
        } else if (draw < 12) {
          queue.push({ from: rng.between(committed + 1, last + 3), terms: [++term], isSnapshot: true });
        } else if (draw < 19) {
          const write = queue.shift();
          if (write === undefined) continue;
          disk = written(disk, write);
          const end = [lastOf(disk), write.terms[0] as number] as const;
          if (write.isSnapshot) log.snapshotApplied(...end);
          else log.persisted(...end);
          if (write.isSnapshot && queue[0]?.isSnapshot === false) seen.behindSnapshot++;
        } else {
          if ([...memory()].some(([index, held]) => (disk.get(index) ?? held) !== held)) seen.broughtBack++;
          queue = [];
          log.recovered(lastOf(disk));
        }
        // Changing the original log must not affect its clone.
        const original = log;
        log = original.clone();
        original.snapshotApplied(1_000, 1_000);
        const expected = memory();
        const terms = Array.from({ length: log.last }, (_, i) => [i + 1, log.termAt(i + 1)] as const);
        expect(terms.filter(([, held]) => held !== 0)).toEqual([...expected]);
      }
    }
    expect(Math.min(seen.broughtBack, seen.behindSnapshot)).toBeGreaterThan(50);
  });
});
