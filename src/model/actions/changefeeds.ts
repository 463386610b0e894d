import type { ZoneId, ChangefeedId, ProcessId } from '../ids.ts';
import type { TranslationsFor } from '../words/statement.ts';
import {
  declareAction,
  choiceParam,
  pointInTimeParam,
  optional,
  alsoAcceptingTso,
  param,
  rangeParam,
} from './declaration.ts';

/** Actions on changefeeds and captures, which an operator sends to TiCDC's owner through its console or API. */

const REFERENCE_SOURCE = 'tiflow: cdc/api/v1/api.go';

const CHANGEFEED_PARAM = param('name', 'the changefeed ID');

const FILTER = optional(
  param(
    'filter',
    'filter rules that select tables by name, such as bank.*,!bank.audit. Newly matched tables are created empty in a downstream database',
  ),
);

const TARGET_TS_PARAM = alsoAcceptingTso(
  optional(
    rangeParam(
      'duration',
      1_000,
      3_600_000_000,
      'a time on PD’s clock, or a TSO that a sink wrote: once everything up to it is replicated, the changefeed is finished',
    ),
  ),
);

export const CHANGEFEED_ACTIONS = {
  createChangefeed: declareAction({
    words: 'Start replicating a key range to the downstream cluster, or to the given `sink`.',
    params: {
      changefeed: param('name', 'a new ID'),
      startKey: optional(param('boundary', 'first key; the start of the key space when omitted')),
      endKey: optional(param('boundary', 'end key (exclusive); the end of the key space when omitted')),
      startTs: alsoAcceptingTso(
        optional(
          pointInTimeParam(
            ['now', 'beginning', 'backup'],
            'where to start: now (when omitted), beginning, backup (the backup ts of the latest backup), a past time such as 5s, or a TSO that a sink wrote. It fails if GC has already passed that point',
          ),
        ),
      ),
      sink: optional(
        param(
          'text',
          'a sink URI, such as kafka://kafka-1:9092/topic?protocol=canal-json; the downstream TiKV cluster when omitted',
        ),
      ),
      targetTs: TARGET_TS_PARAM,
      filter: FILTER,
    },
    says: ({ changefeed }) => ['do.create-changefeed', changefeed],
    example: 'createChangefeed changefeed=cf-2 startKey=a endKey=m',
    source: REFERENCE_SOURCE,
  }),
  pauseChangefeed: declareAction({
    words: 'Pause a changefeed. Its checkpoint is kept.',
    params: { changefeed: CHANGEFEED_PARAM },
    says: ({ changefeed }) => ['do.pause-changefeed', changefeed],
    example: 'pauseChangefeed changefeed=cf-1',
    source: REFERENCE_SOURCE,
  }),
  resumeChangefeed: declareAction({
    words: 'Resume a paused changefeed from its checkpoint.',
    params: {
      changefeed: CHANGEFEED_PARAM,
      overwriteCheckpointTs: alsoAcceptingTso(
        optional(
          pointInTimeParam(
            ['now'],
            'resume from this point instead: now, a past time such as 5s, or a TSO that a sink wrote. A later one skips changes, an earlier one repeats them',
          ),
        ),
      ),
    },
    says: ({ changefeed }) => ['do.resume-changefeed', changefeed],
    example: 'resumeChangefeed changefeed=cf-1',
    source: REFERENCE_SOURCE,
  }),
  removeChangefeed: declareAction({
    words: 'Remove a changefeed and its checkpoint.',
    params: { changefeed: CHANGEFEED_PARAM },
    says: ({ changefeed }) => ['do.remove-changefeed', changefeed],
    example: 'removeChangefeed changefeed=cf-1',
    source: REFERENCE_SOURCE,
  }),
  updateChangefeed: declareAction({
    words:
      'Change the sink, target ts, filter or worker count of a paused changefeed. It continues from its checkpoint when it is resumed.',
    params: {
      changefeed: CHANGEFEED_PARAM,
      sink: optional(param('text', 'the new sink URI; it receives the changes after the checkpoint')),
      targetTs: TARGET_TS_PARAM,
      filter: FILTER,
      workerCount: optional(
        rangeParam(
          'number',
          1,
          1_024,
          'sets `worker-count` in the URI of a SQL sink, and keeps the rest of it',
        ),
      ),
    },
    says: ({ changefeed, workerCount }) =>
      workerCount === undefined
        ? ['do.update-changefeed', changefeed]
        : ['do.set-workers', changefeed, workerCount],
    example: 'updateChangefeed changefeed=cf-1 sink=blackhole://',
    source: 'tiflow: cdc/api/v2/changefeed.go',
  }),
  splitSpans: declareAction({
    words:
      'Re-split the spans of a changefeed, so that more captures share its work. It continues from its checkpoint.',
    params: {
      changefeed: CHANGEFEED_PARAM,
      by: optional(
        choiceParam(['regions', 'written-keys'], 'what to balance across the spans; regions when omitted'),
      ),
      key: optional(param('key', 'split only at this key')),
    },
    says: ({ changefeed }) => ['do.split-spans', changefeed],
    example: 'splitSpans changefeed=cf-1 by=written-keys',
    source: 'tiflow: cdc/scheduler/internal/v3/keyspan/reconciler.go',
  }),
  moveSpan: declareAction({
    words: 'Move a span of a changefeed to another capture.',
    params: {
      changefeed: CHANGEFEED_PARAM,
      key: param('boundary', 'a key in the span'),
      to: param('process', 'the destination capture'),
    },
    says: ({ changefeed, key, to }) => ['do.move-span', changefeed, key, to],
    example: 'moveSpan changefeed=cf-1 key=a to=capture-b',
    source: REFERENCE_SOURCE,
  }),
  drainCapture: declareAction({
    words:
      'Move every span off a capture, as TiUP does before it stops one. SIGTERM alone does not move any spans.',
    params: { process: param('process', 'for example capture-a') },
    says: ({ process }) => ['do.drain-capture', process],
    example: 'drainCapture process=capture-a',
    source: REFERENCE_SOURCE,
  }),
  addCapture: declareAction({
    words:
      'Start another capture in a zone. It joins through etcd, and the owner moves spans to it when it next balances them.',
    params: { az: param('az', 'the zone, for example az-2') },
    says: ({ az: zone }) => ['do.add-capture', zone],
    example: 'addCapture az=az-2',
    source: 'tiflow: cdc/capture/capture.go',
  }),
};

export type ChangefeedActionSentences = {
  'do.create-changefeed': [changefeed: ChangefeedId];
  'do.pause-changefeed': [changefeed: ChangefeedId];
  'do.resume-changefeed': [changefeed: ChangefeedId];
  'do.remove-changefeed': [changefeed: ChangefeedId];
  'do.update-changefeed': [changefeed: ChangefeedId];
  'do.set-workers': [changefeed: ChangefeedId, count: number];
  'do.split-spans': [changefeed: ChangefeedId];
  'do.move-span': [changefeed: ChangefeedId, key: string, to: ProcessId];
  'do.drain-capture': [process: ProcessId];
  'do.add-capture': [az: ZoneId];
  'do.add-named-capture': [process: ProcessId, az: ZoneId];
};

export const changefeedActionWords: TranslationsFor<ChangefeedActionSentences> = {
  'do.create-changefeed': (changefeed) => `create changefeed ${changefeed}`,
  'do.pause-changefeed': (changefeed) => `pause changefeed ${changefeed}`,
  'do.resume-changefeed': (changefeed) => `resume changefeed ${changefeed}`,
  'do.remove-changefeed': (changefeed) => `remove changefeed ${changefeed}`,
  'do.update-changefeed': (changefeed) => `update changefeed ${changefeed}`,
  'do.set-workers': (changefeed, count) => `set worker-count of changefeed ${changefeed} to ${count}`,
  'do.split-spans': (changefeed) => `re-split the spans of ${changefeed}`,
  'do.move-span': (changefeed, key, to) => (n) =>
    key === ''
      ? `move the first span of ${changefeed} to ${n.process(to)}`
      : `move the span of ${changefeed} that contains ${JSON.stringify(key)} to ${n.process(to)}`,
  'do.add-capture': (zone) => (n) => `add a capture in ${n.zone(zone)}`,
  'do.add-named-capture': (process, zone) => (n) => `add ${n.process(process)} in ${n.zone(zone)}`,
  'do.drain-capture': (process) => (n) => `move all spans off ${n.process(process)}`,
};
