import { afterEach, expect, test } from 'vitest';
import { must } from '../../base/assert.ts';
import { CATALOGUE } from '../../scenario/library/catalogue.ts';
import { libraryDoc } from '../../scenario/library/index.ts';
import { keywordsOf, TOPIC_KEYWORDS } from '../../scenario/library/keywords.ts';
import { loadLanguage } from '../strings/index.ts';
import { KEYWORDS_ZH } from '../strings/zh/keywords.ts';
import { localizedStorySearch } from './story-search.ts';

const SUBJECTS = {
  同步延迟: 'resolved-ts',
  同步任务: 'two-feeds',
  容灾: 'dr-nothing',
  灾备: 'dr-nothing',
  网络分区: 'deaf-leader',
  网络隔离: 'deaf-leader',
  脑裂: 'deaf-leader',
  缩容: 'store-replaced',
  扩容: 'balance',
  清锁: 'half-committed',
  热点: 'hot-region',
  大事务: 'txn-long-or-large',
  高可用: 'a-store-dies',
  选主: 'a-store-dies',
  闪回: 'dr-flashback',
  物化视图: 'ckpt-whole-way',
  双向复制: 'both-directions',
  数据丢失: 'majority-lost',
  备份恢复: 'br-restore-then-follow',
  时钟回拨: 'h11-pd-falls-back',
  反压: 'slow-sink-backpressure',
  就近读: 'reads-three-ways',
  'Kafka 去重': 'mq-consumer',
};

afterEach(() => loadLanguage('en'));

test('every keyword that has Chinese names is a keyword of a story or a topic', () => {
  const keywords = new Set([
    ...CATALOGUE.flatMap(({ id }) => keywordsOf(id, must(libraryDoc(id), id))),
    ...Object.values(TOPIC_KEYWORDS).flat(),
  ]);
  expect(Object.keys(KEYWORDS_ZH).filter((keyword) => !keywords.has(keyword))).toEqual([]);
});

test('the community’s words find a story on their subject among the first five', async () => {
  await loadLanguage('zh');
  const search = localizedStorySearch();
  for (const [query, id] of Object.entries(SUBJECTS)) {
    const first = search(query).slice(0, 5);
    expect.soft(first, query).toContainEqual(expect.objectContaining({ id, isPartial: false }));
  }
});

test('a match shows the keyword in the language that it was typed in', async () => {
  await loadLanguage('zh');
  const search = localizedStorySearch();
  const by = (query: string) => search(query).find(({ id }) => id === 'zombie-writer')?.by;
  expect([by('脑裂'), by('split brain')]).toEqual(['脑裂', 'split brain']);
});
