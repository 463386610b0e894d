import type { ProcessEvent } from '../../events/process.ts';
import { storeOptionText } from '../../settings/store-options.ts';
import { countWithNoun } from '../amounts.ts';
import type { LogLinesFor } from './lines.ts';

export const processLogLines: LogLinesFor<ProcessEvent['kind']> = {
  'process.started': ({ process, incarnation }) =>
    incarnation > 1 ? `${process} restarts (start number ${incarnation})` : `${process} starts`,
  'process.crashed': ({ process, panic, isGraceful }) => {
    if (panic !== undefined) return `${process} panics: “${panic}”`;
    return isGraceful
      ? `${process} shuts down and exits`
      : `${process} crashes: data not yet on disk is lost`;
  },
  'process.paused': ({ process }) =>
    `${process} pauses: it stops responding, but other processes still consider it up`,
  'process.resumed': ({ process }) => `${process} resumes`,
  'store.configured': ({ store, name, value, was }) =>
    `Store ${store} changes ${name} from ${storeOptionText(name, was)} to ${storeOptionText(name, value)}`,
  'net.dropped': ({ message, from, to, reason }) => `${message} from ${from} to ${to} is lost: ${reason}`,
  'net.waiting': ({ message, from, to }) => `${message} from ${from} is queued: ${to} is unreachable`,
  'net.resumed': ({ from, to, messages }) =>
    `${from} reconnects to ${to} and delivers ${countWithNoun(messages, 'queued message')}`,
  'net.connection-lost': ({ from, to }) => `The connection from ${from} to ${to} breaks`,
  'fault.began': ({ id, words }) => `Fault “${id}” starts: ${words}`,
  'fault.healed': ({ id, words }) => `Fault “${id}” is healed: ${words}`,
  'command.applied': ({ words }) => `Command: ${words}`,
  'command.refused': ({ action, reason }) => `Command: ${action} is rejected: ${reason}`,
};
