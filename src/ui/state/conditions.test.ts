import { expect, it } from 'vitest';
import { parseCondition } from './conditions.ts';

it('reads conditions from text', () => {
  for (const [text, value] of [
    ['leader', { on: 'leader', region: null }],
    ['leader region=3', { on: 'leader', region: 3 }],
    ['violation', { on: 'violation' }],
    ['caption', { on: 'caption' }],
    ['lag checkpoint 500ms', { on: 'lag', of: 'checkpoint', aboveMs: 500 }],
    ['log split Region 2', { on: 'log', words: 'split Region 2' }],
  ] as const)
    expect(parseCondition(text)).toEqual({ ok: true, value });
  expect(parseCondition('lag write 2s')).toEqual({
    ok: true,
    value: { on: 'lag', of: 'write', aboveMs: 2_000 },
  });
  for (const text of ['', 'leader of 3', 'violation now', 'lag', 'lag sink 5ms', 'lag write soon', 'log'])
    expect(parseCondition(text)).toMatchObject({ ok: false, error: expect.stringContaining('condition') });
});
