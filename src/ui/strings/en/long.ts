import { board } from './board.ts';
import { builder } from './builder.ts';
import { compare } from './compare.ts';
import { course } from './course.ts';
import { damage } from './damage.ts';
import { diagrams } from './diagrams.ts';
import { fidelity } from './fidelity.ts';
import { glossary } from './glossary.ts';
import { hunt } from './hunt.ts';
import { paste } from './paste.ts';
import { recovery } from './recovery.ts';
import { sharing } from './sharing.ts';
import { guide } from './guide.ts';
import { reads } from './reads.ts';
import { layouts } from './layouts.ts';

export const long = {
  ...board,
  ...builder,
  ...compare,
  ...course,
  damage,
  ...diagrams,
  ...fidelity,
  ...glossary,
  ...hunt,
  ...layouts,
  ...reads,
  ...paste,
  ...recovery,
  ...sharing,
  ...guide,
} as const;
