import { describe, expect, it } from 'vitest';
import { composeTs, TS_MAX, TS_ZERO, formatShortTs } from '../../model/ts.ts';
import {
  formatAge,
  bytes,
  bytesPerS,
  formatCount,
  formatDecimal,
  fingerprint,
  firstSentence,
  ms,
  formatClockOffset,
  sentenceCase,
  formatAxisTickMs,
} from './format.ts';

describe('format', () => {
  it.each([
    ['The lag reached 4.2 s. cf-1 follows. All held.', 'The lag reached 4.2 s.'],
    ['同步延迟达到 4.2 s。检查全部通过。', '同步延迟达到 4.2 s。'],
    ['It took 0.5 s.', 'It took 0.5 s.'],
  ])('finds the first sentence of “%s”', (text, first) => {
    expect(firstSentence(text)).toBe(first);
  });

  it('groups digits without asking the locale', () => {
    expect([formatDecimal(-1_234.56, 1), formatDecimal(0.5, 3), formatDecimal(22_784, 0)]).toEqual([
      '-1,234.6',
      '0.500',
      '22,784',
    ]);
    expect([formatCount(0), formatCount(999), formatCount(48_212), formatCount(1_234_567)]).toEqual([
      '0',
      '999',
      '48,212',
      '1,234,567',
    ]);
  });

  it('writes times in the unit that reads best', () => {
    expect([ms(0.85), ms(12.3), ms(2_410)]).toEqual(['850 µs', '12.3 ms', '2.41 s']);
    expect([formatAge(240), formatAge(2_440), formatAge(12_300), formatAge(600_000)]).toEqual([
      '240 ms',
      '2.4 s',
      '12 s',
      '10 min',
    ]);
    expect([formatAxisTickMs(0.1), formatAxisTickMs(100), formatAxisTickMs(10_000)]).toEqual([
      '100 µs',
      '100 ms',
      '10 s',
    ]);
  });

  it('writes timestamps, offsets, sizes and fingerprints', () => {
    expect([formatShortTs(TS_ZERO), formatShortTs(TS_MAX), formatShortTs(composeTs(12_480, 7))]).toEqual([
      '—',
      '∞',
      '12,480#7',
    ]);
    expect([formatClockOffset(38_000), formatClockOffset(-500), formatClockOffset(0)]).toEqual([
      '+38.0 ms',
      '−500 µs',
      '±0',
    ]);
    expect([bytes(999), bytesPerS(12_400), bytes(3_100_000)]).toEqual(['999 B', '12.4 kB/s', '3.1 MB']);
    expect(fingerprint('0123456789abcdef')).toBe('01234567 89abcdef');
    expect(sentenceCase('split here')).toBe('Split here');
  });
});
