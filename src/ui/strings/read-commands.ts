import { REPLICA_READS } from '../../model/reads.ts';
import { US_PER_S } from '../../model/time.ts';
import type { Strings } from './en/index.ts';
import { brief, seconds } from './format.ts';

type Words = Strings['readCommands'];
type Fields = ReadonlyMap<string | undefined, string | undefined>;

/**
 * A typed `setReads` or `read` in plain words, and any other text as it is. The engine tells them as they were typed, and that
 * statement is part of a run's fingerprint, which saved links hold. So it is the page that rewords them.
 */
export function plainCommand(typed: string, words: Words): string {
  if (!/^(?:setReads|read)(?: \w+="?[\w.-]+"?)+$/.test(typed)) return typed;
  const fields: Fields = new Map(
    Array.from(typed.matchAll(/(\w+)="?([\w.-]+)/g), ([, name, value]) => [name, value]),
  );
  const store = fields.get('store');
  const replicas = REPLICA_READS.find((each) => each === fields.get('replicaRead'));
  const chosen = replicas === undefined ? '' : words.replicas[replicas];
  return words.whole(
    fields.get('reader') ?? '',
    whatIsRead(fields, words),
    store === undefined ? chosen : words.store(store),
  );
}

function whatIsRead(fields: Fields, words: Words): string {
  const [key, staleness, bounded] = ['key', 'stalenessUs', 'bounded'].map((name) => fields.get(name));
  if (key !== undefined) return `"${key}"`;
  if (staleness === undefined)
    return bounded === undefined ? '' : words[bounded === 'yes' ? 'bounded' : 'exact'];
  const us = Number(staleness);
  return us === 0 ? words.present : words[bounded === 'yes' ? 'within' : 'past'](stalenessWords(us));
}

/** `200 ms`, `1.5 s`, `5 s` */
export function stalenessWords(us: number): string {
  return us < US_PER_S ? brief(us) : seconds(us);
}
