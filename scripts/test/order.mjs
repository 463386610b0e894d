import { readFileSync } from 'node:fs';
import { BaseSequencer } from 'vitest/node';
import { TEST_ALL } from '../../tests/matrix.ts';
import { FULL } from './tags.mjs';

/** The project with most files goes last: its many short ones keep every core busy until the end. */
const LAST_PROJECT = 'long';

/**
 * Orders the unit files. Without the times of an earlier run, Vitest starts the largest files first, but a small file can take
 * minutes with `TEST_ALL=1`. A project's files stay together, because a worker is replaced when the project changes.
 */
export class LongFilesFirst extends BaseSequencer {
  /** @override @param {import('vitest/node').TestSpecification[]} files */
  async sort(files) {
    const sorted = await super.sort(files);
    const growing = new Set(TEST_ALL ? sorted.filter(({ moduleId }) => growsWithAll(moduleId)) : []);
    /** @param {import('vitest/node').TestSpecification} file */
    const rankOf = (file) => {
      if (file.project.name !== LAST_PROJECT) return 0;
      return growing.has(file) ? 1 : 2;
    };
    return sorted.toSorted((a, b) => rankOf(a) - rankOf(b));
  }
}

/** Whether a test file does more with `TEST_ALL=1`. @param {string} file */
function growsWithAll(file) {
  const source = readFileSync(file, 'utf8');
  return source.includes(FULL) || source.includes('/matrix.ts');
}
