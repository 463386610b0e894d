import { list } from './list.ts';

/** The words for what an edit has changed beyond what the user asked for. */
export const sideEffectStringsEn = {
  sideEffects: {
    sentence: (clauses: readonly string[]) => `That also ${clauses.join(', and ')}.`,
    removed: (parts: readonly string[]) => `removed ${list(parts)}`,
    changed: (parts: readonly string[]) => `changed ${list(parts)}`,
    added: (parts: readonly string[]) => `added ${list(parts)}`,
    command: (label: string, time: string) => `“${label}” at ${time}`,
    ownCommands: (count: number) => `${count} of your commands`,
    scriptedCommands: (count: number) => `${count} commands of the script`,
    captions: (count: number) => (count === 1 ? 'a caption' : `${count} captions`),
    reader: (id: string) => `reader ${id}`,
    ofChangefeed: (part: string, id: string) => `${part} of ${id}`,
    /** By the path of a value in the document. A value that is not listed is shown as its path. */
    parts: {
      title: 'the title',
      shows: 'the summary',
      rehearsal: 'the rehearsed plan',
      workload: 'the load',
      'config.pd.maxReplicas': 'PD’s number of replicas',
      'cluster.azs': 'the zones',
      'cluster.captures': 'the captures',
      'cluster.clientAz': 'the clients’ zone',
      'cluster.distances': 'the round trips',
      'cluster.etcd': 'etcd’s zone',
      'cluster.leaderAz': '“leaders in”',
      'cluster.pd': 'PD’s members',
      'cluster.placement': 'the placement rules',
      'cluster.recovery': 'the downstream cluster',
      'cluster.regions': 'the Regions’ placement',
      'cluster.replicas': 'the number of replicas',
      'cluster.splitKeys': 'the Regions’ bounds',
      'cluster.stores': 'the stores',
      'cluster.tables': 'the tables',
    },
    /** By the start of the name of a changefeed's field. */
    changefeedParts: {
      after: 'the late start',
      bdrMode: 'the BDR mode',
      endKey: 'the key range',
      filter: 'the table filter',
      redo: 'the redo log',
      sink: 'the sink',
      spans: 'the spans',
      splitKeys: 'the spans',
      startKey: 'the key range',
      syncpoint: 'the syncpoints',
    },
  },
};
