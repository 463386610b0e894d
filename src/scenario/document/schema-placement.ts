import * as v from 'valibot';
import { CONSTRAINT_OPS, LABEL_TEXT } from '../../model/placement/labels.ts';
import { RULE_ROLES } from '../../model/placement/rules.ts';
import { LIMITS } from './limits.ts';
import {
  keyBoundarySchema,
  booleanSchema,
  listSchema,
  patternSchema,
  nameSchema,
  enumSchema,
  strictObjectSchema,
  textSchema,
  integerSchema,
} from './schema-parts.ts';

const label = patternSchema(
  'a label of letters, digits and - _ . /, such as host',
  LABEL_TEXT,
  LIMITS.nameChars,
);

export const labelsSchema = v.record(v.string(), label);

const isolationFields = {
  locationLabels: v.exactOptional(listSchema(label, LIMITS.locationLabels)),
  isolationLevel: v.exactOptional(label),
};
const orderingFields = {
  index: v.exactOptional(integerSchema(-1_000_000, 1_000_000)),
  override: v.exactOptional(booleanSchema),
};

const constraintSchema = strictObjectSchema({
  key: label,
  op: enumSchema(CONSTRAINT_OPS),
  values: v.exactOptional(listSchema(textSchema(LIMITS.nameChars), LIMITS.stores)),
});

const rule = strictObjectSchema({
  group: v.exactOptional(nameSchema),
  id: nameSchema,
  ...orderingFields,
  startKey: v.exactOptional(keyBoundarySchema),
  endKey: v.exactOptional(keyBoundarySchema),
  role: enumSchema(RULE_ROLES),
  count: integerSchema(1, LIMITS.replicas),
  constraints: v.exactOptional(listSchema(constraintSchema, LIMITS.labels)),
  ...isolationFields,
});

export const placementSchema = strictObjectSchema({
  ...isolationFields,
  rules: v.exactOptional(listSchema(rule, LIMITS.placementRules, 1)),
  groups: v.exactOptional(
    listSchema(strictObjectSchema({ id: nameSchema, ...orderingFields }), LIMITS.placementRules),
  ),
});
