import { expect, test } from 'vitest';
import { must } from '../../../../base/assert.ts';
import { hash32 } from '../../../../base/hash.ts';
import { libraryDoc } from '../../../../scenario/library/index.ts';
import { STORIES_ZH } from './index.ts';

const CHINESE = /[\u4e00-\u9fff]/u;

/**
 * Each translation stores a hash of its English text. No command updates the hashes, so whoever changes the English has to open the
 * Chinese.
 */
test.each(Object.entries(STORIES_ZH))('the Chinese of %s translates its present English', (id, zh) => {
  const { title, shows, beats } = must(libraryDoc(id), id);
  const english = [title, shows, ...beats.map(({ caption }) => caption)];
  const chinese = [zh.title, zh.shows, ...beats.map((beat) => zh.beats[beat.id] ?? '')];
  const hash = hash32(english.join('\n')).toString(16);
  const both = english.map((text, i) => `${text}\n${chinese[i]}`).join('\n\n');
  expect(zh.english, `Revise the Chinese of ${id}, then set english: '${hash}'.\n\n${both}\n\n`).toBe(hash);
  expect(chinese.slice(1).filter((text) => !CHINESE.test(text))).toEqual([]);
});
