import type { ReactNode } from 'react';
import {
  PICTURE_IDS,
  RIBBON_STYLES,
  type CaptionPicture,
  type PictureDetail,
  type PictureId,
} from '../../model/picture.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { panesOfPicture, PICTURES, withPane } from '../../scenario/pictures/catalog.ts';
import { RULES_GUARDED_BY_CHECKS } from '../../scenario/rules/index.ts';
import { upstreamRegions } from '../base/lookup.ts';
import { refOfTrack } from '../base/refs.ts';
import { usePage, useUi } from '../state/context.ts';
import { timelinePictureOf } from '../state/picture-in-view.ts';
import { ruleById, ruleToExplain } from '../state/rules.ts';
import type { UiState } from '../state/store.ts';
import { useNames } from '../state/use-names.ts';
import { say, translateRule } from '../strings/index.ts';
import { diagramSubjectFor } from '../subjects/for-story.ts';
import { Select } from '../widgets/controls.tsx';
import { targetName } from './caption-targets.ts';
import { PictureRangeField } from './picture-range-field.tsx';
import { useTrackIds } from './use-track-ids.ts';

interface Props {
  readonly run: ScenarioDoc;
  /** The caption's own picture; undefined if it keeps that of the caption before. */
  readonly picture: CaptionPicture | undefined;
  /** The label of the choice to keep the picture before. Without it, a picture has to be chosen. */
  readonly keptLabel?: string;
  readonly onChange: (picture: CaptionPicture | undefined) => void;
}

const RULE_IDS = RULES_GUARDED_BY_CHECKS.map(({ id }) => id).sort();

/** The controls that choose a caption's picture: which one, its parameters, and what is drawn with it. */
export function PictureField({ run, picture, keptLabel, onChange }: Props) {
  const { store } = usePage();
  const offered = PICTURE_IDS.filter((id) => id === picture?.show || PICTURES[id].fits(run));
  return (
    <>
      <Labeled label={say.author.picture}>
        <Select<PictureId | ''>
          className="field max-w-[220px] text-2xs"
          data-picture-field=""
          value={picture?.show ?? ''}
          options={keptLabel === undefined ? offered : ['', ...offered]}
          labelOf={(id) => (id === '' ? (keptLabel ?? '') : say.author.pictures[id])}
          onChange={(id) => onChange(id === '' ? undefined : initialPicture(id, store.getState()))}
        />
      </Labeled>
      {picture !== undefined && <Parameters run={run} picture={picture} onChange={onChange} />}
      {picture !== undefined && <Options picture={picture} onChange={onChange} />}
    </>
  );
}

/** Returns a picture as it is first shown. Its parameters start from what the page shows. */
function initialPicture(show: PictureId, state: UiState): CaptionPicture {
  if (show === 'tracks') return timelinePictureOf(state);
  if (show !== 'rule') return { show };
  const likelyRules = [...(state.scenario?.rules.off ?? []), ruleToExplain(state) ?? ''];
  return { show, rule: likelyRules.find(ruleById) ?? 'R-FLUSH-LEADER' };
}

interface PartProps {
  readonly picture: CaptionPicture;
  readonly onChange: (picture: CaptionPicture) => void;
}

function Parameters({ run, picture, onChange }: PartProps & { run: ScenarioDoc }) {
  const regions = useUi(({ shown }) => upstreamRegions(shown?.regions ?? []).map(({ id }) => id));
  const changefeeds = useUi(({ shown }) => shown?.changefeeds.map(({ id }) => id) ?? []);
  const keys = run.commands.flatMap((each) => (each.do === 'put' || each.do === 'get' ? each.key : []));
  const subject = diagramSubjectFor(run, picture);
  const words = say.author;
  /** A menu for one field of the picture, if the picture has that field and there is a choice. '' stands for the field's default. */
  function menu<T extends string | number>(
    field: 'rule' | 'key' | 'region' | 'changefeed' | 'ribbons',
    value: T,
    choices: readonly T[],
    labelOf: (choice: T) => string = String,
  ) {
    const options = [...new Set([...choices, value])];
    if (!PICTURES[picture.show].fields.includes(field) || options.length < 2) return null;
    const { [field]: _, ...others } = picture;
    return (
      <Labeled label={words.pictureFields[field]}>
        <Select
          className="field max-w-[190px] text-2xs"
          value={value}
          options={options}
          labelOf={(choice) => (choice === '' ? words.pictureDefaults[field] : labelOf(choice))}
          onChange={(choice) => onChange(choice === '' ? others : { ...picture, [field]: choice })}
        />
      </Labeled>
    );
  }
  const isLog = subject.is === 'log' && picture.show === 'log';
  return (
    <>
      {menu('rule', picture.rule ?? '', picture.show === 'rule' ? RULE_IDS : ['', ...RULE_IDS], ruleLabel)}
      {menu('key', subject.is === 'clocks' ? (subject.key ?? '') : '', keys)}
      {picture.show === 'tracks' && <PictureRangeField picture={picture} onChange={onChange} />}
      {isLog && menu('region', subject.region, regions)}
      {!isLog &&
        picture.region !== undefined &&
        menu<number | ''>('region', picture.region, ['', ...regions])}
      {changefeeds.length > 1 && menu('changefeed', picture.changefeed ?? '', ['', ...changefeeds])}
      {menu('ribbons', picture.ribbons ?? '', ['', ...RIBBON_STYLES], (style) =>
        style === '' ? '' : words.ribbons[style],
      )}
    </>
  );
}

function ruleLabel(id: string): string {
  const rule = ruleById(id);
  return rule === null ? id : `${id}: ${translateRule(rule)}`;
}

/** The checkboxes for what is drawn around a picture, for the Timeline's tracks, and for the details that it conceals. */
function Options({ picture, onChange }: PartProps) {
  const names = useNames();
  const { panes, details } = PICTURES[picture.show];
  const tracks = [...new Set([...useTrackIds(picture), ...(picture.tracks ?? [])])];
  if (panes.length + details.length + tracks.length === 0) return null;
  const words = say.author;
  const conceal = (detail: PictureDetail, isConcealed: boolean) => {
    const { conceals: before = [], ...plain } = picture;
    const conceals = isConcealed ? [...before, detail] : before.filter((each) => each !== detail);
    onChange(conceals.length === 0 ? plain : { ...plain, conceals });
  };
  const chooseTrack = (track: string, isChosen: boolean) => {
    const { tracks: before = [], ...plain } = picture;
    const chosen = isChosen ? [...before, track] : before.filter((each) => each !== track);
    onChange(chosen.length === 0 ? plain : { ...plain, tracks: chosen });
  };
  return (
    <details className="self-center text-2xs text-ink-2 open:w-full">
      <summary className="cursor-pointer py-1">{words.pictureOptions}</summary>
      <Checkboxes
        label={words.alsoShow}
        options={panes}
        labelOf={(pane) => words.panes[pane]}
        checked={panesOfPicture(picture)}
        onChange={(pane, isDrawn) => onChange(withPane(picture, pane, isDrawn))}
      />
      <Checkboxes
        label={words.onlyTracks}
        options={tracks}
        labelOf={(track) => targetName(refOfTrack(track), names)}
        checked={picture.tracks ?? []}
        onChange={chooseTrack}
      />
      <Checkboxes
        label={words.conceal}
        options={details}
        labelOf={(detail) => words.details[detail]}
        checked={picture.conceals ?? []}
        onChange={conceal}
      />
    </details>
  );
}

function Checkboxes<T extends string>(props: {
  label: string;
  options: readonly T[];
  labelOf: (option: T) => string;
  checked: readonly T[];
  onChange: (option: T, isChecked: boolean) => void;
}) {
  if (props.options.length === 0) return null;
  return (
    <fieldset aria-label={props.label} className="flex flex-wrap items-center gap-x-3">
      <span aria-hidden="true">{props.label}</span>
      {props.options.map((option) => (
        <label key={option} className="flex min-h-6 items-center gap-1 text-ink">
          <input
            type="checkbox"
            className="accent-[var(--accent)]"
            checked={props.checked.includes(option)}
            onChange={({ target }) => props.onChange(option, target.checked)}
          />
          {props.labelOf(option)}
        </label>
      ))}
    </fieldset>
  );
}

function Labeled({ label, children }: { label: string; children: ReactNode }) {
  return (
    <label className="flex items-center gap-2 text-2xs whitespace-nowrap text-ink-2">
      {label}
      {children}
    </label>
  );
}
