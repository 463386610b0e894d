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
      ? `${process} has shut down, and exits`
      : `${process} crashes: what it had not written to disk is lost`;
  },
  'process.paused': ({ process }) =>
    `${process} freezes: it does nothing, but the others still take it for running`,
  'process.resumed': ({ process }) => `${process} goes on where it was frozen`,
  'store.configured': ({ store, name, value, was }) =>
    `Store ${store} changes ${name} from ${storeOptionText(name, was)} to ${storeOptionText(name, value)}`,
  'net.dropped': ({ message, from, to, reason }) => `${message} from ${from} to ${to} is lost: ${reason}`,
  'net.waiting': ({ message, from, to }) => `${message} from ${from} waits: ${to} cannot be reached`,
  'net.resumed': ({ from, to, messages }) =>
    `${from} reaches ${to} again, and delivers ${countWithNoun(messages, 'waiting message')}`,
  'net.connection-lost': ({ from, to }) => `The connection from ${from} to ${to} breaks`,
  'fault.began': ({ id, words }) => `Fault “${id}” begins: ${words}`,
  'fault.healed': ({ id, words }) => `Fault “${id}” is healed: ${words}`,
  'command.applied': ({ words }) => `Command: ${words}`,
  'command.refused': ({ action, reason }) => `Command: ${action} is not possible: ${reason}`,
};
