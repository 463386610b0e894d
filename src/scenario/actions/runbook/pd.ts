import { parseStoreId } from '../../../model/ids.ts';
import { changedLeaderZones, withLeaderZones } from '../../../model/placement/leader-zones.ts';
import type { LeaderZone } from '../../../model/placement/leader-zones.ts';
import { defaultRule } from '../../../model/placement/rules.ts';
import { isImportedScenario } from '../../document/imported.ts';
import { isolationOf, withZoneLabel } from '../../document/placement.ts';
import { note, PD_CTL, PD_CTL_SOURCE, storeIdOf, zoneLabelOf } from './real-command.ts';
import type { Lines, RealCluster, RealCommands } from './real-command.ts';

const RULES = `${PD_CTL} config placement-rules rule-bundle`;

/** The real commands of the actions that go to PD: scheduling, placement and the removal of stores. */
export const PD_COMMANDS: RealCommands = {
  evictLeader: {
    source: `${PD_CTL_SOURCE}/scheduler.go`,
    write: ({ store, state }, cluster) => {
      const [id, { expect }] = [storeIdOf(store, cluster), cluster.words];
      return state === 'off'
        ? {
            steps: [`${PD_CTL} scheduler remove evict-leader-scheduler-${id}`],
            checks: [[`${PD_CTL} scheduler config evict-leader-scheduler`, expect.leadersReturn]],
            undo: { do: 'evictLeader', store },
          }
        : {
            steps: [`${PD_CTL} scheduler add evict-leader-scheduler ${id}`],
            checks: [[`${PD_CTL} store ${id}`, expect.noLeaders]],
            undo: { do: 'evictLeader', store, state: 'off' },
          };
    },
  },
  pdScheduler: {
    source: `${PD_CTL_SOURCE}/scheduler.go; pd: server/api/checker.go`,
    write: ({ name, state }, { words }) => {
      const isOn = state === 'on';
      const undo = { do: 'pdScheduler', name, state: isOn ? 'off' : 'on' } as const;
      const ifLasting = isOn ? [note(words.mayBeOn(name))] : [];
      if (name.endsWith('-checker')) {
        const url = `http://<PD>/pd/api/v1/checker/${name.replace('-checker', '')}`;
        return {
          steps: [`curl -X POST ${url} -d '{"delay":${isOn ? '0' : '<seconds to pause>'}}'`],
          ifLasting,
          checks: [[`curl ${url}`, words.expect.paused(!isOn)]],
          undo,
        };
      }
      const scheduler = `${name === 'hot-region' ? 'balance-hot-region' : name}-scheduler`;
      return {
        steps: [`${PD_CTL} scheduler ${isOn ? 'add' : 'remove'} ${scheduler}`],
        ifLasting,
        checks: [[`${PD_CTL} scheduler show`, words.expect.listed(scheduler, isOn)]],
        undo,
      };
    },
  },
  placeLeaders: {
    source: `${PD_CTL_SOURCE}/config_command.go`,
    write: (action, cluster) => {
      const { words, scenario, earlier } = cluster;
      const { leaderAz, placement } = scenario.cluster;
      const zone = zoneLabelOf(action.az, cluster);
      const zones = [...earlier, action].reduce<readonly LeaderZone[]>(
        (all, each) => (each.do === 'placeLeaders' ? changedLeaderZones(all, each.az, each.where) : all),
        leaderAz === undefined ? [] : [{ zone: leaderAz, where: 'in' }],
      );
      return {
        // Only the group `pd` is read and written: `rule-bundle save` would also replace the groups of TiDB and TiFlash.
        backup: [`${RULES} get pd --out rules-before.json`, 'cp rules-before.json rules.json'],
        steps: [
          ...(placement?.rules === undefined
            ? ruleLines(zones, cluster)
            : [note(words.editOwnRules[action.where](zone))]),
          `${RULES} set --in rules.json`,
        ],
        checks: [[`${PD_CTL} store`, words.expect.leadersMove[action.where](zone)]],
        undo: [`${RULES} set --in rules-before.json`],
      };
    },
  },
  resignPd: {
    source: `${PD_CTL_SOURCE}/member_command.go`,
    write: (_, { words }) => ({
      steps: [`${PD_CTL} member leader resign`],
      checks: [[`${PD_CTL} member leader show`, words.expect.newLeader]],
    }),
  },
  deleteStore: {
    source: `${PD_CTL_SOURCE}/store_command.go; pd: server/cluster/cluster.go`,
    write: ({ store }, cluster) => {
      const [id, { words }] = [storeIdOf(store, cluster), cluster];
      return {
        steps: [`${PD_CTL} store delete ${id}`],
        ifLasting: [note(words.cancelWhileOffline)],
        ready: [[`${PD_CTL} store ${id}`, words.expect.offline]],
        checks: [[`${PD_CTL} store ${id}`, words.expect.emptied]],
        undo: { do: 'cancelDeleteStore', store },
      };
    },
  },
  cancelDeleteStore: {
    source: `${PD_CTL_SOURCE}/store_command.go`,
    write: ({ store }, cluster) => ({
      steps: [`${PD_CTL} store cancel-delete ${storeIdOf(store, cluster)}`],
      checks: [[`${PD_CTL} store ${storeIdOf(store, cluster)}`, cluster.words.expect.notOffline]],
      undo: { do: 'deleteStore', store },
    }),
  },
  removeFailedStores: {
    source: `${PD_CTL_SOURCE}/unsafe_command.go; docs: online-unsafe-recovery.md`,
    write: ({ stores }, cluster) => {
      const { words, isRaw } = cluster;
      const ids = (stores.match(/\d+/g) ?? []).map((id) => storeIdOf(parseStoreId(id), cluster));
      const finished = [`${PD_CTL} unsafe remove-failed-stores show`, words.expect.recovered] as const;
      return {
        loss: words.loss.unsafeRecovery,
        steps: [note(words.allLostStores), `${PD_CTL} unsafe remove-failed-stores ${ids.join()}`],
        ready: [finished],
        // A pasted cluster is simulated with raw keys, but usually has tables.
        checks:
          isRaw && !isImportedScenario(cluster.scenario)
            ? [finished]
            : [finished, ['ADMIN CHECK TABLE <each affected table>;', words.expect.consistent]],
        undo: [note(words.noRollback.unsafeRecovery)],
      };
    },
  },
};

/** Returns the placement rules that the run gives PD for these leader zones, as JSON in notes. */
function ruleLines(zones: readonly LeaderZone[], cluster: RealCluster): Lines {
  const spec = cluster.scenario.cluster;
  const stores = spec.stores.filter(({ learners }) => learners !== true).map(withZoneLabel);
  const { rules } = withLeaderZones([defaultRule(spec.replicas, isolationOf(spec))], zones, stores);
  return [
    note(cluster.words.editRules(spec.replicas)),
    ...rules.map(({ id, role, count, constraints = [] }, i) => {
      const json = JSON.stringify({
        group_id: 'pd',
        id: rules.findIndex((each) => each.id === id) === i ? id : `${id}-${i + 1}`,
        start_key: '',
        end_key: '',
        role,
        count,
        label_constraints: constraints.map(({ op, values = [] }) => ({
          key: '<zone label key>',
          op,
          values: values.map((zone) => zoneLabelOf(zone, cluster)),
        })),
      });
      return note(`  ${json}${i < rules.length - 1 ? ',' : ''}`);
    }),
  ];
}
