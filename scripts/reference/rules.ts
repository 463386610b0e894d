import { RULES } from '../../src/scenario/rules/index.ts';
import type { OptionalSystemFeature, RuleSpec } from '../../src/scenario/rules/rule.ts';
import { code, facts, fenced, linkTo, page, prose } from './markdown.ts';

const FEATURES: Readonly<Record<OptionalSystemFeature, string>> = {
  hlc: 'hybrid logical clocks (`config.causalTs.generation` is `hlc`)',
  relay: 'follower replication (`config.replication.mode` is not `leader`), and a zone with two stores',
  readers: 'a `reads` workload',
  redo: 'a changefeed with a redo log',
  syncpoints: 'a changefeed with syncpoints',
};

export function rulesPage(): string {
  return page(
    'Rules',
    'A safety rule is a protocol step that a scenario can disable, to show what it protects against. The [checks](checks.md) that guard it detect ' +
      'the resulting violation.',
    [
      'Each rule’s scenario passes with the rule enabled and fails with it disabled:',
      fenced('sh', 'raftide run ack-before-disk --off R-ACK-AFTER-PERSIST'),
      'A rule that the real systems do not have is disabled by default, and `--on` enables it. A document has [`rules.off` and `rules.on`](scenario.md#rules). ' +
        '[Sources](../protocols/README.md#sources) explains the short names of repositories and papers.',
      ...RULES.flatMap(ruleSection),
    ],
  );
}

function ruleSection({ id, words, guards, story, given = [], source, initially, needs }: RuleSpec): string[] {
  const settings = given.map((setting) => `--set ${setting}`).join(' ');
  const shown = `${linkTo('stories.md', story)}${settings === '' ? '' : ` with ${code(settings)}`}`;
  return [
    `## ${code(id)}`,
    prose(words),
    facts({
      Default: initially === 'off' ? '**off**' : '',
      Needs: needs === undefined ? '' : FEATURES[needs],
      'Guarded by': guards.map((check) => linkTo('checks.md', check)).join(', ') || 'no check',
      Scenario: story === '' ? 'none' : shown,
      Source: prose(source),
    }),
  ];
}
