import { quoteForShell } from '../../base/shell.ts';
import type { Action, ActionKind, ActionOf } from '../../model/command.ts';
import type { PdConfig } from '../../model/config.ts';
import { pdOptionText, readPdOption } from '../../model/settings/pd-options.ts';
import { readStoreOption, storeOptionText } from '../../model/settings/store-options.ts';
import type { RunbookWords } from '../../model/words/runbook.ts';

/** What is needed to write an action as a command for a real cluster. Values that are unknown become placeholders in angle brackets. */

export interface RealCluster {
  /** True for a cluster of raw keys. It has no TiDB, and TiKV-CDC in the place of TiCDC. */
  readonly isRaw: boolean;
  /** Returns a store's real id if the cluster was pasted, and otherwise a placeholder. */
  readonly idOf: (store: number) => string;
  readonly words: RunbookWords;
}

/** Lines for a terminal. One that begins with `#` is a note. */
type Lines = readonly string[];

export interface RealCommand {
  readonly steps: Lines;
  /** How to verify the action: the result to expect, and the command that shows it. */
  readonly check: readonly [expected: keyof RunbookWords['expect'], command?: string];
  /** The shell lines or the action that revert the action; null if it cannot be reverted. Omitted if it has no lasting effect. */
  readonly undo?: Lines | Action | null;
}

interface Declaration<K extends ActionKind> {
  /** The file in the real tool's source code against which the command was checked. */
  readonly source: string;
  /** Returns the real command for an action; null if none is known for its parameters. */
  readonly write: (action: ActionOf[K], cluster: RealCluster) => RealCommand | null;
}

export const note = (text: string) => `# ${text}`;

const PD_CTL = 'pd-ctl -u <PD>';
const PD_CTL_SOURCE = 'pd: tools/pd-ctl/pdctl/command';
const TIUP_SOURCE = 'tiup: components/cluster/command';
const CDC_CLI_SOURCE = 'tiflow: pkg/cmd/cli; migration: cdc/pkg/cmd/cli';
const RULES = `${PD_CTL} config placement-rules rule-bundle`;
const TRANSACTIONS = 'SELECT session_id, start_time FROM information_schema.cluster_tidb_trx;';

const tiup = (verb: string, process: string) => `tiup cluster ${verb} <cluster> -N <address of ${process}>`;
const isUnderTiup = (process: string) => /^(r-)?(store|pd|capture)-/.test(process);
const cdcCli = (command: string, { isRaw }: RealCluster) =>
  isRaw ? `tikv-cdc cli ${command} --pd <PD>` : `cdc cli ${command} --server <a capture>`;
const onChangefeed = (verb: string, id: string, cluster: RealCluster) =>
  cdcCli(`changefeed ${verb} -c <id of ${id}>`, cluster);

function scaleOut(section: string, zone: string, { words }: RealCluster) {
  return {
    steps: [note(words.topology(section, zone)), 'tiup cluster scale-out <cluster> <topology file>'],
    undo: [tiup('scale-in', 'the new machine')],
  };
}

export const REAL_COMMANDS: { readonly [K in ActionKind]?: Declaration<K> } = {
  evictLeader: {
    source: `${PD_CTL_SOURCE}/scheduler.go`,
    write: ({ store, state }, { idOf }) =>
      state === 'off'
        ? {
            steps: [`${PD_CTL} scheduler remove evict-leader-scheduler-${idOf(store)}`],
            check: ['leadersReturn', `${PD_CTL} scheduler config evict-leader-scheduler`],
            undo: { do: 'evictLeader', store },
          }
        : {
            steps: [`${PD_CTL} scheduler add evict-leader-scheduler ${idOf(store)}`],
            check: ['noLeaders', `${PD_CTL} store ${idOf(store)}`],
            undo: { do: 'evictLeader', store, state: 'off' },
          },
  },
  placeLeaders: {
    source: `${PD_CTL_SOURCE}/config_command.go`,
    write: ({ az, where }, { words }) => ({
      steps: [
        `${RULES} load --out rules.json`,
        'cp rules.json rules-before.json',
        note(words.editRules(az, where)),
        `${RULES} save --in rules.json`,
      ],
      check: ['leadersMove', `${PD_CTL} store`],
      undo: [`${RULES} save --in rules-before.json`],
    }),
  },
  pdConfig: {
    source: `${PD_CTL_SOURCE}/config_command.go, store_command.go`,
    write: ({ name, value }, { words }) => {
      const checked = readPdOption(name, value);
      if (checked === null) return null;
      const [show, set] =
        name === 'store-limit' ? ['store limit', 'store limit all'] : ['config show', `config set ${name}`];
      return {
        steps: [
          ...[note(words.noteValue), `${PD_CTL} ${show}`],
          `${PD_CTL} ${set} ${quoteForShell([pdOptionText(name, checked as PdConfig)])}`,
        ],
        check: ['value', `${PD_CTL} ${show}`],
        undo: [`${PD_CTL} ${set} <the value before>`],
      };
    },
  },
  storeConfig: {
    source: 'tikv: src/server/status_server/mod.rs, which SET CONFIG calls too',
    write: ({ name, value, store }, { isRaw, words }) => {
      const checked = readStoreOption(name, value);
      if (checked === null) return null;
      // Pass 0 (unlimited) through unchanged. The model stores it as its maximum speed, which would be a real limit in TiKV.
      const text = value === '0' ? value : storeOptionText(name, checked);
      const address = `<status address of ${store === undefined ? 'the store' : `store-${store}`}>`;
      const show = isRaw ? `curl http://${address}/config` : `SHOW CONFIG WHERE name = '${name}';`;
      const set = (to: string) =>
        isRaw
          ? [
              ...(store === undefined ? [note(words.eachStore)] : []),
              `curl -X POST http://${address}/config -d '{"${name}":"${to}"}'`,
            ]
          : [`SET CONFIG ${store === undefined ? 'tikv' : `"${address}"`} \`${name}\` = '${to}';`];
      return {
        steps: [note(words.noteValue), show, ...set(text)],
        check: ['value', show],
        undo: set('<the value before>'),
      };
    },
  },
  resignPd: {
    source: `${PD_CTL_SOURCE}/member_command.go`,
    write: () => ({
      steps: [`${PD_CTL} member leader resign`],
      check: ['newLeader', `${PD_CTL} member leader show`],
    }),
  },
  deleteStore: {
    source: `${PD_CTL_SOURCE}/store_command.go`,
    write: ({ store }, { idOf }) => ({
      steps: [`${PD_CTL} store delete ${idOf(store)}`],
      check: ['emptied', `${PD_CTL} store ${idOf(store)}`],
      // Deleting a store has no undo, since PD refuses `cancel-delete` once the store is empty.
      undo: null,
    }),
  },
  cancelDeleteStore: {
    source: `${PD_CTL_SOURCE}/store_command.go`,
    write: ({ store }, { idOf }) => ({
      steps: [`${PD_CTL} store cancel-delete ${idOf(store)}`],
      check: ['storeUp', `${PD_CTL} store ${idOf(store)}`],
      undo: { do: 'deleteStore', store },
    }),
  },
  removeFailedStores: {
    source: `${PD_CTL_SOURCE}/unsafe_command.go`,
    write: ({ stores }, { idOf }) => ({
      steps: [`${PD_CTL} unsafe remove-failed-stores ${stores.match(/\d+/g)?.map(Number).map(idOf).join()}`],
      check: ['recovered', `${PD_CTL} unsafe remove-failed-stores show`],
      undo: null,
    }),
  },
  addStore: {
    source: `${TIUP_SOURCE}/scale_out.go`,
    write: ({ az }, cluster) => ({
      ...scaleOut('tikv_servers', az, cluster),
      check: ['filled', `${PD_CTL} store`],
    }),
  },
  addCapture: {
    source: `${TIUP_SOURCE}/scale_out.go`,
    write: ({ az }, cluster) => ({
      ...scaleOut(cluster.isRaw ? 'kvcdc_servers' : 'cdc_servers', az, cluster),
      check: ['joined', cdcCli('capture list', cluster)],
    }),
  },
  terminate: {
    source: 'tiup: pkg/cluster/operation/action.go, where a stop drains nothing and evicts nothing',
    write: ({ process }) => ({
      steps: [tiup('stop', process)],
      check: ['down', tiup('display', process)],
      undo: { do: 'restart', process },
    }),
  },
  kill: {
    source: 'tiup: embed/templates/systemd/system.service.tpl',
    write: ({ process }, { words }) => ({
      undo: { do: 'restart', process },
      ...(isUnderTiup(process)
        ? {
            steps: [
              `ssh <host of ${process}> sudo systemctl kill -s KILL <unit of ${process}>`,
              ...[note(words.keepsDown), tiup('stop', process)],
            ],
            check: ['down', tiup('display', process)],
          }
        : { steps: [note(words.killByHand(process))], check: ['overall'] }),
    }),
  },
  restart: {
    source: `${TIUP_SOURCE}/start.go`,
    write: ({ process }, { words }) =>
      isUnderTiup(process)
        ? { steps: [tiup('start', process)], check: ['up', tiup('display', process)] }
        : { steps: [note(words.startByHand(process))], check: ['overall'] },
  },
  resignOwner: {
    source: 'tiflow: cdc/api/v2/api.go; migration: cdc/cdc/http_router.go',
    write: (_, cluster) => ({
      steps: [`curl -X POST http://<the owner>/api/${cluster.isRaw ? 'v1' : 'v2'}/owner/resign`],
      check: ['newOwner', cdcCli('capture list', cluster)],
    }),
  },
  drainCapture: {
    source: 'tiflow: cdc/api/v1/api.go',
    write: ({ process }) => {
      const drain = `curl -X PUT http://<the owner>/api/v1/captures/drain -d '{"capture_id":"<id of ${process}>"}'`;
      // Repeating the drain request serves as the check: its response has the number of tables left.
      return { steps: [drain], check: ['drained', drain], undo: [tiup('restart', process)] };
    },
  },
  pauseChangefeed: {
    source: CDC_CLI_SOURCE,
    write: ({ changefeed }, cluster) => ({
      steps: [onChangefeed('pause', changefeed, cluster)],
      check: ['stopped', onChangefeed('query -s', changefeed, cluster)],
      undo: { do: 'resumeChangefeed', changefeed },
    }),
  },
  resumeChangefeed: {
    source: CDC_CLI_SOURCE,
    write: ({ changefeed, overwriteCheckpointTs }, cluster) =>
      overwriteCheckpointTs === undefined
        ? {
            steps: [onChangefeed('resume', changefeed, cluster)],
            check: ['advances', onChangefeed('query -s', changefeed, cluster)],
          }
        : null,
  },
  updateChangefeed: {
    source: CDC_CLI_SOURCE,
    write: ({ changefeed, sink, targetTs, filter, workerCount }, cluster) => {
      if (workerCount === undefined || (sink ?? targetTs ?? filter) !== undefined) return null;
      const on = (verb: string) => onChangefeed(verb, changefeed, cluster);
      return {
        steps: [on(`update --no-confirm --sink-uri '<its URI with worker-count=${workerCount}>'`)],
        check: ['value', on('query')],
        undo: [on('pause'), on(`update --no-confirm --sink-uri '<its URI before>'`), on('resume')],
      };
    },
  },
  splitSpans: {
    source: 'tiflow: cdc/scheduler/internal/v3/keyspan/splitter_region_count.go',
    write: ({ changefeed }, cluster) => {
      const on = (verb: string) => onChangefeed(verb, changefeed, cluster);
      const updateWith = (file: string) => [
        on('pause'),
        on(`update --no-confirm --config ${file}`),
        on('resume'),
      ];
      return {
        steps: [note(cluster.words.editSpans), ...updateWith('<the edited config>')],
        check: ['advances', on('query -s')],
        undo: updateWith('<the config before>'),
      };
    },
  },
  txnRollback: {
    source: 'tidb: pkg/executor/simple.go, pkg/infoschema/tables.go',
    write: ({ txn }) => ({
      steps: [TRANSACTIONS, `KILL TIDB <session_id of ${txn}>;`],
      check: ['gone', TRANSACTIONS],
      undo: null,
    }),
  },
  unregisterNode: {
    source: 'risingwave: src/ctl/src/lib.rs',
    write: ({ process }, { words }) => ({
      steps: [`risectl meta unregister-workers --yes --workers <host:port of ${process}>`],
      check: ['gone', 'risectl meta cluster-info'],
      undo: [note(words.startByHand(process))],
    }),
  },
};
