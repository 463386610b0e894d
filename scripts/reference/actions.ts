import { CHANGEFEED_ACTIONS } from '../../src/model/actions/changefeeds.ts';
import { DISASTER_ACTIONS } from '../../src/model/actions/disasters.ts';
import { ELECTION_ACTIONS } from '../../src/model/actions/elections.ts';
import { FAULT_ACTIONS } from '../../src/model/actions/faults.ts';
import { MESSAGE_ACTIONS } from '../../src/model/actions/messages.ts';
import { PD_ACTIONS } from '../../src/model/actions/pd.ts';
import { PROCESS_ACTIONS } from '../../src/model/actions/processes.ts';
import { RAW_ACTIONS } from '../../src/model/actions/raw.ts';
import { READ_ACTIONS } from '../../src/model/actions/reads.ts';
import { REGION_ACTIONS } from '../../src/model/actions/regions.ts';
import { RUN_ACTIONS } from '../../src/model/actions/run.ts';
import { SCHEMA_ACTIONS } from '../../src/model/actions/schemas.ts';
import { STORE_ACTIONS } from '../../src/model/actions/stores.ts';
import { STREAM_ACTIONS } from '../../src/model/actions/streaming.ts';
import { TXN_ACTIONS } from '../../src/model/actions/txn.ts';
import type { Param, Params, ParamValueKind } from '../../src/model/actions/declaration.ts';
import { code, codes, facts, fenced, linkTo, page, prose, table } from './markdown.ts';
import { range } from './units.ts';

interface Declared {
  readonly words: string;
  readonly params: Params;
  readonly example: string;
  readonly source: string;
}

const GROUPS: Readonly<Record<string, Readonly<Record<string, Declared>>>> = {
  Regions: REGION_ACTIONS,
  Scheduling: PD_ACTIONS,
  Stores: STORE_ACTIONS,
  Processes: PROCESS_ACTIONS,
  'Raw keys': RAW_ACTIONS,
  Transactions: TXN_ACTIONS,
  Reads: READ_ACTIONS,
  Changefeeds: CHANGEFEED_ACTIONS,
  Elections: ELECTION_ACTIONS,
  Faults: FAULT_ACTIONS,
  Messages: MESSAGE_ACTIONS,
  'Disaster recovery': DISASTER_ACTIONS,
  'Materialized views': STREAM_ACTIONS,
  'Schema changes': SCHEMA_ACTIONS,
  'The run': RUN_ACTIONS,
};

const VALUES: Readonly<Record<Exclude<ParamValueKind, 'number' | 'duration' | 'choice' | 'moment'>, string>> =
  {
    region: 'a Region’s ID',
    store: 'a store’s ID',
    process: 'a process, such as `store-1`',
    az: 'a zone’s ID',
    name: 'a name',
    sqlName: 'a SQL name',
    sqlNames: 'SQL names, as `a,b`',
    filter: 'filter rules, as `bank.*,!bank.audit`',
    key: 'a key',
    boundary: 'a key, or `""`',
    typedKey: 'a key',
    text: 'text',
    pairs: 'pairs, as `a=1,b=2`',
    keys: 'keys, as `a,b,c`',
    seconds: 'seconds, or a duration',
    storage: 'a URI, as `s3://bucket/prefix`',
    fault: 'a [fault](faults.md)',
    faultParams: 'see [faults](faults.md)',
  };

export function actionsPage(): string {
  const groups = Object.entries(GROUPS);
  const overview = groups.map(([title, actions]) => [
    title,
    Object.keys(actions)
      .map((id) => linkTo('', id))
      .join(', '),
  ]);
  return page(
    'Actions',
    'This page lists all actions that you can apply to a run from the page, with `--do`, or in the `commands` of a [scenario](scenario.md).',
    [
      'As text, an action is written as its name followed by its parameters. `--do` takes the time first:',
      fenced('sh', "raftide run first-light --do 'at=5s kill process=store-1'"),
      'In a document, the same action is written as `"commands": [{"at": "5s", "do": "kill", "process": "store-1"}]`. ' +
        '[Sources](../protocols/README.md#sources) explains the short names of repositories and papers.',
      table(['group', 'actions'], overview),
      ...groups.flatMap(([title, actions]) => [
        `## ${title}`,
        ...Object.entries(actions).flatMap(actionSection),
      ]),
    ],
  );
}

function actionSection([id, { words, params, example, source }]: readonly [string, Declared]): string[] {
  const rows = Object.entries(params).map(([name, param]) => [
    `${code(name)}${param.optional ? ' (optional)' : ''}`,
    `${valuesOf(param)}${param.tso === true ? ', or a TSO as written by a sink' : ''}`,
    prose(param.words),
  ]);
  const isOpen = Object.values(params).some(({ type }) => type === 'faultParams');
  return [
    `### ${code(id)}`,
    prose(words),
    table(['parameter', 'value', 'meaning'], rows),
    isOpen ? 'Only a document has `with`. As text, the fault’s parameters follow those of the action.' : '',
    facts({ Example: code(example), Source: prose(source) }),
  ];
}

function valuesOf({ type, min, max, choices }: Param): string {
  switch (type) {
    case 'number':
      return range('', min, max);
    case 'duration':
      return range('durationUs', min, max);
    case 'choice':
      return codes(choices);
    case 'moment':
      return ['a time in the run', ...choices.map(code)].join(', ');
    default:
      return VALUES[type];
  }
}
