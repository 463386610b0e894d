import { cdcCli, note, tiup } from './real-command.ts';
import type { Check, Lines, RealCluster, RealCommands } from './real-command.ts';

const CDC_CLI_SOURCE = 'tiflow: pkg/cmd/cli; migration: cdc/pkg/cmd/cli';

const onChangefeed = (verb: string, id: string, cluster: RealCluster) =>
  cdcCli(`changefeed ${verb} -c <id of ${id}>`, cluster);

const stateIs = (expected: 'stopped' | 'advances', id: string, cluster: RealCluster): Check => [
  onChangefeed('query -s', id, cluster),
  cluster.words.expect[expected],
];

/** Returns the lines that update a running changefeed. `update` asks for confirmation, so that the operator sees what it changes. */
function updateWhilePaused(flags: string, id: string, cluster: RealCluster): Lines {
  const [query, stopped] = stateIs('stopped', id, cluster);
  return [
    onChangefeed('pause', id, cluster),
    query,
    note(cluster.words.waitUntil(stopped)),
    onChangefeed(`update ${flags}`, id, cluster),
    onChangefeed('resume', id, cluster),
  ];
}

/** The real commands of the actions on captures and changefeeds. */
export const CHANGEFEED_COMMANDS: RealCommands = {
  resignOwner: {
    source: 'tiflow: cdc/api/v2/api.go; migration: cdc/cdc/http_router.go',
    write: (_, cluster) => ({
      steps: [`curl -X POST http://<the owner>/api/${cluster.isRaw ? 'v1' : 'v2'}/owner/resign`],
      checks: [[cdcCli('capture list', cluster), cluster.words.expect.newOwner]],
    }),
  },
  drainCapture: {
    source: 'tiflow: cdc/api/v1/api.go, cdc/owner/owner.go',
    write: ({ process }, cluster) => {
      const { words } = cluster;
      const drain = `curl -X PUT http://<the owner>/api/v1/captures/drain -d '{"capture_id":"<id of ${process}>"}'`;
      return {
        steps: [cdcCli('changefeed list', cluster), note(words.drainSkips), drain],
        // Repeating the drain request serves as the check: its response has the number of tables left.
        checks: [
          [cdcCli('changefeed list', cluster), words.expect.allAdvance],
          [drain, words.expect.drained],
        ],
        undo: [tiup('restart', process)],
      };
    },
  },
  pauseChangefeed: {
    source: `${CDC_CLI_SOURCE}; docs: ticdc/ticdc-faq.md`,
    write: ({ changefeed }, cluster) => ({
      steps: [onChangefeed('pause', changefeed, cluster)],
      ifLasting: [note(cluster.words.pauseBlocksGc)],
      checks: [stateIs('stopped', changefeed, cluster)],
      undo: { do: 'resumeChangefeed', changefeed },
    }),
  },
  resumeChangefeed: {
    source: CDC_CLI_SOURCE,
    write: ({ changefeed, overwriteCheckpointTs: ts }, cluster) => {
      const checks = [stateIs('advances', changefeed, cluster)];
      if (ts === undefined)
        return {
          steps: [onChangefeed('resume', changefeed, cluster)],
          checks,
          undo: { do: 'pauseChangefeed', changefeed },
        };
      if (cluster.isRaw) return null;
      const flag = `--overwrite-checkpoint-ts ${ts === 'now' ? ts : '<TSO to resume from>'}`;
      return {
        loss: cluster.words.loss.skipped(changefeed),
        steps: [onChangefeed(`resume ${flag}`, changefeed, cluster)],
        checks,
        undo: [note(cluster.words.noRollback.changes(changefeed))],
      };
    },
  },
  removeChangefeed: {
    source: CDC_CLI_SOURCE,
    write: ({ changefeed }, cluster) => ({
      loss: cluster.words.loss.removed(changefeed),
      backup: [note(cluster.words.recordChangefeed), onChangefeed('query', changefeed, cluster)],
      steps: [onChangefeed('remove', changefeed, cluster)],
      checks: [[cdcCli('changefeed list', cluster), cluster.words.expect.gone(changefeed)]],
      undo: [
        note(cluster.words.beforeGc),
        onChangefeed(
          "create --sink-uri '<original sink URI>' --config <original config> --start-ts <recorded checkpoint>",
          changefeed,
          cluster,
        ),
      ],
    }),
  },
  updateChangefeed: {
    source: `${CDC_CLI_SOURCE}; tiflow: pkg/util/uri.go, cdc/api/v2/api_helpers.go`,
    write: ({ changefeed, sink, targetTs, filter, workerCount }, cluster) => {
      if ((targetTs ?? filter) !== undefined || (sink ?? workerCount) === undefined) return null;
      const { words } = cluster;
      // The run's URI names a simulated server, so it is never printed.
      const workers = workerCount === undefined ? '' : ` with worker-count=${workerCount}`;
      const uri = `<${sink === undefined ? 'original' : 'new'} sink URI${workers}>`;
      return {
        ...(sink !== undefined && { loss: words.loss.otherSink(changefeed) }),
        backup: [note(words.keepUri(changefeed))],
        steps: [note(words.needsSink), onChangefeed(`update --sink-uri '${uri}'`, changefeed, cluster)],
        checks: [[onChangefeed('query', changefeed, cluster), words.expect.value('sink_uri')]],
        undo: [
          ...updateWhilePaused("--sink-uri '<original sink URI>'", changefeed, cluster),
          ...(sink === undefined ? [] : [note(words.noRollback.changes(changefeed))]),
        ],
      };
    },
  },
  splitSpans: {
    source: 'tiflow: cdc/scheduler/internal/v3/keyspan/splitter_region_count.go',
    write: ({ changefeed }, cluster) => ({
      steps: [
        note(cluster.words.editSpans),
        ...updateWhilePaused('--config <edited config>', changefeed, cluster),
      ],
      checks: [stateIs('advances', changefeed, cluster)],
      undo: updateWhilePaused('--config <original config>', changefeed, cluster),
    }),
  },
};
