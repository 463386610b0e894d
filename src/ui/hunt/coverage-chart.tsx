import { useState } from 'react';
import { unreachedCoveragePoints } from '../../hunt/index.ts';
import type { HuntCoverage } from '../../hunt/index.ts';
import { COVERAGE_POINT_IDS } from '../../model/coverage-points.ts';
import { say } from '../strings/index.ts';
import { Button } from '../widgets/controls.tsx';

const subsystemOf = (mark: string) => mark.slice(0, mark.indexOf('.'));

const SUBSYSTEMS = [...new Set(COVERAGE_POINT_IDS.map(subsystemOf))].map((name) => ({
  name,
  marks: COVERAGE_POINT_IDS.filter((mark) => subsystemOf(mark) === name),
}));

/**
 * Shows the coverage of a search that has found no failing run. Expanded, it has a square for each coverage point (a rare branch or limit),
 * and lists the points that no trial reached.
 */
export function CoverageChart({ tried }: { tried: HuntCoverage }) {
  const words = say.hunt.marks;
  const [isOpen, setOpen] = useState(false);
  const unreachedPoints = unreachedCoveragePoints(tried);
  const pointCount = COVERAGE_POINT_IDS.length;
  return (
    <section className="hunt-chart" aria-label={words.name}>
      <header className="flex flex-wrap items-center">
        <h2>{words.name}</h2>
        <p>{words.note(tried.judged, tried.runs, pointCount - unreachedPoints.length, pointCount)}</p>
        <Button aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
          {isOpen ? words.hide : words.show}
        </Button>
      </header>
      <div className="hunt-marks" hidden={!isOpen}>
        <div>
          <ul>
            {SUBSYSTEMS.map(({ name, marks }) => (
              <li key={name}>
                <code>{name}</code>{' '}
                <span className="num">
                  {marks.filter((mark) => mark in tried.marks).length}/{marks.length}
                </span>
                <div aria-hidden="true">
                  {marks.map((mark) => (
                    <i
                      key={mark}
                      title={words.mark(mark, tried.marks[mark] ?? 0)}
                      data-reached={mark in tried.marks || undefined}
                    />
                  ))}
                </div>
              </li>
            ))}
          </ul>
          <p>{words.hint}</p>
        </div>
        <section data-scrolls="" tabIndex={0} aria-label={words.missed}>
          <h3>
            {words.missed} <span className="num">{unreachedPoints.length}</span>
          </h3>
          <ul>
            {unreachedPoints.map((mark) => (
              <li key={mark}>
                <code>{mark}</code>
              </li>
            ))}
          </ul>
        </section>
      </div>
    </section>
  );
}
