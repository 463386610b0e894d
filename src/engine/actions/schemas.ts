import { assert } from '../../base/assert.ts';
import { ddlStatement } from '../../formats/ddl.ts';
import { planJob, schemaAfter } from '../../model/schema.ts';
import type { SubmitDdl } from '../../systems/client/msg.ts';
import { CLIENT } from '../servers/clients.ts';
import type { Handlers } from './handler.ts';
import { ORDER_BYTES } from './orders.ts';
import { whyDown } from './refusals.ts';

/** The handler of `ddl`. The first client plays the TiDB server that runs schema changes. */
export const SCHEMA_HANDLERS = {
  ddl: {
    whyNot: (action, { scenario, world, standing }) => {
      if (scenario.cluster.tables === undefined) return ['no.job-table'];
      const job = planJob(standing.schema, action);
      return job.ok ? whyDown(CLIENT, world) : job.error;
    },
    perform: (action, { standing, give }) => {
      const planned = planJob(standing.schema, action);
      assert(planned.ok, 'a job that was not refused');
      const job = planned.value;
      standing.schema = schemaAfter(standing.schema, job);
      const order: SubmitDdl = { kind: 'client.ddl', bytes: ORDER_BYTES, job, sql: ddlStatement(job) };
      standing.jobs = [...standing.jobs, job];
      give(['ddl', order]);
    },
  },
} satisfies Partial<Handlers>;
