import { fail, ok, type Result } from '../../base/result.ts';
import type { AzId } from '../../model/ids.ts';
import type { SimTime } from '../../model/time.ts';
import { inOrder } from '../document/commands.ts';
import type { ScenarioCommand, ScenarioDoc } from '../document/document.ts';
import { LIMITS } from '../document/limits.ts';
import { parseEdited } from '../document/parse.ts';
import { toSparse } from '../document/sparse.ts';
import { type Geography, moveZone, setDistance, setGeography } from './distances.ts';
import { addFeed, removeFeed, setRedo, setSpans, setSyncpoints, setTarget, type Target } from './feeds.ts';
import { type Load, setLoad, setReads, setRegions, setThreads } from './load.ts';
import { type Edited, type Refusal, withCluster } from './refusal.ts';
import { withCommands } from './renaming.ts';
import {
  addServer,
  addZone,
  removeServer,
  removeZone,
  type ServerKind,
  setLeaderZone,
  setReplicas,
} from './servers.ts';

/** What one control of the builder does. Distances are round trips. */
export type Edit =
  | { readonly do: 'addZone' | 'addFeed' }
  | { readonly do: 'removeZone' | 'clients'; readonly az: AzId }
  | { readonly do: 'leaders'; readonly az: AzId | null }
  | { readonly do: 'addServer'; readonly kind: ServerKind; readonly az: AzId }
  | { readonly do: 'removeServer'; readonly kind: ServerKind; readonly index: number }
  | { readonly do: 'regions' | 'replicas' | 'threads' | 'reads'; readonly value: number }
  | { readonly do: 'geography'; readonly geography: Geography }
  | { readonly do: 'moveZone'; readonly az: AzId; readonly us: number }
  | { readonly do: 'distance'; readonly between: readonly AzId[]; readonly us: number }
  | { readonly do: 'targetDistance' | 'length'; readonly us: number }
  | { readonly do: 'load'; readonly load: Load }
  | { readonly do: 'removeFeed'; readonly feed: string }
  | { readonly do: 'target'; readonly feed: string; readonly target: Target }
  | { readonly do: 'spans'; readonly feed: string; readonly value: number }
  | { readonly do: 'redo' | 'syncpoints'; readonly feed: string; readonly isOn: boolean }
  | { readonly do: 'addCommand'; readonly command: ScenarioCommand }
  | { readonly do: 'moveCommand'; readonly index: number; readonly at: SimTime }
  | { readonly do: 'removeCommand'; readonly index: number };

/** The builder's own reason, or the validator's line for a part of a document that the builder has no control for. */
export type WhyNot = { readonly refusal: Refusal } | { readonly line: string };

/** Quick enough to be asked for every control that is drawn. */
export function refusalOf(doc: ScenarioDoc, edit: Edit): Refusal | null {
  const next = edited(doc, edit);
  return typeof next === 'string' ? next : null;
}

/** The result has been read as a file would be, so a link or a file of it opens. */
export function applyEdit(doc: ScenarioDoc, edit: Edit): Result<ScenarioDoc, WhyNot> {
  const next = edited(doc, edit);
  if (typeof next === 'string') return fail({ refusal: next });
  const read = parseEdited(toSparse(next));
  return read.ok ? ok(read.value) : fail({ line: read.error });
}

function edited(doc: ScenarioDoc, edit: Edit): Edited {
  const { commands, config } = doc;
  switch (edit.do) {
    case 'addZone':
      return addZone(doc);
    case 'removeZone':
      return removeZone(doc, edit.az);
    case 'clients':
      return withCluster(doc, { clientAz: edit.az });
    case 'leaders':
      return setLeaderZone(doc, edit.az);
    case 'addServer':
      return addServer(doc, edit.kind, edit.az);
    case 'removeServer':
      return removeServer(doc, edit.kind, edit.index);
    case 'regions':
      return setRegions(doc, edit.value);
    case 'replicas':
      return setReplicas(doc, edit.value);
    case 'geography':
      return setGeography(doc, edit.geography);
    case 'moveZone':
      return moveZone(doc, edit.az, edit.us);
    case 'distance':
      return setDistance(doc, edit.between, edit.us);
    case 'targetDistance':
      return {
        ...doc,
        config: { ...config, net: { ...config.net, crossClusterUs: Math.floor(edit.us / 2) } },
      };
    case 'load':
      return setLoad(doc, edit.load);
    case 'threads':
      return setThreads(doc, edit.value);
    case 'reads':
      return setReads(doc, edit.value);
    case 'addFeed':
      return addFeed(doc);
    case 'removeFeed':
      return removeFeed(doc, edit.feed);
    case 'target':
      return setTarget(doc, edit.feed, edit.target);
    case 'spans':
      return setSpans(doc, edit.feed, edit.value);
    case 'redo':
      return setRedo(doc, edit.feed, edit.isOn);
    case 'syncpoints':
      return setSyncpoints(doc, edit.feed, edit.isOn);
    case 'length':
      return edit.us > LIMITS.untilUs ? 'limit' : { ...doc, untilUs: edit.us };
    case 'addCommand':
      return commands.length >= LIMITS.commands
        ? 'limit'
        : { ...doc, commands: inOrder([...commands, edit.command]) };
    case 'moveCommand':
      return {
        ...doc,
        commands: inOrder(commands.map((each, i) => (i === edit.index ? { ...each, at: edit.at } : each))),
      };
    case 'removeCommand':
      return withCommands(
        doc,
        commands.map((each, i) => (i === edit.index ? null : each)),
      );
  }
}
