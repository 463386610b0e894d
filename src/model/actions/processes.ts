import type { ZoneId, ProcessId } from '../ids.ts';
import type { TranslationsFor } from '../words/statement.ts';
import { declareAction, param } from './declaration.ts';

/** Actions that signal a process, or cut the power of a whole zone. */

const REFERENCE_SOURCE = 'jepsen: jepsen/src/jepsen/nemesis.clj';

const PROCESS = param('process', 'for example store-2, capture-a, pd-1');
const ZONE = param('az', 'the zone, for example az-2');

export const PROCESS_ACTIONS = {
  kill: declareAction({
    words: 'Crash a process. Data not yet on disk is lost.',
    params: { process: PROCESS },
    says: ({ process }) => ['do.kill', process],
    example: 'kill process=capture-a',
    source: REFERENCE_SOURCE,
  }),
  terminate: declareAction({
    words:
      'Stop a capture, a store or a PD member gracefully (SIGTERM): it hands off its roles first, so nothing has to wait for its lease or for an election timeout. The exception is the owner in a run with raw keys, which keeps its key until its lease expires, as in TiKV-CDC.',
    params: { process: PROCESS },
    says: ({ process }) => ['do.terminate', process],
    example: 'terminate process=capture-a',
    source: 'tiflow: cdc/capture/capture.go',
  }),
  restart: declareAction({
    words:
      'Restart a stopped process from its disk. A process that is shutting down starts once it has exited.',
    params: { process: PROCESS },
    says: ({ process }) => ['do.restart', process],
    example: 'restart process=capture-a',
    source: REFERENCE_SOURCE,
  }),
  pause: declareAction({
    words: 'Pause a process (SIGSTOP). It keeps its memory while the rest of the cluster continues.',
    params: { process: PROCESS },
    says: ({ process }) => ['do.pause', process],
    example: 'pause process=store-2',
    source: REFERENCE_SOURCE,
  }),
  resume: declareAction({
    words: 'Resume a paused process (SIGCONT).',
    params: { process: PROCESS },
    says: ({ process }) => ['do.resume', process],
    example: 'resume process=store-2',
    source: REFERENCE_SOURCE,
  }),
  killAz: declareAction({
    words: 'Crash every process in a zone simultaneously, as in a power outage.',
    params: { az: ZONE },
    says: ({ az: zone }) => ['do.kill-zone', zone],
    example: 'killAz az=az-2',
    source: REFERENCE_SOURCE,
  }),
  restartAz: declareAction({
    words: 'Restart every crashed process in a zone from its disk.',
    params: { az: ZONE },
    says: ({ az: zone }) => ['do.restart-zone', zone],
    example: 'restartAz az=az-2',
    source: REFERENCE_SOURCE,
  }),
};

export type ProcessActionSentences = {
  'do.kill': [process: ProcessId];
  'do.terminate': [process: ProcessId];
  'do.restart': [process: ProcessId];
  'do.pause': [process: ProcessId];
  'do.resume': [process: ProcessId];
  'do.kill-zone': [az: ZoneId];
  'do.restart-zone': [az: ZoneId];
};

export const processActionWords: TranslationsFor<ProcessActionSentences> = {
  'do.kill': (process) => (n) => `kill ${n.process(process)}`,
  'do.terminate': (process) => (n) => `stop ${n.process(process)} gracefully`,
  'do.restart': (process) => (n) => `restart ${n.process(process)}`,
  'do.pause': (process) => (n) => `pause ${n.process(process)}`,
  'do.resume': (process) => (n) => `resume ${n.process(process)}`,
  'do.kill-zone': (zone) => (n) => `take ${n.zone(zone)} down`,
  'do.restart-zone': (zone) => (n) => `bring ${n.zone(zone)} back up`,
};
