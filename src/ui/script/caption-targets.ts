import type { Frame } from '../../model/frame.ts';
import type { EntityRef } from '../../model/inspection.ts';
import type { Names } from '../../model/names.ts';
import type { CaptionPicture, PictureId } from '../../model/picture.ts';
import type { ScenarioCommand } from '../../scenario/document/document.ts';
import { SELECTION_PATTERN } from '../../scenario/link/viewpoint.ts';
import { PICTURES } from '../../scenario/pictures/catalog.ts';
import { pictureShows } from '../../scenario/pictures/targets.ts';
import { upstreamRegions } from '../base/lookup.ts';
import { refTo } from '../base/refs.ts';
import { asLine } from '../base/server-name.ts';
import { say } from '../strings/index.ts';

type Part = keyof typeof say.author.parts;

/** The most stores, Regions or values that the menu lists. Any other can be selected in the cluster diagram. */
const LISTED_MAX = 12;

const SCENE_PARTS: readonly Part[] = ['write:client', 'write:leader', 'write:count', 'write:loss'];

const PARTS: Partial<Record<PictureId, readonly Part[]>> = {
  tide: ['subscription:ended', 'subscription:scanning'],
  clocks: ['clocks:read', 'clocks:max-ts'],
  rule: ['clocks:read', 'accounts:sum', 'run:receipt'],
  log: ['entry:split', 'entry:prepare-merge'],
  sorter: ['sorter:watermark', 'sorter:sent', 'sorter:coming', 'sorter:early'],
  spans: ['spans:prepares', 'spans:orphan', 'spans:lags'],
  sink: ['sink:tapes', 'sink:lags', 'sink:sum'],
  copies: ['copies:upstream-figure', 'copies:downstream-figure'],
  accounts: ['accounts:sum'],
  histories: ['histories:now', 'histories:syncpoint', 'histories:safe', 'histories:at-risk'],
  relay: ['role:leader', 'role:relay', 'ribbons:paid', 'relay:bill'],
  views: ['sql:answer'],
  writes: SCENE_PARTS,
  election: SCENE_PARTS,
};

/** Returns what the editor offers a caption to point at: the parts of its picture, and the chart and watermarks, which bring theirs. */
export function targetsOffered(
  picture: CaptionPicture,
  frame: Frame | null,
  commands: readonly ScenarioCommand[],
): EntityRef[] {
  // The Timeline's tracks come from the engine (`useTrackIds`).
  if (frame === null || picture.show === 'tracks') return [];
  const { show } = picture;
  const stores = frame.stores.filter(({ cluster }) => cluster === 'upstream').slice(0, LISTED_MAX);
  const regions = upstreamRegions(frame.regions).slice(0, LISTED_MAX);
  // The clocks label a version with the first four characters of its value.
  const versions = commands.flatMap((each) => (each.do === 'put' ? `version:${each.value.slice(0, 4)}` : []));
  const hasTide = frame.changefeeds.length > 0;
  const entities = [
    ...stores.map(({ id }) => refTo.store(id)),
    ...frame.captures.map(({ process }) => refTo.process(process)),
    ...(hasTide ? regions.map(({ id }) => `tide:${id}`) : []),
    ...versions.slice(0, LISTED_MAX).filter((ref) => SELECTION_PATTERN.test(ref)),
    ...frame.streams.flatMap(({ id, views }) => views.map(({ name }) => refTo.view(id, name))),
  ];
  const canShowRegions = PICTURES[show].panes.includes('regions') || pictureShows(picture, refTo.region(1));
  return [
    ...(PARTS[show] ?? []),
    ...(canShowRegions ? regions.map(({ id }) => refTo.region(id)) : []),
    ...entities.filter((ref) => pictureShows(picture, ref)),
    'stage:chart',
    ...(hasTide ? ['stage:lag', 'tide:resolved-ts', 'tide:checkpoint'] : []),
  ];
}

/** Derives a display name from a reference alone, since its entity may not exist at the playhead. */
export function targetName(ref: EntityRef, names: Names): string {
  const words = say.author;
  const parts: Readonly<Record<string, string>> = words.parts;
  const [kind, id = ''] = ref.split(':');
  if (kind === 'version') return words.version(id);
  if (kind === 'tide' && /^\d+$/.test(id)) return words.resolvedTsOf(id);
  if (kind === 'process') return asLine(names.process(id));
  if (kind === 'az') return names.bareZone(id);
  return (
    parts[ref] ??
    asLine(
      ref
        .replace(/^peer:(\d+)@/, 'Region $1 · store ')
        .replace(/^region:/, 'Region ')
        .replace(':', ' '),
    )
  );
}
