import type { CSSProperties } from 'react';
import type { Inspection, InspectionFact } from '../../model/inspection.ts';
import { findTerm } from '../glossary/split.ts';
import { Term } from '../glossary/term.tsx';
import { useNames } from '../state/use-names.ts';
import { say, tell } from '../strings/index.ts';

type Fact = InspectionFact<string>;

/** A fact's value longer than this many characters is a message or a file, and is shown below its name. */
const TEXT_MIN = 90;
/** A fact's value longer than this many characters is laid out as a phrase, not as a number. */
const PHRASE_MIN = 26;
/** The maximum number of rows in one column of the inspector's short facts. A longer column would overflow the tool panel. */
const COLUMN_ROWS = 6;
/** The facts that are rates. Scripts depend on these labels, so the period of measurement is given in a tooltip instead. */
const RATE_LABELS = ['writesPerSecond', 'readsPerSecond', 'rowsPerSecond'] as const;

/** Renders an inspection's groups of facts in the inspector's grid. A value that differs from its value in `before` is highlighted. */
export function InspectorFacts({
  inspection,
  before,
}: {
  inspection: Inspection<string>;
  before: Inspection<string> | null;
}) {
  const names = useNames();
  // Skip the group of facts that another component shows: `LagCause` shows what holds a changefeed back, and `FollowerProgressTable` a
  // Region's follower progress.
  const shownElsewhere = tell(
    ['inspect.label', inspection.ref.startsWith('changefeed:') ? 'heldBy' : 'progress'],
    names,
  );
  const groups = Map.groupBy(
    inspection.facts.filter(({ group }) => !group.startsWith(shownElsewhere)),
    ({ group }) => group,
  );
  const oldValues = new Map(before?.facts.map((fact) => [`${fact.group}/${fact.name}`, fact.value]));
  return [...groups].map(([group, facts]) => {
    const shape = shapeOf(facts);
    const rows = 1 + (shape === 'list' ? Math.ceil(facts.length / 2) : facts.length);
    return (
      <dl
        key={group}
        className="inspector-facts"
        data-shape={shape}
        style={{ '--rows': rows } as CSSProperties}
      >
        <dt>{group}</dt>
        {facts.map((fact) => (
          <Row key={fact.name} fact={fact} was={oldValues.get(`${group}/${fact.name}`)} />
        ))}
      </dl>
    );
  });
}

function Row({ fact, was = fact.value }: { fact: Fact; was: string | undefined }) {
  const names = useNames();
  const isLongText = fact.value.length > TEXT_MIN;
  const isRate = RATE_LABELS.some((label) => tell(['inspect.label', label], names) === fact.name);
  const term = findTerm(fact.term) ?? findTerm(fact.name);
  return (
    <dd data-text={isLongText || undefined} title={isRate ? say.range.lastSeconds(1) : undefined}>
      <span className="text-ink-3">{term === null ? fact.name : <Term id={term}>{fact.name}</Term>}</span>
      <span
        className={`${isLongText ? 'num' : ''} ${was === fact.value ? 'text-ink' : 'font-semibold text-accent'}`}
      >
        {fact.value}
      </span>
    </dd>
  );
}

/** Classifies a group of facts by their number and length. `inspector.css` gives each class its number of columns. */
function shapeOf(facts: readonly Fact[]): 'texts' | 'phrases' | 'list' | 'figures' {
  const maxValueLength = Math.max(...facts.map(({ value }) => value.length));
  if (maxValueLength > 2 * TEXT_MIN) return 'texts';
  if (maxValueLength > PHRASE_MIN) return 'phrases';
  return facts.length > COLUMN_ROWS ? 'list' : 'figures';
}
