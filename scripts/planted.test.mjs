import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { BUGS, plant } from './planted/bugs.mjs';
import { root } from './sources.mjs';

test.each(BUGS)('bug $id can still be planted, once', (bug) => {
  const source = readFileSync(path.join(root, bug.file), 'utf8');
  expect(plant(bug, source)).not.toBe(source);
  expect(() => plant(bug, '')).toThrow('found it 0 times');
  expect(() => plant(bug, source + source)).toThrow('found it 2 times');
});
