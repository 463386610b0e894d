import type { ProcessHealth } from '../../model/frame.ts';
import { say } from '../strings/index.ts';

/** Returns the text beside a process's name: its role while it is up, else what is wrong with it. */
export function roleOrHealthText(health: ProcessHealth, role: string): string {
  return health === 'up' ? role : say.story.stage.health[health];
}
