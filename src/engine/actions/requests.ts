import type { ProcessId } from '../../model/ids.ts';
import { frontendProcessOf } from '../../model/streaming/spec.ts';
import type { TraceEvent } from '../../model/trace.ts';
import type { Message } from '../../sim/actor.ts';
import type { ClientDo, ClientStatement, ReadOnce, SubmitDdl } from '../../systems/client/msg.ts';
import { FIRST_CLIENT_ID } from '../servers/clients.ts';
import type { AdminOrderPlan } from './plan.ts';
import { whyProcessIsNotUp } from './refusals.ts';

/** The plans for requests whose answer appears as a trace record. `incarnation` is the process's incarnation when the request is sent. */
export const TRACED_REQUEST_PLANS = {
  typed: (message: ClientDo | ClientStatement | ReadOnce, incarnation: number, client = FIRST_CLIENT_ID) =>
    request(
      client,
      message,
      incarnation,
      (event) => event.kind === 'client.answered' && event.typed === message.typed,
    ),
  ddl: (message: SubmitDdl) =>
    request(
      FIRST_CLIENT_ID,
      message,
      null,
      (event) => event.kind === 'ddl.done' && event.version === message.job.version,
    ),
  sql: (process: ProcessId, message: Message, text: string, incarnation: number) =>
    request(
      process,
      message,
      incarnation,
      (event) =>
        event.kind === 'stream.answered' &&
        frontendProcessOf(event.stream) === process &&
        event.text === text,
    ),
};

/**
 * Returns the plan for sending one request and awaiting its answer. The request fails if the process's `incarnation` ends first; with a
 * null `incarnation` it survives restarts.
 */
function request(
  process: ProcessId,
  message: Message,
  incarnation: number | null,
  isAnswer: (event: TraceEvent) => boolean,
): AdminOrderPlan {
  return {
    send: ({ world }) => world.inject(process, message),
    hear: (event) => (isAnswer(event) ? 'done' : null),
    look({ world }) {
      const targetProcess = world.process(process);
      if (
        incarnation !== null &&
        (targetProcess.health === 'down' || targetProcess.incarnation !== incarnation)
      )
        return { fails: ['no.answer-before-crash', process] };
      return { waits: whyProcessIsNotUp(process, world) ?? ['no.answer-yet', process] };
    },
  };
}
