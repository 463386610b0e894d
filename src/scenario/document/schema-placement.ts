import * as v from 'valibot';
import { CONSTRAINT_OPS, LABEL_TEXT } from '../../model/placement/labels.ts';
import { RULE_ROLES } from '../../model/placement/rules.ts';
import { LIMITS } from './limits.ts';
import {
  keyBoundarySchema,
  flag,
  list,
  patternSchema,
  name,
  oneOf,
  strictObjectSchema,
  text,
  integerSchema,
} from './schema-parts.ts';

const label = patternSchema(
  'a label of letters, digits and - _ . /, such as host',
  LABEL_TEXT,
  LIMITS.nameChars,
);

export const labelsSchema = v.record(v.string(), label);

const isolation = {
  locationLabels: v.exactOptional(list(label, LIMITS.locationLabels)),
  isolationLevel: v.exactOptional(label),
};
const order = {
  index: v.exactOptional(integerSchema(-1_000_000, 1_000_000)),
  override: v.exactOptional(flag),
};

const constraint = strictObjectSchema({
  key: label,
  op: oneOf(CONSTRAINT_OPS),
  values: v.exactOptional(list(text(LIMITS.nameChars), LIMITS.stores)),
});

const rule = strictObjectSchema({
  group: v.exactOptional(name),
  id: name,
  ...order,
  startKey: v.exactOptional(keyBoundarySchema),
  endKey: v.exactOptional(keyBoundarySchema),
  role: oneOf(RULE_ROLES),
  count: integerSchema(1, LIMITS.replicas),
  constraints: v.exactOptional(list(constraint, LIMITS.labels)),
  ...isolation,
});

export const placementSchema = strictObjectSchema({
  ...isolation,
  rules: v.exactOptional(list(rule, LIMITS.placementRules, 1)),
  groups: v.exactOptional(list(strictObjectSchema({ id: name, ...order }), LIMITS.placementRules)),
});
