import * as schemaChecks from '../../checks/schemas/index.ts';

import * as imported from '../analysis/imported-counter.ts';
import * as reads from '../reads/index.ts';
import * as recoveryTools from '../servers/recovery-tools.ts';
import * as streaming from '../streaming/index.ts';
import * as copies from './copies.ts';
import type { Parts } from './index.ts';
import { provide } from './index.ts';
import * as otherSinks from './other-sinks.ts';
import * as liveness from '../liveness/index.ts';

/** Whoever imports this file can run any document without waiting. */
provide({
  streaming,
  schemaChecks,
  recoveryTools,
  liveness,
  otherSinks,
  copies,
  imported,
  reads,
} satisfies Parts);
