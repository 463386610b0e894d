import { expect, test } from 'vitest';
import { projectOf } from './projects.mjs';

/** Vitest would take a tag that is written out here for one of this file. @param {string} name */
const tag = (name) => ['//', '@module-tag', `${name}\n`].join(' ');

test('the tags of a test file choose its project', () => {
  expect(projectOf("test('long', () => {});")).toBe('quick');
  expect(projectOf(tag('long'))).toBe('long');
  expect(projectOf(tag('long') + tag('unbundled'))).toBe('unbundled');
  expect(projectOf(`const text = '${tag('long')}';`)).toBe('quick');
});
