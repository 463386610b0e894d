import { afterEach, describe, expect, it } from 'vitest';
import { RULES } from '../../scenario/rules/index.ts';
import { libraryList } from '../../scenario/library/index.ts';
import { LANGUAGES, say, loadLanguage } from '../strings/index.ts';
import { TERM_REFERENCES } from './references.ts';
import { searchTerms } from './search.ts';
import { findTerm, splitTerms } from './split.ts';
import { termName, TERMS } from '../strings/terms.ts';
import type { Term } from '../strings/terms.ts';

const ALL: readonly Term[] = TERMS;

afterEach(() => loadLanguage('en'));

describe('the glossary', () => {
  it('names each thing once', () => {
    const names = ALL.flatMap((term) => [...term.names, ...(term.zh ?? [])]).map((name) =>
      name.toLowerCase(),
    );
    expect(new Set(names).size).toBe(names.length);
  });

  it.each(LANGUAGES.map(({ id }) => id))(
    'explains every term in %s, with a source and its neighbours',
    async (language) => {
      await loadLanguage(language);
      const { meanings } = say;
      expect(Object.keys(meanings).toSorted()).toEqual(ALL.map(({ id }) => id).toSorted());
      for (const { id } of ALL) {
        expect(meanings[id].length, id).toBeGreaterThan(12);
        expect(TERM_REFERENCES[id].source.length, id).toBeGreaterThan(4);
        expect(TERM_REFERENCES[id].see, id).not.toContain(id);
      }
    },
  );

  it('finds terms in sentences, the longest first, each once, words of plain speech never', () => {
    expect(splitTerms('The leader holds a leader lease; the leadership ends.')).toEqual([
      { text: 'The ', term: null },
      { text: 'leader', term: 'leader' },
      { text: ' holds a ', term: null },
      { text: 'leader lease', term: 'lease' },
      { text: '; the leadership ends.', term: null },
    ]);
    expect(splitTerms('No progress: nothing does match in store-1.').map(({ term }) => term)).toEqual([null]);
    expect(splitTerms('Region 2 的租约')).toEqual([
      { text: 'Region', term: 'region' },
      { text: ' 2 的', term: null },
      { text: '租约', term: 'lease' },
    ]);
  });

  it('passes over a phrase that only contains a term', () => {
    expect(splitTerms('A split vote, an object store, and a store')).toEqual([
      { text: 'A split vote, an object store, and a ', term: null },
      { text: 'store', term: 'store' },
    ]);
  });

  it('offers a term once over sentences that stand together', () => {
    const seen = new Set<Term['id']>();
    expect(splitTerms('A leader.', seen).some(({ term }) => term === 'leader')).toBe(true);
    expect(splitTerms('Another leader.', seen).some(({ term }) => term === 'leader')).toBe(false);
  });

  it('loses no letter of any sentence of the page', () => {
    for (const text of [...RULES.map(({ words }) => words), ...libraryList().map(({ shows }) => shows)]) {
      expect(
        splitTerms(text)
          .map((piece) => piece.text)
          .join(''),
      ).toBe(text);
    }
  });

  it.each([
    ['Region', 'region'],
    ['checkpoint', 'checkpoint'],
    ['检查点', 'checkpoint'],
    ['flash', 'flashback'],
    ['switchover', 'switchover'],
    ['P99', 'p99'],
    ['deadlock', 'deadlock'],
    ['tide', 'tide'],
    ['ReadIndex', 'read-index'],
    ['prevote', 'pre-vote'],
    ['resolved_ts', 'resolved-ts'],
    ['safepoint', 'safe-point'],
    ['2pc', 'percolator'],
    ['MVCC', 'mvcc'],
    ['领导者', 'leader'],
    ['Raft', 'raft'],
    ['TiKV', 'tikv'],
    ['TiCDC', 'ticdc'],
  ])('lists the term that is named %s first', (text, id) => {
    expect(searchTerms(text)[0]?.id).toBe(id);
  });

  it('has Chinese headwords where Chinese has a name', () => {
    expect([termName('term', 'zh'), termName('term', 'en'), termName('region', 'zh')]).toEqual([
      '任期',
      'term',
      'Region',
    ]);
  });

  it('is asked by names as the inspector has them', () => {
    expect(findTerm('RegionEpoch')).toBe('epoch');
    expect(findTerm('checkpointTs')).toBe('checkpoint');
    expect(findTerm('nothing of the kind')).toBeNull();
  });
});
