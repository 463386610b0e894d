import { parseStoreId } from '../../../model/ids.ts';
import { cdcCli, note, PD_CTL, storeIdOf, tiup, zoneLabelOf } from './real-command.ts';
import type { Check, RealCluster, RealCommand, RealCommands } from './real-command.ts';
import { isStreamProcess, viewChecks } from './sql.ts';

const TIUP_SOURCE = 'tiup: components/cluster/command';
const SCALE_OUT = 'tiup cluster scale-out <cluster> <topology file>';

const isUnderTiup = (process: string) => /^(r-)?(store|pd|capture)-/.test(process);
const systemctl = (verb: string, process: string) =>
  `ssh <host of ${process}> sudo systemctl ${verb} <unit of ${process}>`;

/** Returns the ID of the upstream store that a process is; null for any other process. */
function storeOfProcess(process: string, cluster: RealCluster): string | null {
  const store = /^store-(\d+)$/.exec(process)?.[1];
  return store === undefined ? null : storeIdOf(parseStoreId(store), cluster);
}

/** The real commands that add, stop and start servers. */
export const SERVER_COMMANDS: RealCommands = {
  addStore: {
    source: `${TIUP_SOURCE}/scale_out.go; docs: scale-tidb-using-tiup.md`,
    write: ({ az }, cluster) => {
      const { words } = cluster;
      return {
        steps: [note(words.storeTopology(zoneLabelOf(az, cluster))), SCALE_OUT],
        ready: [[`${PD_CTL} store`, words.expect.storeJoined]],
        checks: [[`${PD_CTL} store`, words.expect.filled]],
        undo: [
          tiup('scale-in', 'the new store'),
          tiup('display', 'the new store'),
          note(words.waitUntil(words.expect.tombstone)),
          'tiup cluster prune <cluster>',
        ],
      };
    },
  },
  addCapture: {
    source: `${TIUP_SOURCE}/scale_out.go`,
    write: ({ az }, cluster) => {
      const { words, isRaw } = cluster;
      const section = isRaw ? 'kvcdc_servers' : 'cdc_servers';
      return {
        steps: [note(words.captureTopology(section, zoneLabelOf(az, cluster))), SCALE_OUT],
        checks: [[cdcCli('capture list', cluster), words.expect.joined]],
        undo: [tiup('scale-in', 'the new capture')],
      };
    },
  },
  terminate: {
    source: 'tiup: pkg/cluster/operation/action.go, where a stop drains nothing and evicts nothing',
    write: ({ process }, cluster) =>
      stopped(process, cluster, /^(r-)?store-/.test(process) ? [note(cluster.words.gracefulSince)] : []),
  },
  kill: {
    source: 'tiup: embed/templates/systemd/system.service.tpl',
    write: ({ process }, cluster) =>
      stopped(process, cluster, [systemctl('kill -s KILL', process), note(cluster.words.keepsDown)]),
  },
  restart: {
    source: `${TIUP_SOURCE}/start.go; pd: pkg/response/store.go`,
    write: ({ process }, cluster) => {
      const { words } = cluster;
      if (isUnderTiup(process)) {
        const store = storeOfProcess(process, cluster);
        // PD shows a store as Up for 20 s after it stops, so only a new start time proves a restart.
        const check: Check =
          store === null
            ? [tiup('display', process), words.expect.up]
            : [`${PD_CTL} store ${store}`, words.expect.restarted];
        return { steps: [tiup('start', process)], checks: [check] };
      }
      const active: Check = [systemctl('is-active', process), words.expect.active];
      const feeds: Check[] =
        cluster.scenario.cluster.captures.length === 0
          ? []
          : [[cdcCli('changefeed list', cluster), words.expect.allAdvance]];
      return {
        steps: [note(words.notUnderTiup(process)), systemctl('start', process)],
        ready: [active],
        checks: [active, ...(isStreamProcess(process) ? viewChecks(cluster) : feeds)],
      };
    },
  },
};

function stopped(process: string, cluster: RealCluster, first: readonly string[]): RealCommand {
  const { words } = cluster;
  const store = storeOfProcess(process, cluster);
  const inactive: Check = [systemctl('is-active', process), words.expect.inactive];
  return {
    steps: isUnderTiup(process)
      ? [...first, tiup('stop', process)]
      : [note(words.notUnderTiup(process)), ...first, systemctl('stop', process)],
    ready: [inactive],
    checks: [
      inactive,
      ...(store === null ? [] : [[`${PD_CTL} store ${store}`, words.expect.disconnected] as const]),
      ...(isStreamProcess(process) ? viewChecks(cluster) : []),
    ],
    undo: { do: 'restart', process },
  };
}
