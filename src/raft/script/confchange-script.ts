/** The confchange test suite, whose commands change one configuration. */
import { enterJoint, leaveJoint, simpleChange, type ChangedConfig } from '../confchange.ts';
import { fail, type Result } from '../../base/result.ts';
import { describeConfig } from '../membership-config.ts';
import { describeProgress } from '../progress.ts';
import { Tracker } from '../tracker.ts';
import { parseChanges } from './confchange-text.ts';
import type { Directive } from './datadriven.ts';

/** The commands that identify a script as part of the confchange suite. */
export const CONFCHANGE_COMMANDS: readonly string[] = ['simple', 'enter-joint', 'leave-joint'];

/**
 * The state of one confchange script. Its pretended last log index, at which new members are probed, grows by one with each command, even a
 * failed one.
 */
export class ConfChangeEnv {
  private readonly tracker = new Tracker({ maxInflightMsgs: 10, maxInflightBytes: Infinity });
  private lastIndex = 0;

  /** Runs one command and returns its output. */
  run(directive: Directive): string {
    const changedConfig = this.change(directive);
    const lastIndex = this.lastIndex++;
    if (!changedConfig.ok) return changedConfig.error;
    this.tracker.install(changedConfig.value, lastIndex);
    let text = `${describeConfig(this.tracker.config)}\n`;
    for (const pr of this.tracker.progress) {
      text += `${pr.id}: ${describeProgress(pr)}\n`;
    }
    return text;
  }

  private change(directive: Directive): Result<ChangedConfig> {
    const { config } = this.tracker;
    const changes = parseChanges(directive.input);
    if (!changes.ok) return changes;
    switch (directive.command) {
      case 'simple':
        return simpleChange(config, changes.value);
      case 'enter-joint': {
        const autoLeave = directive.args.some((arg) => arg.key === 'autoleave' && arg.values[0] === 'true');
        return enterJoint(config, autoLeave, changes.value);
      }
      case 'leave-joint':
        return changes.value.length > 0 ? fail('this command takes no input') : leaveJoint(config);
      default:
        return fail('unknown command');
    }
  }
}
