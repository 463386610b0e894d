import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';

const FOLDER = new URL('cards/', import.meta.url);

/** The rules whose explanations are recorded. The first line of each file is the kind of violation that its cards lead to. */
export const RECORDED = readdirSync(FOLDER)
  .sort()
  .map((name) => {
    const file = new URL(name, FOLDER);
    const text = readFileSync(file, 'utf8');
    return { rule: path.basename(name, '.txt'), file, text, kind: text.slice(0, text.indexOf('\n')) };
  });
