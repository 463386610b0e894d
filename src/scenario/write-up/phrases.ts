import { displayNames, type Names } from '../../model/names.ts';
import type { Incident, KeyScope, RootCause, Step } from '../../model/postmortem.ts';
import { formatDuration, US_PER_MIN, US_PER_MS, US_PER_S, type SimTime } from '../../model/time.ts';
import { PAST_TENSE } from '../../model/tense.ts';
import type { TraceEvent } from '../../model/trace.ts';
import { formatRoundedMs } from '../../model/words/amounts.ts';
import { capitalized } from '../../model/words/capitalized.ts';
import type { FaultStatement } from '../../model/words/faults.ts';
import type { Statement } from '../../model/words/index.ts';
import { triesWordsNaming, type TriesWords } from '../../model/words/tries.ts';
import type { WriteUpWords } from '../../model/words/write-up.ts';
import { MINUTES_FROM_US } from '../../axis/time.ts';
import { cdcSystemOf } from '../actions/missing-command.ts';
import { strong, type Block, type Text } from './blocks.ts';
import type { WriteUpSource } from './source.ts';

function stoppedBy({ says }: Step): string | null {
  return says[0] === 'do.kill' || says[0] === 'do.pause' ? says[1] : null;
}

function isFault(says: Step['says']): says is FaultStatement {
  return says[0].startsWith('fault.');
}

/** Words the times, names and commands that all sections of one incident report share. */
export class Phrases {
  readonly words: WriteUpWords;
  readonly names: Names;
  /** The words for mitigations and their side effects. */
  readonly tries: TriesWords;
  readonly cdcSystem: ReturnType<typeof cdcSystemOf>;

  constructor(readonly source: WriteUpSource) {
    this.words = source.language.words;
    const { nameWords } = source.language;
    // A report is read without the page's tooltips, so its timestamps have the full form.
    this.names = { ...displayNames(source.scenario, nameWords), ts: nameWords.fullTs };
    this.tries = triesWordsNaming(source.language.tries, this.names);
    this.cdcSystem = cdcSystemOf(source.scenario);
  }

  /** Formats a time for a sentence, such as `T+10.9 s`. */
  time(at: SimTime): string {
    const us = at - this.source.postmortem.origin;
    return us === 0 ? 'T+0' : `T${us < 0 ? '−' : '+'}${this.duration(Math.abs(us))}`;
  }

  /** Formats a time for the timeline, such as `T+10.843 s` or `T+30 min 2.100 s`. */
  exactTime(at: SimTime): string {
    const offset = Math.round((at - this.source.postmortem.origin) / US_PER_MS) * US_PER_MS;
    const us = Math.abs(offset);
    const minutes = us < MINUTES_FROM_US ? 0 : Math.floor(us / US_PER_MIN);
    const seconds = ((us - minutes * US_PER_MIN) / US_PER_S).toFixed(3);
    return `T${offset < 0 ? '−' : '+'}${minutes === 0 ? '' : `${minutes} min `}${seconds} s`;
  }

  /** Formats a duration as the table of mitigations does, but keeps the seconds of a long one. */
  duration(us: number): string {
    return us < MINUTES_FROM_US ? formatRoundedMs(us / US_PER_MS) : formatDuration(us).replace(/ 0 s$/, '');
  }

  durationMs(ms: number): string {
    return this.duration(ms * US_PER_MS);
  }

  tell(statement: Statement): string {
    return this.source.language.tell(statement, this.names);
  }

  private tellInPast(causeOrFault: Statement): string {
    return this.source.language.tell(causeOrFault, { ...this.names, tense: PAST_TENSE });
  }

  tellEvent(event: TraceEvent): string {
    return this.source.language.tellEvent(event, this.names);
  }

  keys(scope: KeyScope): string {
    return scope === 'all' ? this.words.allKeys : this.words.regions(scope);
  }

  stores(ids: readonly number[]): string {
    return this.words.stores(ids);
  }

  /** Lists processes by their display names. Stores share their noun, as in “stores 2, 5 and 8 and pd-1”. */
  processes(ids: readonly string[]): string {
    const storeOf = (id: string) => /^store-(\d+)$/.exec(id)?.[1];
    const stores = ids
      .flatMap((id) => storeOf(id) ?? [])
      .map(Number)
      .sort((a, b) => a - b);
    const others = ids.filter((id) => storeOf(id) === undefined).map(this.names.process);
    return this.words.list([...(stores.length === 0 ? [] : [this.stores(stores)]), ...others]);
  }

  /** Describes the repair of a fault, in the imperative. */
  repair(fault: FaultStatement): string {
    const { repair } = this.words;
    const { process } = this.names;
    switch (fault[0]) {
      case 'fault.link-cut':
      case 'fault.link-slow':
      case 'fault.link-lossy':
        return repair.link(process(fault[1]), process(fault[2]));
      case 'fault.disk-slow':
      case 'fault.disk-lies':
      case 'fault.disk-stalled':
        return repair.disk(process(fault[1]));
      case 'fault.zone-cut-off':
        return repair.zone(this.names.bareZone(fault[1]));
      case 'fault.clock-skewed':
        return repair.clock(process(fault[1]));
      case 'fault.worker-stalled':
        return repair.worker(process(fault[1]), fault[2]);
      case 'fault.target-error':
        return repair.target(process(fault[1]));
    }
  }

  /** Describes what an operator did, in the imperative. */
  action({ command, says }: Pick<Step, 'command' | 'says'>): string {
    return command.do === 'heal' && isFault(says) ? this.repair(says) : this.tell(says);
  }

  actions(steps: readonly Step[]): string {
    const actions = this.words.abridged(steps.map((step) => this.action(step)));
    const areTogether = steps.every(({ command }) => command.at === steps[0]?.command.at);
    return areTogether ? this.words.list(actions) : this.source.language.tries.then(actions);
  }

  /** Describes a fault as something that happened, such as “store 3 crashed”. */
  trigger(step: Step): string {
    const { says } = step;
    const { happened } = this.words;
    switch (says[0]) {
      case 'do.kill':
      case 'do.pause':
      case 'do.terminate':
        return happened[says[0]](this.names.process(says[1]));
      case 'do.kill-zone':
        return happened[says[0]](this.names.bareZone(says[1]));
      case 'do.lose-disk':
      case 'do.set-load':
      case 'do.hot-region':
        return happened[says[0]](says[1]);
      case 'do.slow-view':
        return happened[says[0]](says[1], formatDuration(says[2]));
      case 'do.disaster':
        return happened[says[0]];
      default:
        if (isFault(says)) return this.tellInPast(says);
        return step.isFault ? this.action(step) : happened.command(this.action(step));
    }
  }

  /** Describes triggers with their times. Processes that stopped in the same way at the same time share an entry. */
  triggers(steps: readonly Step[]): { text: string; at: SimTime }[] {
    const groups = Map.groupBy(steps, (step) =>
      stoppedBy(step) === null ? step : `${step.says[0]} ${step.command.at}`,
    );
    return [...groups.values()].flatMap(([first, ...others]) => {
      if (first === undefined) return [];
      const processes = [first, ...others].flatMap((step) => stoppedBy(step) ?? []);
      const text =
        others.length === 0
          ? this.trigger(first)
          : this.words.happened[first.says[0] === 'do.kill' ? 'do.kill' : 'do.pause'](
              this.processes(processes),
            );
      return { text, at: first.command.at };
    });
  }

  /** Describes a root cause as a clause in the past tense. */
  cause({ says, step }: RootCause): string {
    const { happened } = this.words;
    if (says[0] !== 'cause.down' && says[0] !== 'cause.paused') return this.tellInPast(says);
    const ids = says[1].split(', ');
    if (says[0] === 'cause.paused') return happened['do.pause'](this.processes(ids));
    return step?.says[0] === 'do.kill-zone'
      ? happened.tookDown(this.trigger(step), this.processes(ids))
      : happened.down(this.processes(ids), ids.length);
  }

  sentences(parts: readonly (string | false | null)[]): string {
    return this.source.language.tries.sentences(
      parts
        .filter((part) => typeof part === 'string')
        .filter(Boolean)
        .map(capitalized),
    );
  }

  /** Returns the blocks of each incident, under its own heading if the run has several. */
  perIncident(blocksOf: (incident: Incident) => readonly Block[]): Block[] {
    const { incidents } = this.source.postmortem;
    return incidents.flatMap((incident, i): readonly Block[] => {
      const blocks = blocksOf(incident);
      if (incidents.length === 1 || blocks.length === 0) return blocks;
      return [
        { is: 'heading', level: 3, text: this.words.incident(i + 1, this.time(incident.from)) },
        ...blocks,
      ];
    });
  }

  labeled(label: string, text: string): Text {
    return [strong(this.words.label(label)), ' ', text];
  }
}
