import * as v from 'valibot';
import { CONSTRAINT_OPS, LABEL_TEXT } from '../../model/placement/labels.ts';
import { RULE_ROLES } from '../../model/placement/rules.ts';
import { LIMITS } from './limits.ts';
import { boundary, flag, list, matching, name, oneOf, section, text, whole } from './schema-parts.ts';

const label = matching('a label of letters, digits and - _ . /, such as host', LABEL_TEXT, LIMITS.nameChars);

export const labelsSchema = v.record(v.string(), label);

const isolation = {
  locationLabels: v.exactOptional(list(label, LIMITS.locationLabels)),
  isolationLevel: v.exactOptional(label),
};
const order = { index: v.exactOptional(whole(-1_000_000, 1_000_000)), override: v.exactOptional(flag) };

const constraint = section({
  key: label,
  op: oneOf(CONSTRAINT_OPS),
  values: v.exactOptional(list(text(LIMITS.nameChars), LIMITS.stores)),
});

const rule = section({
  group: v.exactOptional(name),
  id: name,
  ...order,
  startKey: v.exactOptional(boundary),
  endKey: v.exactOptional(boundary),
  role: oneOf(RULE_ROLES),
  count: whole(1, LIMITS.replicas),
  constraints: v.exactOptional(list(constraint, LIMITS.labels)),
  ...isolation,
});

export const placementSchema = section({
  ...isolation,
  rules: v.exactOptional(list(rule, LIMITS.placementRules, 1)),
  groups: v.exactOptional(list(section({ id: name, ...order }), LIMITS.placementRules)),
});
