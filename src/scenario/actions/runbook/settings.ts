import { realOptionOf } from '../../../model/settings/real-options.ts';
import { isAtRealScale, simulatedTextOf, type SettingAction } from '../../document/real-values.ts';
import { note, PD_CTL, PD_CTL_SOURCE } from './real-command.ts';
import type { Lines, RealCluster, RealCommands } from './real-command.ts';

/** The real commands that change a setting of PD or TiKV. */
export const SETTING_COMMANDS: RealCommands = {
  pdConfig: {
    source: `${PD_CTL_SOURCE}/config_command.go, store_command.go`,
    write: (action, cluster) => {
      const [{ name }, { words }] = [action, cluster];
      const value = realValueOf(action, cluster);
      if (value === null) return null;
      if (name === 'store-limit')
        return {
          backup: [note(words.recordLimits), `${PD_CTL} store limit`],
          steps: [...value.notes, `${PD_CTL} store limit all ${value.text}`],
          checks: [[`${PD_CTL} store limit`, words.expect.value(name)]],
          undo: [
            `${PD_CTL} store limit all <previous limit of most stores>`,
            note(words.restoreLimits),
            `${PD_CTL} store limit <store id> <previous add-peer limit> add-peer`,
            `${PD_CTL} store limit <store id> <previous remove-peer limit> remove-peer`,
          ],
        };
      const show = `${PD_CTL} config show`;
      const restore = `${PD_CTL} config set ${name} <previous ${name}>`;
      const backup = [note(words.recordValue(name)), show];
      const steps = [...value.notes, `${PD_CTL} config set ${name} ${value.text}`];
      const ready = [[show, words.expect.value(name)]] as const;
      if (name !== 'max-store-down-time' || !isLowered(action, cluster))
        return { backup, steps, checks: ready, undo: [restore] };
      // The short time holds for every store, so it must not outlast the repair.
      return {
        backup,
        steps,
        ready,
        ifLasting: [
          `${PD_CTL} region check down-peer`,
          note(words.waitUntil(words.expect.noDownPeers)),
          note(words.restoreDownTime),
          restore,
        ],
        checks: [[show, words.expect.restored(name)]],
        undo: [restore],
      };
    },
  },
  storeConfig: {
    source: 'tikv: src/server/status_server/mod.rs, which SET CONFIG calls too; docs: dynamic-config.md',
    write: (action, cluster) => {
      const [{ name, store }, { isRaw, words }] = [action, cluster];
      const value = realValueOf(action, cluster);
      if (value === null) return null;
      const address = `<status address of ${store === undefined ? 'the store' : `store-${store}`}>`;
      const show = isRaw
        ? `curl http://${address}/config`
        : `SHOW CONFIG WHERE type = 'tikv' AND name = '${name}';`;
      const set = (to: string) =>
        isRaw
          ? [
              ...(store === undefined ? [note(words.eachStore)] : []),
              `curl -X POST http://${address}/config -d '{"${name}":"${to}"}'`,
            ]
          : [`SET CONFIG ${store === undefined ? 'tikv' : `"${address}"`} \`${name}\` = '${to}';`];
      return {
        backup: [note(words.recordValue(name)), show],
        steps: [...value.notes, ...set(value.text)],
        ifLasting: [note(words.editConfig)],
        checks: [[show, words.expect.value(name)]],
        undo: set(`<previous ${name}>`),
      };
    },
  },
};

/**
 * Returns what a real command sets. That is the action's value only if it is a real one and within the safe range. Otherwise it is a
 * placeholder, and a note gives the reason, the real default and the safe range. Null if the value is malformed.
 */
function realValueOf(
  { name, value, scale }: SettingAction,
  { scenario, words }: RealCluster,
): { readonly text: string; readonly notes: Lines } | null {
  const { read, text, legal, safe, default: realDefault } = realOptionOf(name);
  const number = read(value);
  if (number === null) return null;
  const isWithin = ([min, max]: readonly [number, number]) => number >= min && number <= max;
  const isReal = scale === 'real' || isAtRealScale(name, scenario);
  if (isReal && isWithin(safe)) return { text: text(number), notes: [] };
  const reason = isWithin(legal) ? 'unsafe' : 'illegal';
  return {
    text: `<new ${name}>`,
    notes: [
      note(words.notPrinted[isReal ? reason : 'simulated'](value.trim().replaceAll(/\s+/g, ' '))),
      note(words.chooseValue(name, text(realDefault), text(safe[0]), text(safe[1]))),
    ],
  };
}

function isLowered(action: SettingAction, { scenario }: RealCluster): boolean {
  const { read, valueIn } = realOptionOf(action.name);
  return (read(simulatedTextOf(action, scenario)) ?? Infinity) < valueIn(scenario.config);
}
