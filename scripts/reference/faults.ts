import type { FaultParam } from '../../src/faults/index.ts';
import { FAULTS } from '../../src/faults/index.ts';
import { faultList } from '../../src/headless/lists.ts';
import { code, codes, facts, fenced, page, prose, table } from './markdown.ts';
import { range, valueText } from './units.ts';

export function faultsPage(): string {
  const examples = new Map(faultList().map(({ id, example }) => [id, example]));
  return page(
    'Faults',
    'A fault is a condition that lasts until it is healed, such as a network partition or a slow disk. A crash or a pause happens once, and is an ' +
      '[action](actions.md#processes).',
    [
      'The action [`fault`](actions.md#fault) injects one under an ID of your choice, and [`heal`](actions.md#heal) ends it:',
      fenced(
        'sh',
        "raftide run first-light --do 'at=2s fault id=f1 fault=partition-az az=az-2' --do 'at=6s heal id=f1'",
      ),
      ...FAULTS.flatMap(({ id, about, params, source, breaksPromises }) => [
        `## ${code(id)}`,
        prose(about),
        breaksPromises === true
          ? 'No protocol is meant to withstand this fault, so `--nemesis` never injects it.'
          : '',
        table(['parameter', 'value', 'default', 'meaning'], params.map(paramRow)),
        facts({ Example: code(examples.get(id) ?? ''), Source: prose(source) }),
      ]),
    ],
  );
}

function paramRow({ name, type, min, max, choices, standard, words }: FaultParam): string[] {
  const values: Record<FaultParam['type'], string> = {
    az: 'a zone’s ID',
    process: 'a process',
    endpoint: 'a process or a zone',
    duration: 'a duration, such as `20ms`',
    offset: 'a duration, which may be negative',
    number: range(name, min, max),
    choice: codes(choices),
  };
  return [code(name), values[type], standard === null ? 'required' : valueText(name, standard), prose(words)];
}
