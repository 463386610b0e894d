import type { ProcessEvent } from '../../events/process.ts';
import { storeOptionText } from '../../settings/store-options.ts';
import { countWithNoun } from '../amounts.ts';
import type { LogLinesFor } from './lines.ts';

export const processLogLines: LogLinesFor<ProcessEvent['kind']> = {
  'process.started': ({ process, incarnation }, n) =>
    incarnation > 1
      ? `${n.process(process)} restarts (start number ${incarnation})`
      : `${n.process(process)} starts`,
  'process.crashed': ({ process, panic, isGraceful }, n) => {
    if (panic !== undefined) return `${n.process(process)} panics: “${panic}”`;
    return isGraceful
      ? `${n.process(process)} shuts down and exits`
      : `${n.process(process)} crashes: data not yet on disk is lost`;
  },
  'process.paused': ({ process }, n) =>
    `${n.process(process)} pauses: it stops responding, but other processes still consider it up`,
  'process.resumed': ({ process }, n) => `${n.process(process)} resumes`,
  'store.configured': ({ store, name, value, was }) =>
    `Store ${store} changes ${name} from ${storeOptionText(name, was)} to ${storeOptionText(name, value)}`,
  'net.dropped': ({ message, from, to, reason }, n) =>
    `${message} from ${n.process(from)} to ${n.process(to)} is lost: ${reason}`,
  'net.waiting': ({ message, from, to }, n) =>
    `${message} from ${n.process(from)} is queued: ${n.process(to)} is unreachable`,
  'net.resumed': ({ from, to, messages }, n) =>
    `${n.process(from)} reconnects to ${n.process(to)} and delivers ${countWithNoun(messages, 'queued message')}`,
  'net.connection-lost': ({ from, to }, n) =>
    `The connection from ${n.process(from)} to ${n.process(to)} breaks`,
  'fault.began': ({ id, words }) => `Fault “${id}” starts: ${words}`,
  'fault.healed': ({ id, words }) => `Fault “${id}” is healed: ${words}`,
  'command.applied': ({ words }) => `Command: ${words}`,
  'command.refused': ({ action, reason }) => `Command: ${action} is rejected: ${reason}`,
};
