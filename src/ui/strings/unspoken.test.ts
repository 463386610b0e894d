import { expect, it } from 'vitest';
import * as en from './en/index.ts';

const sources = import.meta.glob<string>(
  ['../../ui/**/*.{ts,tsx}', '../../app/**/*.{ts,tsx}', '!./*/**', '!./*.test.ts'],
  {
    query: '?raw',
    import: 'default',
    eager: true,
  },
);

/** Returns the paths of the strings that the source code uses, such as `map.down`, or of a whole group if the code indexes into it. */
function named(): ReadonlySet<string> {
  const paths = new Set<string>();
  for (const text of Object.values(sources)) {
    const joined = text.replaceAll(/\s*\n\s*\./g, '.');
    for (const [, path = ''] of joined.matchAll(/\bsay\.(\w+(?:\.\w+)*)/g)) paths.add(path);
  }
  return paths;
}

/** Returns the paths of unused strings: the code names neither them, nor a group above them, nor anything inside them. */
function unspoken(said: unknown, path: string, spoken: ReadonlySet<string>): readonly string[] {
  if (spoken.has(path)) return [];
  if (typeof said === 'object' && said !== null) {
    return Object.entries(said).flatMap(([name, inner]) =>
      unspoken(inner, path === '' ? name : `${path}.${name}`, spoken),
    );
  }
  return [...spoken].some((each) => each.startsWith(`${path}.`)) ? [] : [path];
}

it('nothing is written for the page that the page never says', () => {
  const spoken = named();
  expect(spoken.size).toBeGreaterThan(300);
  expect(unspoken(en, '', spoken)).toEqual([]);
  expect(unspoken({ map: { down: '', nowhere: '' } }, '', spoken)).toEqual(['map.nowhere']);
});
