import { describe, expect, it } from 'vitest';
import { runToOpenFromUrl } from './address.ts';

describe('runToOpenFromUrl', () => {
  it('opens the default story when the address says nothing', async () => {
    for (const href of ['http://host/', 'http://host/#', 'http://host/#/']) {
      expect(await runToOpenFromUrl(href)).toMatchObject({
        ok: true,
        value: { scenario: { id: 'healthy-cluster' }, viewpoint: { at: 2_700_000, selection: null } },
      });
    }
  });

  it('opens a story at a moment with a selection', async () => {
    expect(await runToOpenFromUrl('http://host/path/#/first-light?t=12.5s&sel=region:3')).toMatchObject({
      ok: true,
      value: { scenario: { id: 'first-light' }, viewpoint: { at: 12_500_000, selection: 'region:3' } },
    });
  });

  it('says in one line what is wrong with a bad link', async () => {
    for (const href of [
      'http://host/#/no-such-story',
      'http://host/#/run/v1.abcdef',
      'http://host/#/first-light?t=soon',
    ]) {
      const read = await runToOpenFromUrl(href);
      expect(read.ok).toBe(false);
      if (!read.ok) expect(read.error.split('\n')).toHaveLength(1);
    }
  });
});
