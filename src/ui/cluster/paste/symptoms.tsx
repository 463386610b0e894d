import { unique } from '../../../dump/lists.ts';
import { STORIES_BY_SYMPTOM } from '../../../dump/questions/fact.ts';
import type { Symptom } from '../../../dump/questions/fact.ts';
import { libraryDoc } from '../../../scenario/library/index.ts';
import { usePage } from '../../state/context.ts';
import { say, translateStory } from '../../strings/index.ts';

/** For each symptom, the commands to run or the log lines to look for. These are not translated. */
const SYMPTOM_EVIDENCE: Readonly<Record<Symptom, string>> = {
  unresolved: 'grep -E "slow (table|region)|ts lag" cdc.log',
  ddl: 'grep -E "ddl puller|ts slow|barrier" cdc.log',
  sink: 'cdc cli changefeed query',
  scans: 'store, changefeed list',
  gc: 'service-gc-safepoint',
  down: 'store, region',
  offline: 'store, region store ID',
  slow: 'grep "pending peers" tikv.log',
  leaders: 'store, scheduler show',
  hot: 'hot read, hot write',
  merges: 'region, config show',
  traffic: 'store, region',
  barrier: 'await-tree',
};

/** A list of symptoms, shown before anything is pasted. Each symptom says what to paste, and links to stories that show it. */
export function SymptomList() {
  return (
    <section aria-label={say.paste.shelf} className="mt-6">
      <h3 className="chart-voice mb-2 text-[19px]">{say.paste.shelf}</h3>
      <ul className="grid grid-cols-1 gap-x-8 tablet-sm:grid-cols-2">
        {(Object.keys(SYMPTOM_EVIDENCE) as Symptom[]).map((symptom) => (
          <li key={symptom} className="border-t border-hairline py-2">
            <p className="text-sm font-semibold">{say.paste.symptoms[symptom]}</p>
            <p className="text-xs text-ink-2">
              {say.paste.paste} <code className="num text-2xs">{SYMPTOM_EVIDENCE[symptom]}</code>
            </p>
            <StoryLinks symptoms={[symptom]} />
          </li>
        ))}
      </ul>
    </section>
  );
}

export function StoryLinks({ symptoms }: { symptoms: readonly Symptom[] }) {
  const page = usePage();
  const stories = unique(symptoms.flatMap((symptom) => STORIES_BY_SYMPTOM[symptom])).flatMap(
    (id) => libraryDoc(id) ?? [],
  );
  if (stories.length === 0) return null;
  return (
    <p className="flex flex-wrap items-center gap-x-3 text-xs text-ink-2">
      {say.paste.stories}
      {stories.map(({ id, title }) => (
        <button
          key={id}
          type="button"
          className="min-h-6 text-left text-ink underline decoration-ink-3 underline-offset-2 hover:decoration-accent"
          onClick={() => {
            page.store.setState({ dialog: null });
            page.openStory(id);
          }}
        >
          {translateStory(id, title)}
        </button>
      ))}
    </p>
  );
}
