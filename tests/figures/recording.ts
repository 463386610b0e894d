import { readFileSync, writeFileSync } from 'node:fs';
import { env } from 'node:process';
import { expect } from 'vitest';
import type { RecordedResults } from '../../src/ui/subjects/recorded.ts';

const FILE = new URL('../../src/ui/subjects/recorded.json', import.meta.url);

export const RECORD_AGAIN =
  'record it again: TEST_ALL=1 UPDATE_GOLDEN=1 npx vitest run tests/figures --no-file-parallelism -t "its runs measure"';

export const readRecording = () => JSON.parse(readFileSync(FILE, 'utf8')) as RecordedResults;

export function expectRecorded<Part extends keyof RecordedResults>(
  part: Part,
  id: keyof RecordedResults[Part],
  measured: unknown,
): void {
  const before = readRecording();
  if (env['UPDATE_GOLDEN'] === '1')
    writeFileSync(FILE, `${JSON.stringify({ ...before, [part]: { ...before[part], [id]: measured } })}\n`);
  expect(readRecording()[part][id], RECORD_AGAIN).toEqual(measured);
}
