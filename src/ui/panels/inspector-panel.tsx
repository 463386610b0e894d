import { X } from 'lucide-react';
import { useState } from 'react';
import type { Inspection, InspectionFact } from '../../model/inspection.ts';
import { wordedInspection } from '../../model/words/worded-inspection.ts';
import type { Offer } from '../offers/offer.ts';
import { inspectorOffers } from '../offers/offers.ts';
import { changesBetween } from '../offers/changes.ts';
import { refTo } from '../base/refs.ts';
import { usePage, useUi } from '../state/context.ts';
import { say, spoken, tell } from '../strings/index.ts';
import { findTerm } from '../glossary/split.ts';
import { LogMatrixTable } from './log-matrix.tsx';
import { ProgressTable } from './progress-table.tsx';
import { QueryBox } from './query-box.tsx';
import { TakeFiles } from './take-files.tsx';
import { takeOffer } from '../actions/take-offer.ts';
import { Term } from '../glossary/term.tsx';

/** The story for who does not know yet what all this is about; links rely on its id. */
const PRIMER = 'resolved-ts';

/** What the selected thing is, what changed since the last step, and what can be done to it now. */
export function InspectorPanel() {
  const { controller, store, openStory } = usePage();
  const { source, selection, inspection, before, frame, playing } = useUi((state) => ({
    source: state.scenario?.id ?? '',
    playing: state.playing,
    selection: state.selection,
    inspection: state.inspection,
    before: state.inspectionBefore,
    frame: state.shown,
  }));
  if (selection === null) {
    return (
      <div className="flex h-full flex-col items-center justify-center gap-1 px-8 text-center">
        <p className="chart-voice text-[17px] text-ink-2">{say.inspector.nothing}</p>
        <p className="max-w-[360px] text-xs text-ink-3">{say.inspector.hint}</p>
        <p className="mt-2 flex flex-wrap justify-center gap-[6px]">
          {source !== PRIMER && (
            <button type="button" className="btn" onClick={() => openStory(PRIMER)}>
              {say.inspector.beginHere}
            </button>
          )}
          <button type="button" className="btn btn-ghost" onClick={() => store.setState({ dialog: 'help' })}>
            {say.help.legend}
          </button>
        </p>
      </div>
    );
  }
  if (inspection === null || inspection.ref !== selection) {
    return <p className="p-[14px] text-xs text-ink-3">{say.inspector.waiting}</p>;
  }
  const now = wordedInspection(inspection, spoken());
  const was = playing || before?.ref !== selection ? null : wordedInspection(before, spoken());
  const target = frame?.targets.find(({ process }) => refTo.process(process) === selection);
  return (
    <div className="flex h-full flex-col overflow-y-auto">
      <div className="sticky top-0 z-10 flex items-baseline gap-3 bg-paper px-[14px] pt-[9px] pb-[6px] max-lg:bg-paper">
        <h3 className="shrink-0 text-[15px] font-semibold">{now.title}</h3>
        <p className="min-w-0 text-2xs text-ink-3">{now.subtitle}</p>
        <button
          type="button"
          className="btn btn-ghost ml-auto min-h-[22px] self-center px-1"
          aria-label={say.inspector.close}
          title={say.inspector.close}
          onClick={() => controller.select(null)}
        >
          <X size={14} />
        </button>
      </div>
      <div className="flex flex-col gap-[10px] px-[14px] pb-[14px]">
        {frame !== null && <Choices offers={inspectorOffers(frame, inspection)} />}
        {target !== undefined && <TakeFiles />}
        {target?.kind === 'sql-server' && <QueryBox key={target.process} process={target.process} />}
        {was !== null && <Changes before={was} now={now} />}
        {inspection.log !== null && <LogMatrixTable log={inspection.log} />}
        {inspection.log !== null && <ProgressTable log={inspection.log} />}
        <Facts inspection={now} before={was} />
      </div>
    </div>
  );
}

function Changes({ before, now }: { before: Inspection<string>; now: Inspection<string> }) {
  const changes = changesBetween(before, now);
  return (
    <p className="rounded-md bg-shade px-[9px] py-[5px] text-2xs text-ink-2" aria-live="polite">
      {changes.length === 0 ? (
        say.inspector.noChanges
      ) : (
        <>
          <span className="text-ink-3">{say.inspector.changes}: </span>
          {changes.slice(0, 8).map((change, index) => (
            <span key={change.name} className="num">
              {index > 0 && ' · '}
              <span className="font-sans">{change.name}</span> {change.was} →{' '}
              <span className="font-semibold text-ink">{change.now}</span>
            </span>
          ))}
        </>
      )}
    </p>
  );
}

function Facts({
  inspection,
  before,
}: {
  inspection: Inspection<string>;
  before: Inspection<string> | null;
}) {
  const groups = new Map<string, typeof inspection.facts>();
  for (const fact of inspection.facts) {
    // The table above says the same, column by column.
    if (fact.group === tell(['inspect.label', 'progress'])) continue;
    groups.set(fact.group, [...(groups.get(fact.group) ?? []), fact]);
  }
  const old = new Map(before?.facts.map((fact) => [`${fact.group}/${fact.name}`, fact.value]));
  return (
    <div className="grid grid-cols-[repeat(auto-fill,minmax(205px,1fr))] gap-x-6 gap-y-3">
      {[...groups].map(([group, facts]) => (
        <dl key={group} className={`min-w-0 text-2xs ${facts.some(isText) ? 'col-span-full' : ''}`}>
          <dt className="mb-[2px] font-semibold text-ink-2">{group}</dt>
          {facts.map((fact) => {
            const was = old.get(`${fact.group}/${fact.name}`);
            const term = findTerm(fact.term) ?? findTerm(fact.name);
            const changed = was !== undefined && was !== fact.value;
            return (
              <dd
                key={fact.name}
                className={`flex min-h-[24px] border-t border-hairline py-[3px] ${isText(fact) ? 'flex-col' : 'items-baseline justify-between gap-3'}`}
              >
                <span className="shrink-0 text-ink-3">
                  {term === null ? fact.name : <Term id={term}>{fact.name}</Term>}
                </span>
                <span
                  className={`num min-w-0 ${isText(fact) ? 'break-all whitespace-pre-wrap' : 'text-right break-words'} ${changed ? 'font-semibold text-accent' : 'text-ink'}`}
                >
                  {fact.value}
                </span>
              </dd>
            );
          })}
        </dl>
      ))}
    </div>
  );
}

/** Longer than any figure of a server. */
const TEXT_MIN = 90;

/** A message or a file: it needs the whole width, under its name. */
function isText({ value }: InspectionFact<string>): boolean {
  return value.length > TEXT_MIN;
}

/** Shown at once; the rest waits behind a button, so that what the thing is stays in sight. */
const ACTIONS_FIRST = 4;

/** Impossible actions come last, with their reason. */
function Choices({ offers }: { offers: readonly Offer[] }) {
  const [all, setAll] = useState(false);
  const choices = offers.toSorted((a, b) => Number(a.impossible !== '') - Number(b.impossible !== ''));
  if (choices.length === 0) return null;
  const hidden = choices.length - ACTIONS_FIRST;
  return (
    <section aria-label={say.inspector.actions}>
      <div className="flex flex-wrap gap-[5px]">
        {choices.slice(0, all || hidden === 1 ? choices.length : ACTIONS_FIRST).map((choice) => (
          <Choice key={choice.words} offer={choice} />
        ))}
        {hidden > 1 && (
          <button
            type="button"
            className="btn btn-ghost min-h-[25px] px-2 text-2xs text-ink-2"
            aria-expanded={all}
            onClick={() => setAll(!all)}
          >
            {all ? say.inspector.fewer : say.inspector.more(hidden)}
          </button>
        )}
      </div>
    </section>
  );
}

function Choice({ offer }: { offer: Offer }) {
  const page = usePage();
  const { words, impossible } = offer;
  if (impossible === '') {
    return (
      <button type="button" className="btn min-h-[25px] px-2 text-2xs" onClick={() => takeOffer(page, offer)}>
        {words}
      </button>
    );
  }
  return (
    <button
      type="button"
      className="btn h-auto min-h-[25px] flex-wrap justify-start gap-x-[6px] px-2 py-[2px] text-left text-2xs whitespace-normal"
      aria-disabled="true"
      title={say.inspector.impossible(impossible)}
      onClick={() => page.controller.toast('info', `${words}: ${impossible}`)}
    >
      {words}
      <span className="font-normal">{impossible}</span>
    </button>
  );
}
