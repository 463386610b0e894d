import { expose } from 'comlink';
import { FramePacker } from './frame-packer.ts';
import { EngineHost } from './host.ts';
import { holdLivenessLock } from './liveness-lock.ts';

/** The worker's entry point: it exposes the engine on its message port, and takes the lock by which the page notices its end. */
expose(new EngineHost(new FramePacker()));
// `postMessage` needs no target origin here, because a worker's messages go only to its page.
holdLivenessLock(postMessage.bind(self));
