import type { TranslationOf } from '../translation-of.ts';
import { acting } from './acting.ts';
import { board } from './board.ts';
import { breaking } from './breaking.ts';
import { builder } from './builder.ts';
import { captures } from './captures.ts';
import { causes } from './causes.ts';
import { charts } from './charts.ts';
import { compare } from './compare.ts';
import { course } from './course.ts';
import { violationClause } from './violation-clause.ts';
import { designs } from './designs.ts';
import { diagrams } from './diagrams.ts';
import { dock } from './dock.ts';
import { explain } from './explain.ts';
import { fidelity } from './fidelity.ts';
import { glossary } from './glossary.ts';
import { guide } from './guide.ts';
import { hunt } from './hunt.ts';
import { imported } from './imported.ts';
import { layouts } from './layouts.ts';
import { map } from './map.ts';
import { mechanisms } from './mechanisms.ts';
import { tradeOff } from './trade-off.ts';
import { outcome } from './outcome.ts';
import { panels } from './panels.ts';
import { paste } from './paste.ts';
import { pictures } from './pictures.ts';
import { published } from './published.ts';
import { reads } from './reads.ts';
import { recovery } from './recovery.ts';
import { result } from './result.ts';
import { share } from './share.ts';
import { sharing } from './sharing.ts';
import { shell } from './shell.ts';
import { stories } from './stories.ts';
import { story } from './story.ts';
import { streams } from './streams.ts';
import { time } from './time.ts';
import { interactions } from './interactions.ts';
import { transactions } from './transactions.ts';

/** The English strings of the page, merged from one file for each area. The engine's statements and the lazily loaded strings are separate. */
export const en = {
  ...acting,
  ...board,
  ...breaking,
  ...builder,
  ...captures,
  ...causes,
  ...charts,
  ...compare,
  ...course,
  damage: violationClause,
  ...designs,
  ...diagrams,
  ...dock,
  ...explain,
  ...fidelity,
  ...glossary,
  ...guide,
  ...hunt,
  ...imported,
  ...layouts,
  ...published,
  ...map,
  ...mechanisms,
  ...tradeOff,
  ...outcome,
  ...panels,
  ...paste,
  ...pictures,
  ...reads,
  ...transactions,
  ...recovery,
  ...result,
  ...share,
  ...sharing,
  ...shell,
  ...stories,
  ...story,
  ...streams,
  ...time,
  ...interactions,
} as const;

export type Strings = TranslationOf<typeof en>;
