import * as v from 'valibot';
import { fail, ok, type Result } from '../../base/result.ts';
import {
  PICTURE_DETAILS,
  PICTURE_IDS,
  PICTURE_PANES,
  RIBBON_STYLES,
  type CaptionPicture,
} from '../../model/picture.ts';
import { didYouMean } from '../nearest-spelling.ts';
import { PICTURES } from '../pictures/catalog.ts';
import { RULES_GUARDED_BY_CHECKS } from '../rules/index.ts';
import { LIMITS } from './limits.ts';
import { expectedError, pathText } from './path-text.ts';
import {
  consoleKeySchema,
  decimalSchema,
  durationSchema,
  enumSchema,
  formatIssue,
  listSchema,
  nameSchema,
  regionIdSchema,
  patternSchema,
  strictObjectSchema,
  textSchema,
} from './schema-parts.ts';

const TRACKS_MAX = 64;
const trackSchema = patternSchema(
  'a track such as region:3 or writes',
  /^[a-z-]+(:[\w@./-]+)?$/,
  LIMITS.nameChars,
);

export const pictureSchema = strictObjectSchema({
  show: enumSchema(PICTURE_IDS),
  with: v.exactOptional(listSchema(enumSchema(PICTURE_PANES), PICTURE_PANES.length)),
  conceals: v.exactOptional(listSchema(enumSchema(PICTURE_DETAILS), PICTURE_DETAILS.length)),
  region: v.exactOptional(regionIdSchema),
  key: v.exactOptional(consoleKeySchema),
  changefeed: v.exactOptional(nameSchema),
  from: v.exactOptional(durationSchema()),
  to: v.exactOptional(durationSchema()),
  tracks: v.exactOptional(listSchema(trackSchema, TRACKS_MAX, 1)),
  rule: v.exactOptional(textSchema(LIMITS.nameChars)),
  ribbons: v.exactOptional(enumSchema(RIBBON_STYLES)),
  scale: v.exactOptional(decimalSchema(1, 2)),
}) satisfies v.GenericSchema<unknown, CaptionPicture>;

/**
 * Checks that a picture's fields fit together, and returns the first problem as one line, or null. Whether the run has what the picture
 * draws is not checked, since an edit of the cluster must not make a document invalid.
 */
export function pictureFieldsProblem(
  picture: CaptionPicture,
  path: readonly (string | number)[],
): string | null {
  const { show, rule, from = 0, to = Infinity } = picture;
  const { fields, required = [], panes } = PICTURES[show];
  const allowed: readonly string[] = ['show', 'with', 'conceals', ...fields];
  const stray = Object.keys(picture).find((field) => !allowed.includes(field));
  if (stray !== undefined)
    return `${pathText([...path, stray])}: the picture "${show}" has no such field; it has ${allowed.join(', ')}`;
  const strayPane = picture.with?.find((pane) => !panes.includes(pane));
  if (strayPane !== undefined)
    return expectedError(
      [...path, 'with'],
      panes.length === 0 ? `nothing for the picture "${show}"` : `any of ${panes.join(', ')}`,
      strayPane,
    );
  const missing = required.find((field) => picture[field] === undefined);
  if (missing !== undefined) return `${pathText([...path, missing])}: required, but missing`;
  if (to <= from) return expectedError([...path, 'to'], 'a time after from', to);
  if (rule === undefined) return null;
  const ruleIds = RULES_GUARDED_BY_CHECKS.map(({ id }) => id);
  return ruleIds.includes(rule)
    ? null
    : `${expectedError([...path, 'rule'], 'a safety rule that a check guards', rule)}${didYouMean(rule, ruleIds)}`;
}

/** Parses a picture that a script passes: its `show` alone, or an object as in a document. */
export function parsePicture(input: unknown): Result<CaptionPicture> {
  const parsed = v.safeParse(
    strictObjectSchema({ picture: pictureSchema }),
    { picture: typeof input === 'string' ? { show: input } : input },
    { abortEarly: true },
  );
  if (!parsed.success)
    return fail(formatIssue(parsed.issues[0], 'picture', Object.keys(pictureSchema.entries)));
  const problem = pictureFieldsProblem(parsed.output.picture, ['picture']);
  return problem === null ? ok(parsed.output.picture) : fail(problem);
}
