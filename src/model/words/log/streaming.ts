import type { StreamEvent } from '../../events/streaming.ts';
import { formatDuration } from '../../time.ts';
import { restartCauseText } from '../streaming.ts';
import type { LogLinesFor } from './lines.ts';

export const streamLogLines: LogLinesFor<StreamEvent['kind']> = {
  'stream.configured': ({ stream, scope, isolation, intervalUs, frequency }) =>
    `${stream}: scope ${scope}, isolation ${isolation ? 'on' : 'off'}, a barrier every ${formatDuration(intervalUs)}, checkpoint frequency ${frequency}`,
  'stream.defined': ({ stream, view, process, sql }, n) =>
    `${stream}: ${view} on ${n.process(process)} is ${sql}`,
  'stream.backfilled': ({ stream, view, done, total }) =>
    `${stream}: ${view} commits ${done} of ${total} rows of its snapshot`,
  'stream.merging': ({ stream, view, views, epoch }) =>
    `${stream}: the next barrier of ${views.join(', ')} waits until ${view} has epoch ${epoch}`,
  'stream.joined': ({ stream, view, epoch }) => `${stream}: ${view} joins its graph at epoch ${epoch}`,
  'stream.created': ({ stream, view }) => `${stream}: ${view} has caught up and can be read`,
  'stream.moved': ({ stream, view, from, to }, n) =>
    `${stream}: ${view} moves from ${n.process(from)} to ${n.process(to)}`,
  'stream.dropped': ({ stream, view }) => `${stream}: ${view} is dropped`,
  'stream.injected': ({ stream, views, epoch, checkpoint, held }) =>
    `${stream}: meta injects ${checkpoint ? 'checkpoint barrier' : 'barrier'} ${epoch} for ${views.join(', ')}${held.length > 0 ? `, and holds back ${held.join(', ')}` : ''}`,
  'stream.took': ({ stream, view, rows, input }) =>
    `${stream}: ${view} has processed ${rows} ${rows === 1 ? 'row' : 'rows'} of input ${input}`,
  'stream.arrived': ({ stream, view, epoch, input }) =>
    `${stream}: input ${input} of ${view} delivers barrier ${epoch}`,
  'stream.passed': ({ stream, view, epoch }) => `${stream}: ${view} passes barrier ${epoch}`,
  'stream.inject-answered': ({ stream, views, epoch }) =>
    `${stream}: InjectBarrier ${epoch} is acknowledged for ${views.join(', ')}; meta calls BarrierComplete`,
  'stream.collected': ({ stream, views, epoch }) =>
    `${stream}: meta has collected barrier ${epoch} from ${views.join(', ')}`,
  'stream.committing': ({ stream, version }) => `${stream}: meta starts to commit version ${version}`,
  'stream.committed': ({ stream, view, epoch, rows }) =>
    `${stream}: ${view} commits epoch ${epoch} with ${rows} ${rows === 1 ? 'row' : 'rows'}`,
  'stream.truncated': ({ stream, view, epoch }) =>
    `${stream}: the log of ${view} is truncated up to epoch ${epoch}`,
  'stream.log-lost': ({ stream, view, upstream }) =>
    `${stream}: ${view} needs a truncated part of the log of ${upstream}, and must be created again`,
  'stream.published': ({ stream, version, logBytes }) =>
    `${stream}: version ${version} is durable and keeps ${logBytes} bytes of log`,
  'stream.visible': ({ stream, version }) => `${stream}: queries see version ${version}`,
  'stream.restarting': ({ stream, views, cause, culprit }, n) =>
    `${stream}: meta restarts ${views.join(', ')}: ${restartCauseText(cause, n.process(culprit))}`,
  'stream.opening': ({ stream, view, epoch }) => `${stream}: meta opens ${view} at epoch ${epoch}`,
  'stream.opened': ({ stream, view, epochs }) =>
    `${stream}: ${view} has loaded its state of epoch ${[...new Set(epochs)].join(' and ')}`,
  'stream.running': ({ stream, views }) => `${stream}: meta starts ${views.join(', ')}`,
  'stream.read': ({ stream, views, epochs }) =>
    `${stream}: a query reads ${views.join(', ')} at epoch ${epochs.join(', ')}`,
  'stream.answered': ({ stream, text, ok, words, shown }) =>
    `${stream}: ${text} ${ok ? 'returns' : 'fails'}: ${words}${shown === '' ? '' : `: ${shown}`}`,
};
