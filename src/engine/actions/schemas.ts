import { assert } from '../../base/assert.ts';
import { ddlStatement } from '../../formats/ddl.ts';
import { planDdlJob, schemaAfterDdlJob } from '../../model/schema.ts';
import type { SubmitDdl } from '../../systems/client/msg.ts';
import { FIRST_CLIENT_ID } from '../servers/clients.ts';
import type { ActionHandlers } from './handler.ts';
import { ADMIN_MESSAGE_BYTES } from './orders.ts';
import { whyProcessIsNotUp } from './refusals.ts';

/** The handler of `ddl`. The first client plays the TiDB server that runs schema changes. */
export const SCHEMA_HANDLERS = {
  ddl: {
    whyNot: (action, { scenario, world, commandState }) => {
      if (scenario.cluster.tables === undefined) return ['no.job-table'];
      const job = planDdlJob(commandState.schema, action);
      return job.ok ? whyProcessIsNotUp(FIRST_CLIENT_ID, world) : job.error;
    },
    perform: (action, { commandState, give }) => {
      const plannedJob = planDdlJob(commandState.schema, action);
      assert(plannedJob.ok, 'a job that was not refused');
      const job = plannedJob.value;
      commandState.schema = schemaAfterDdlJob(commandState.schema, job);
      const order: SubmitDdl = {
        kind: 'client.ddl',
        bytes: ADMIN_MESSAGE_BYTES,
        job,
        sql: ddlStatement(job),
      };
      commandState.jobs = [...commandState.jobs, job];
      give(['ddl', order]);
    },
  },
} satisfies Partial<ActionHandlers>;
