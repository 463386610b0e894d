import { expose, transferHandlers } from 'comlink';
import { must } from '../base/assert.ts';
import { FramePacker } from './frame-packer.ts';
import { EngineHost } from './host.ts';
import { holdLivenessLock } from './liveness-lock.ts';

// The page shows only an error's message. Its stack is logged here, because a browser applies a worker's source maps only to what that worker logs.
const throwHandler = must(transferHandlers.get('throw'), "Comlink's handler of errors");
transferHandlers.set('throw', {
  ...throwHandler,
  serialize(failure) {
    console.error((failure as { value: unknown }).value);
    return throwHandler.serialize(failure);
  },
});

/** The worker's entry point: it exposes the engine on its message port, and takes the lock by which the page notices its end. */
expose(new EngineHost(new FramePacker()));
// `postMessage` needs no target origin here, because a worker's messages go only to its page.
holdLivenessLock(postMessage.bind(self));
