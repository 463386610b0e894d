import { describe, expect, test } from 'vitest';
import type { RaftMessageRow } from '../../model/journal.ts';
import { MessageExchanges } from './exchanges.ts';

describe('a column’s messages', () => {
  const LIFE_US = 100_000;
  const sent = (label: string, from: string, to: string, sentAt: number): RaftMessageRow => ({
    seq: sentAt,
    region: 1,
    from,
    to,
    label,
    sentAt,
    dueAt: sentAt + 800,
    doomed: false,
  });
  const append = [
    sent('append', 'a', 'b', 10_000),
    sent('append', 'a', 'c', 10_000),
    sent('append reply', 'b', 'a', 11_500),
  ];
  const labelsAt = (rows: readonly RaftMessageRow[], now: number) =>
    new MessageExchanges()
      .update(rows, now, LIFE_US)
      .flatMap(({ label, to, progress }) => (progress < 1 ? [`${label} ${to}`] : []));

  test('show the requests together, and then only the replies that were sent', () => {
    expect(labelsAt(append, 9_000)).toEqual([]);
    expect(labelsAt(append, 60_000)).toEqual(['append b', 'append c']);
    expect(labelsAt(append, 160_000)).toEqual(['append reply a']);
    expect(labelsAt(append, 260_000)).toEqual([]);
  });

  test('prefer an append to a heartbeat, and let a vote interrupt both', () => {
    const waiting = [...append, sent('append', 'a', 'b', 50_000), sent('heartbeat', 'a', 'b', 90_000)];
    expect(labelsAt(waiting, 250_000)).toEqual(['append b']);
    expect(labelsAt([...append, sent('vote', 'b', 'c', 30_000)], 60_000)).toEqual(['vote c']);
  });
});
