import type { Strings } from '../../en/index.ts';
import { acting } from './acting.ts';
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
import { hunt } from './hunt.ts';
import { board, imported } from './imported.ts';
import { mechanisms } from './mechanisms.ts';
import { tradeOff } from './trade-off.ts';
import { paste } from './paste.ts';
import { map } from './map.ts';
import { outcome } from './outcome.ts';
import { panels } from './panels.ts';
import { pictures } from './pictures.ts';
import { published } from './published.ts';
import { recovery } from './recovery.ts';
import { sharing } from './sharing.ts';
import { guide } from './guide.ts';
import { result } from './result.ts';
import { share } from './share.ts';
import { shell } from './shell.ts';
import { stories } from './stories.ts';
import { story } from './story.ts';
import { time } from './time.ts';
import { streams } from './streams.ts';
import { reads } from './reads.ts';
import { layouts } from './layouts.ts';
import { interactions } from './interactions.ts';
import { transactions } from './transactions.ts';

/** The page's strings in Simplified Chinese. Terms that Chinese engineers use in English (Region, leader, resolved ts …) are not translated. */
export const zh: Strings = {
  ...shell,
  ...map,
  ...mechanisms,
  ...tradeOff,
  ...captures,
  ...designs,
  ...diagrams,
  ...dock,
  ...causes,
  ...charts,
  ...time,
  ...interactions,
  ...outcome,
  ...panels,
  ...stories,
  ...explain,
  ...fidelity,
  ...glossary,
  ...acting,
  ...paste,
  ...share,
  ...story,
  ...compare,
  ...breaking,
  damage: violationClause,
  ...hunt,
  ...layouts,
  ...published,
  ...streams,
  ...recovery,
  ...reads,
  ...transactions,
  ...sharing,
  ...guide,
  ...pictures,
  ...result,
  ...imported,
  ...board,
  ...course,
  ...builder,
};
