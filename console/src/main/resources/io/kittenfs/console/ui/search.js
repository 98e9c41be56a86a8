// Finds files and folders below a folder by a part of their name.

import { h, show } from './dom.js';
import { button } from './controls.js';
import { counted, number, reason } from './format.js';
import { pages } from './api.js';
import { prefixesWithin } from './login.js';
import { listBuckets } from './directory.js';
import { MAX_ITEMS, folderOf, isInternal, isMarker, nameOf, parentOf } from './folder.js';
import { matcher } from './match.js';

/**
 * The folders of a key below a top one, without those of the key before it. A list has the keys of a folder together.
 * @type {(key: string, before: string, top: string) => string[]}
 */
const newFolders = (key, before, top) => {
  const folders = [];
  for (let folder = folderOf(key); folder.length > top.length && !before.startsWith(folder); folder = parentOf(folder))
    folders.push(folder);
  return folders;
};

/**
 * Returns a function that searches into a listing, and ends the search before.
 * @type {(listing: import('./listing.js').Listing, visit: import('./console.js').Visit, text: string) => () => Promise<void>}
 */
export const searcher = (listing, { caller, path, left }, text) => {
  const remark = h('div.row.quiet');
  listing.element.before(remark);
  const matches = matcher(text);
  let latest = new AbortController();
  return async () => {
    latest.abort();
    const own = (latest = new AbortController());
    const progress = h('span', { role: 'status' }, 'Searching…');
    /** @type {import('./folder.js').Item[]} */
    const found = [];
    let seen = 0;
    let [before, end] = ['', ''];
    const figures = () => `${number(found.length)} found in ${counted(seen, 'object')}`;
    show(
      remark,
      progress,
      button('Stop', () => own.abort()),
    );
    const signal = AbortSignal.any([left, own.signal]);
    try {
      for (const prefix of prefixesWithin(caller, path)) {
        for await (const page of pages({ prefix }, signal)) {
          const earlier = found.length;
          for (const value of page.keys.filter(({ key }) => !isInternal(key))) {
            for (const key of newFolders(value.key, before, folderOf(path)))
              if (matches(nameOf(key))) found.push({ key });
            before = value.key;
            if (isMarker(value)) continue;
            seen++;
            if (!value.key.endsWith('/') && matches(nameOf(value.key))) found.push({ key: value.key, value });
          }
          if (found.length > earlier && page.next) listing.set(found, false);
          show(progress, `Searching: ${figures()}…`);
          if (found.length >= MAX_ITEMS) own.abort();
        }
      }
      // A bucket can exist without a file.
      if (!path) {
        const keys = new Set(found.map(({ key }) => key));
        for (const { name } of (await listBuckets(signal)).buckets)
          if (matches(name) && !keys.has(`${name}/`)) found.push({ key: `${name}/` });
      }
    } catch (failure) {
      end = ` The search is incomplete. ${own.signal.aborted ? 'It was stopped.' : reason(failure)}`;
    }
    if (own !== latest) return;
    show(progress, `${figures()}.${end}`);
    show(remark, progress);
    listing.set(found, true);
  };
};
