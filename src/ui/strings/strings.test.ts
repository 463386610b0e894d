import { afterEach, describe, expect, it } from 'vitest';
import * as en from './en/index.ts';
import { say, loadLanguage } from './index.ts';
import * as zh from './zh/page/index.ts';

/** Returns the dotted path of every string in a group, such as `map.down`. */
function leaves(group: object, path = ''): string[] {
  return Object.entries(group).flatMap(([name, said]: [string, unknown]) =>
    typeof said === 'object' && said !== null ? leaves(said, `${path}${name}.`) : [`${path}${name}`],
  );
}

afterEach(() => loadLanguage('en'));

describe('the words of the page', () => {
  it('exchange in place, so that whoever reads them draws the new language', async () => {
    expect(say.map.down).toBe(en.map.down);
    await loadLanguage('zh');
    expect(say.map.down).toBe('宕机');
    expect(say.map.storeName(3)).toBe('store 3');
    await loadLanguage('en');
    expect(say.map.down).toBe(en.map.down);
  });

  it('have Chinese for all that English says, and for nothing else', () => {
    expect(leaves(zh)).toEqual(expect.arrayContaining(leaves(en)));
    expect(leaves(zh)).toHaveLength(leaves(en).length);
  });
});
