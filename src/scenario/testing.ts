import { assert, must } from '../base/assert.ts';
import type { Rng } from '../base/rng.ts';
import { checksum } from './link/checksum.ts';
import { ascii, encodeLink } from './link/codec.ts';
import { BASE64URL, packPayload } from './link/payload.ts';
import type { ScenarioDoc } from './document/document.ts';
import { libraryDoc } from './library/index.ts';
import { LIMITS } from './document/limits.ts';
import { omitDefaults } from './document/omit-defaults.ts';
import { DOCUMENT_VERSION } from './document/upgrades.ts';

/** A corrupted link for tests, such as chat programs, curious users or attackers produce. */
export interface BadLink {
  /** How the link was corrupted, for the message of a failing test. */
  readonly kind: string;
  readonly link: string;
}

const RUN_LINK_PREFIX = `#/run/v${DOCUMENT_VERSION}.`;
const UNUSUAL_STRINGS = [
  '=',
  '+',
  '/',
  '%',
  '%00',
  '%zz',
  '&',
  '?',
  '#',
  '.',
  ' ',
  '\n',
  '\u0000',
  '\u00e9',
  '\u{1f30a}',
];

/** Returns a link with arbitrary JSON text as its payload, compressed and checksummed as {@link encodeLink} does it. Its version is the document's. */
export async function linkWithPayload(json: string): Promise<string> {
  const payload = await packPayload(`{"sum":"${checksum(json)}",${json.slice(1)}`);
  return `#/run/v${/"v":(\d+)/.exec(json)?.[1] ?? DOCUMENT_VERSION}.${payload}`;
}

/** Returns valid links of very different runs: a built-in scenario, one with added commands, and a custom document. */
export async function validLinks(): Promise<readonly string[]> {
  const scenario = must(libraryDoc('first-light'), 'first-light');
  const withUserCommand: ScenarioDoc = {
    ...scenario,
    commands: [...scenario.commands, { at: 70_000_000, do: 'kill', process: 'store-1' }],
  };
  const customScenario: ScenarioDoc = {
    ...withUserCommand,
    id: 'mine',
    title: 'Mine',
    beats: scenario.beats.slice(0, 3),
  };
  const viewpoint = { at: 12_500_000, selection: 'region:3' };
  const links = [
    await encodeLink(scenario, viewpoint),
    await encodeLink(withUserCommand, viewpoint),
    await encodeLink(customScenario),
    await encodeLink({ ...scenario, seed: 99 }),
    await encodeLink(scenario, viewpoint, { steps: 5, digits: [1, 2, 3, 63, 0] }),
  ];
  return links.map((link) => (link.ok ? link.value : link.error));
}

/** Returns `count` corrupted links, cycling through every kind of corruption. The same random stream gives the same links. */
export async function badLinks(rng: Rng, count: number): Promise<readonly BadLink[]> {
  const intactLinks = await validLinks();
  const bombs = await bombLinks();
  const json = JSON.stringify(omitDefaults(must(libraryDoc('owner-switch'), 'owner-switch')));
  const corruptions: readonly (readonly [string, (link: string) => string | Promise<string>])[] = [
    ['characters changed', (link) => changed(rng, link)],
    ['cut short', (link) => link.slice(0, rng.below(link.length))],
    ['begun late', (link) => link.slice(rng.below(link.length))],
    ['characters added', (link) => added(rng, link)],
    ['a piece lost', (link) => without(rng, link)],
    ['a piece twice', (link) => twice(rng, link)],
    ['two links in one', (link) => link.slice(0, rng.below(link.length)) + pick(rng, intactLinks)],
    ['bits of the payload flipped', (link) => flipped(rng, link)],
    ['noise as payload', () => RUN_LINK_PREFIX + noise(rng, 1 + rng.below(2_000))],
    ['parameters', (link) => `${link}${pick(rng, ['?', '&'])}${parameters(rng)}`],
    ['another version', (link) => link.replace(RUN_LINK_PREFIX, `#/run/v${rng.next()}.`)],
    [
      'a signed document of nonsense',
      () => linkWithPayload(ascii(JSON.stringify({ doc: nonsense(rng, json) }))),
    ],
    ['longer than links are read', (link) => link + noise(rng, LIMITS.linkChars)],
  ];
  // A few decompression bombs are enough, since each costs as much as a hundred other links.
  const made: BadLink[] = bombs.map((link) => ({ kind: 'a bomb', link }));
  for (let i = made.length; i < count; i++) {
    const [kind, damage] = must(corruptions[i % corruptions.length], 'a kind of damage');
    made.push({ kind, link: await damage(pick(rng, intactLinks)) });
  }
  return made;
}

/** Returns short links that expand hugely: megabytes of one letter, very long lists, and very deep nesting. */
async function bombLinks(): Promise<readonly string[]> {
  const repeatedJsonArray = (length: number, one: string) =>
    `[${Array.from({ length }, () => one).join(',')}]`;
  return Promise.all(
    [
      `{"doc":"${'a'.repeat(20_000_000)}"}`,
      `{"doc":${'['.repeat(400_000)}${']'.repeat(400_000)}}`,
      `{"doc":${'{"v":'.repeat(150_000)}1${'}'.repeat(150_000)}}`,
      `{"doc":{"v":1,"id":"x","commands":${repeatedJsonArray(30_000, '{"at":1,"do":"resignOwner"}')}}}`,
      `{"doc":{"v":1,"id":"x","cluster":{"splitKeys":${repeatedJsonArray(200_000, '"k"')}}}}`,
      `{"doc":{"v":1,"id":"x","title":"${'\\u0000'.repeat(150_000)}"}}`,
    ].map(linkWithPayload),
  );
}

function changed(rng: Rng, link: string): string {
  let out = link;
  for (let n = 1 + rng.below(4); n > 0; n--) {
    const offset = rng.below(out.length);
    out = out.slice(0, offset) + String.fromCharCode(33 + rng.below(94)) + out.slice(offset + 1);
  }
  return out;
}

function added(rng: Rng, link: string): string {
  const offset = rng.below(link.length + 1);
  return link.slice(0, offset) + pick(rng, UNUSUAL_STRINGS).repeat(1 + rng.below(3)) + link.slice(offset);
}

function without(rng: Rng, link: string): string {
  const offset = rng.below(link.length);
  return link.slice(0, offset) + link.slice(offset + 1 + rng.below(20));
}

function twice(rng: Rng, link: string): string {
  const offset = rng.below(link.length);
  const end = offset + 1 + rng.below(60);
  return link.slice(0, end) + link.slice(offset, end) + link.slice(end);
}

function flipped(rng: Rng, link: string): string {
  const query = link.indexOf('?');
  if (!link.startsWith(RUN_LINK_PREFIX)) return changed(rng, link);
  const bytes = Uint8Array.fromBase64(
    link.slice(RUN_LINK_PREFIX.length, query < 0 ? undefined : query),
    BASE64URL,
  );
  for (let n = 1 + rng.below(3); n > 0; n--) {
    const offset = rng.below(bytes.length);
    bytes[offset] = (bytes[offset] ?? 0) ^ (1 << rng.below(8));
  }
  return RUN_LINK_PREFIX + bytes.toBase64(BASE64URL);
}

function noise(rng: Rng, length: number): string {
  const bytes = new Uint8Array(Math.ceil((length * 3) / 4));
  for (let i = 0; i < bytes.length; i++) bytes[i] = rng.next() & 0xff;
  return bytes.toBase64(BASE64URL).slice(0, length);
}

function parameters(rng: Rng): string {
  const value = () =>
    pick(rng, ['', '-1', '1e9', 'NaN', '9'.repeat(30), '%3A', '<b>', 'region:', '7', '5s', '1h']);
  const name = () => pick(rng, ['seed', 't', 'sel', 'sel', 'fp', '__proto__', 'embed', '']);
  return Array.from({ length: 1 + rng.below(4) }, () => `${name()}=${value()}`).join('&');
}

/** Returns a document with some of its values replaced by invalid ones. */
function nonsense(rng: Rng, json: string): unknown {
  const scenario: unknown = JSON.parse(json);
  for (let n = 1 + rng.below(3); n > 0; n--) spoil(rng, scenario);
  return scenario;
}

function spoil(rng: Rng, value: unknown): void {
  if (typeof value !== 'object' || value === null) return;
  const names = Object.keys(value);
  if (names.length === 0) return;
  const name = pick(rng, names);
  const childValue: unknown = Reflect.get(value, name);
  if (typeof childValue === 'object' && childValue !== null && rng.chance(3, 4))
    return spoil(rng, childValue);
  const wrongValues = [
    null,
    -1,
    1e308,
    0x1000_0000_0000_0000,
    0.1,
    '',
    '\u0000',
    [],
    {},
    true,
    'x'.repeat(5_000),
    [[[]]],
  ];
  const mutationKind = rng.below(8);
  if (mutationKind === 0) Reflect.set(value, 'constructor', childValue);
  else if (mutationKind === 1) Reflect.deleteProperty(value, name);
  else Reflect.set(value, name, pick(rng, wrongValues));
}

function pick<T>(rng: Rng, from: readonly T[]): T {
  const picked = from[rng.below(from.length)];
  assert(picked !== undefined, 'nothing to pick from');
  return picked;
}
