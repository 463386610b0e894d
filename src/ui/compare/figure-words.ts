import { say } from '../strings/index.ts';

/** What follows these is a kind of message or the id of a check, which has dots of its own. */
const ID_PREFIXES = ['traffic.byKind', 'violations'];
/** What follows these is the name of a streaming cluster or of a view. */
const BEFORE_NAME = new Set<string | undefined>(['streaming', 'views']);

/** `latency.write.p99Ms` as people say it; what has no words, such as a kind of message, stays. */
export function figureWords(name: string): string {
  const words = say.compare;
  // The report has this cost under Raft, but it is that of all traffic.
  if (name === 'replication.costUsd') return pathWords(['crossAzBytes', 'costUsd'], words.segments);
  const [first, id = '', ...rest] = name.split('.');
  if (first === 'reads') {
    // Elsewhere the path before these two says what they measure.
    const segments = { ...words.segments, latency: words.readerLatency, crossAzBytes: words.readerBytes };
    return `${words.reader(id)} · ${pathWords(rest, segments)}`;
  }
  const prefix = ID_PREFIXES.find((each) => name.startsWith(`${each}.`));
  const parts =
    prefix === undefined ? name.split('.') : [...prefix.split('.'), name.slice(prefix.length + 1)];
  return pathWords(parts, words.segments);
}

function pathWords(parts: readonly string[], segments: Readonly<Record<string, string>>): string {
  return parts
    .map((segment, i) =>
      Object.hasOwn(segments, segment) && !BEFORE_NAME.has(parts[i - 1]) ? segments[segment] : segment,
    )
    .filter((words) => words !== '')
    .join(' · ');
}
