import { SERVER_LIMITS } from '../../src/model/server-limits.ts';
import { SETTINGS } from '../../src/model/settings/index.ts';
import type { Setting, SettingKind } from '../../src/model/settings/setting.ts';
import { declared, meaningOf, propertyOf, shapesOf } from './declarations.ts';
import { code, codes, fenced, linkTo, page, prose, table } from './markdown.ts';
import { amount, range, valueText } from './units.ts';

export function settingsPage(): string {
  const servers = Object.keys(SETTINGS).map((server) => linkTo('', server));
  return page(
    'Settings',
    'Every setting of the simulated servers, and every limit that a scenario can lower. A scenario starts from the production values; ' +
      'most built-in scenarios use [shortened timeouts](timers.md).',
    [
      'Set one with `--set`, or in a [document](documents.md) as `"config": {"raft": {"tickUs": "2s"}}`:',
      fenced('sh', 'raftide run first-light --set config.raft.tickUs=200ms'),
      'Some settings depend on each other: a scenario is rejected if, for example, the leader lease is not shorter than the election timeout.',
      'Write a time with its unit or in microseconds, and a size as a number of bytes. The column _fast_ is empty where shortened timeouts keep the ' +
        'production value. [Default settings](../protocols/README.md#default-settings) says where the values come from.',
      `Groups: ${servers.join(', ')}. The [limits](#limits) follow.`,
      ...Object.entries(SETTINGS).flatMap(([server, settings]) => serverSection(server, settings)),
      ...limitsSection(),
    ],
  );
}

function serverSection(server: string, settings: Readonly<Record<string, Setting<unknown>>>): string[] {
  const entry = propertyOf(declared('src/model/settings/index.ts', 'SETTINGS'), server);
  const [{ file, name: constant } = entry] = shapesOf(entry);
  const group = declared(file, constant);
  const rows = Object.entries(settings).map(([name, { kind, real, watchable }]) => [
    code(`${server}.${name}`),
    valueText(name, real),
    watchable === real ? '' : valueText(name, watchable),
    allowed(name, kind),
    prose(meaningOf(propertyOf(group, name))),
  ]);
  return [
    `## ${code(server)}`,
    prose(meaningOf(group)),
    table(['setting', 'production', 'fast', 'allowed', 'meaning'], rows),
  ];
}

function allowed(name: string, kind: SettingKind): string {
  switch (kind.type) {
    case 'time':
    case 'whole':
      return range(name, kind.min, kind.max);
    case 'flag':
      return codes(['true', 'false']);
    case 'one':
      return codes(kind.of);
    case 'some':
      return `a list of ${codes(kind.of)}`;
  }
}

function limitsSection(): string[] {
  const limits = declared('src/model/server-limits.ts', 'SERVER_LIMITS');
  const rows = Object.entries(SERVER_LIMITS).map(([id, { usual, least }]) => [
    code(id),
    amount(id, usual),
    amount(id, least),
    prose(meaningOf(propertyOf(limits, id))),
  ]);
  return [
    '## Limits',
    'A limit bounds a batch, chunk, page, queue or number of attempts in a server. A small run never reaches the default value, so a scenario ' +
      'can lower it to exercise the code beyond the boundary: `--set limits.cdc.scan-chunk=2`. The default is also the maximum. ' +
      'At the minimum, the servers still keep their guarantees and make progress.',
    table(['limit', 'usual', 'least', 'meaning'], rows),
  ];
}
