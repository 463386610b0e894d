import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';

/**
 * The ids that GitHub gives to the headings of a page.
 *
 * @param {string} markdown
 */
export function anchorsOf(markdown) {
  return [...withoutCode(markdown).matchAll(/^#+ (.+)$/gm)].map(([, heading = '']) =>
    heading
      .toLowerCase()
      .replaceAll(/[^\w -]/g, '')
      .replaceAll(' ', '-'),
  );
}

/** @param {string} markdown */
function withoutCode(markdown) {
  return markdown.replaceAll(/^```[^]*?^```/gm, '');
}

/**
 * Relative links and pictures of a page that lead to no file within `folder`, or to no heading.
 *
 * @param {string} folder
 * @param {string} page its path from `folder`
 * @returns {string[]}
 */
export function deadLinks(folder, page) {
  const text = withoutCode(readFileSync(path.join(folder, page), 'utf8')).replaceAll(/`[^`\n]*`/g, '');
  return [...text.matchAll(/\]\((?!\w+:)([^)#\s]*)(?:#([^)\s]*))?\)/g)].flatMap(([link, to = '', anchor]) => {
    const target = to === '' ? page : path.join(path.dirname(page), to);
    const file = path.join(folder, target);
    const isThere =
      !target.startsWith('..') &&
      existsSync(file) &&
      (anchor === undefined || anchorsOf(readFileSync(file, 'utf8')).includes(anchor));
    return isThere ? [] : `${page}: ${link.slice(2, -1)}`;
  });
}
