import { hasSimilarWord, toSearchableText, wordsOf } from '../../scenario/library/text-match.ts';
import { RULES } from '../../scenario/rules/index.ts';
import type { RuleSpec } from '../../scenario/rules/rule.ts';
import { translateRule } from '../strings/index.ts';

/**
 * Synonyms for the rule search: the common names of each topic, and a pattern for the English text of its rules. For example, a rule about
 * a transfer says "a new leader".
 */
const SUBJECT_PATTERNS: readonly (readonly [names: string, said: RegExp])[] = [
  [
    'transfer, move, handover, 迁移, 转移, 切换, 切主',
    /(new|former) leader|transfers leadership|(current|later) term|term ends|Region includes log|carries the largest/,
  ],
  ['election, elect, campaign, 选举, 选主, 投票', /\bvotes?\b|election|new (PD )?leader|steps down|own term/],
  [
    'failover, 故障转移, 故障切换',
    /new (PD leader|leader|owner)|leadership|lost its lease|(previous|longer the) owner/,
  ],
  ['split, 分裂, 拆分', /split|Region (epoch|version)/],
  ['merge, 合并', /merge|Region (epoch|version)/i],
  ['lease, 租约', /lease/],
  ['crash, restart, 崩溃, 宕机, 重启', /restart|on disk|one atomic write/],
  ['partition, isolated, 分区, 隔离', /quorum|win an election/],
  ['membership, conf change, 成员变更', /membership|destroys its replica/],
  ['HLC, hybrid clock, 混合逻辑时钟', /HLC/],
  ['DDL, 表结构变更', /schema change|R-DDL/],
];

/**
 * Returns the rules that contain every word of the query, in any form. Rules that match only by word form or topic come after the literal
 * matches.
 */
export function searchRules(query: string): readonly RuleSpec[] {
  const normalizedQuery = query.trim().toLowerCase();
  const words = wordsOf(query);
  const textOf = (rule: RuleSpec) => `${rule.id} ${rule.words} ${translateRule(rule)}`;
  const literalMatches = RULES.filter((rule) => textOf(rule).toLowerCase().includes(normalizedQuery));
  // A query that is a rule id is matched only literally, since an id's parts mean nothing on their own.
  if (words.length === 0 || normalizedQuery.startsWith('r-')) return literalMatches;
  const relatedRules = RULES.filter((rule) => {
    const subjects = SUBJECT_PATTERNS.flatMap(([names, said]) =>
      said.test(`${rule.id} ${rule.words}`) ? names : [],
    );
    const text = toSearchableText([textOf(rule), ...subjects].join(' '));
    return words.every((word) => hasSimilarWord(text, word));
  });
  return [...new Set([...literalMatches, ...relatedRules])];
}
