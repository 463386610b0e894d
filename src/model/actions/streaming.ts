import type { ProcessId } from '../ids.ts';
import { STREAM_LIMITS } from '../streaming/spec.ts';
import { formatDuration } from '../time.ts';
import type { TranslationsFor } from '../words/statement.ts';
import { declareAction, optional, param, rangeParam } from './declaration.ts';

const stream = optional(param('name', 'the streaming cluster; all of them when omitted'));
const view = param('text', 'a materialized view, such as rich or audit.rich');
const CHECKPOINTS = 'risingwave: docs/dev/src/design/checkpoint.md';

/** Actions on a streaming database. */
export const STREAM_ACTIONS = {
  sql: declareAction({
    words: 'Send a statement to the front end of a streaming cluster.',
    params: {
      text: param('text', 'SELECT, CREATE, DROP, ALTER SYSTEM, SET, SHOW JOBS, FLUSH or RECOVER'),
      stream,
    },
    says: ({ text }) => ['do.sql', text],
    example: 'sql text="SELECT * FROM total"',
    source: CHECKPOINTS,
  }),
  slowView: declareAction({
    words: 'Set how long the actor of a materialized view takes to process one changed row.',
    params: { view, rowUs: rangeParam('duration', 1, STREAM_LIMITS.rowUs, 'the time for one row'), stream },
    says: ({ view: name, rowUs }) => ['do.slow-view', name, rowUs],
    example: 'slowView view=levels rowUs=100000',
    source: 'risingwave#14041',
  }),
  failActor: declareAction({
    words: 'Make the actor of a materialized view fail.',
    params: { view, stream },
    says: ({ view: name }) => ['do.fail-actor', name],
    example: 'failActor view=levels',
    source: 'risingwave#14041',
  }),
  failUpload: declareAction({
    words: 'Make the next upload of a compute node fail.',
    params: { process: param('process', 'the compute node') },
    says: ({ process }) => ['do.fail-upload', process],
    example: 'failUpload process=mv-compute-2',
    source: CHECKPOINTS,
  }),
  unregisterNode: declareAction({
    words:
      'Drop a compute node without waiting for its timeout, like `risectl meta unregister-workers`. Its views move to the other nodes.',
    params: { process: param('process', 'the compute node') },
    says: ({ process }) => ['do.unregister-node', process],
    example: 'unregisterNode process=mv-compute-2',
    source: CHECKPOINTS,
  }),
  failCommit: declareAction({
    words: 'Make the next commit of a streaming cluster fail.',
    params: { stream },
    says: () => ['do.fail-commit'],
    example: 'failCommit',
    source: CHECKPOINTS,
  }),
};

export type StreamActionSentences = {
  'do.sql': [text: string];
  'do.slow-view': [view: string, rowUs: number];
  'do.fail-actor': [view: string];
  'do.unregister-node': [process: ProcessId];
  'do.fail-upload': [process: ProcessId];
  'do.fail-commit': [];
};

export const streamActionWords: TranslationsFor<StreamActionSentences> = {
  'do.sql': (text) => `run ${text}`,
  'do.slow-view': (name, rowUs) => `set ${name} to ${formatDuration(rowUs)} per row`,
  'do.fail-actor': (name) => `fail the actor of ${name}`,
  'do.unregister-node': (process) => (n) => `unregister ${n.process(process)}`,
  'do.fail-upload': (process) => (n) => `fail the next upload of ${n.process(process)}`,
  'do.fail-commit': 'fail the next commit',
};
