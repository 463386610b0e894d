import { FULL } from './test-budget.mjs';

/** Vitest's pattern for the tests that are not marked `@full`. */
export const NOT_FULL = `^(?![^]*${FULL})`;

/**
 * Reads `TEST_SHARD`. Without it there is one shard.
 *
 * @param {string | undefined} text
 * @returns {{ index: number, count: number } | { error: string }}
 */
export function readShard(text) {
  const [, index = 0, count = 0] = /^(\d{1,3})\/(\d{1,3})$/.exec(text || '1/1')?.map(Number) ?? [];
  if (index >= 1 && index <= count) return { index, count };
  return {
    error: `TEST_SHARD is ${JSON.stringify(text)}: expected I/N with 1 <= I <= N < 1000, such as 2/4`,
  };
}

/**
 * A shell command for each runner that runs its failed files again.
 *
 * @param {readonly string[]} files
 * @param {boolean} isAll whether they ran with `TEST_ALL=1`
 */
export function rerunCommands(files, isAll) {
  const unique = [...new Set(files)];
  const runners = [
    { script: 'unit', own: unique.filter((file) => !file.startsWith('e2e/')), notFull: `-t '${NOT_FULL}'` },
    {
      script: 'e2e',
      own: unique.filter((file) => file.startsWith('e2e/')),
      notFull: `--grep-invert ${FULL}`,
    },
  ];
  return runners
    .filter(({ own }) => own.length > 0)
    .map(({ script, own, notFull }) => {
      const command = `npm run ${script} -- ${own.join(' ')}`;
      return isAll ? `TEST_ALL=1 ${command}` : `${command} ${notFull}`;
    });
}
