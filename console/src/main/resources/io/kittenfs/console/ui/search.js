// Finds files below a folder by a part of their name.

import { h, show } from './dom.js';
import { button } from './controls.js';
import { counted, number, reason } from './format.js';
import { pages } from './api.js';
import { prefixesWithin } from './login.js';
import { MAX_ITEMS, contains, isInternal, isMarker, nameOf } from './folder.js';

/**
 * Returns a function that searches into a listing, and ends the search before.
 * @type {(listing: import('./listing.js').Listing, visit: import('./console.js').Visit, text: string) => () => Promise<void>}
 */
export const searcher = (listing, { caller, path, left }, text) => {
  const remark = h('div.row.quiet');
  listing.element.before(remark);
  let latest = new AbortController();
  return async () => {
    latest.abort();
    const own = (latest = new AbortController());
    const progress = h('span', { role: 'status' }, 'Searching…');
    /** @type {import('./folder.js').Item[]} */
    const found = [];
    let seen = 0;
    let end = '';
    const figures = () => `${number(found.length)} found in ${counted(seen, 'object')}`;
    show(
      remark,
      progress,
      button('Stop', () => own.abort()),
    );
    try {
      for (const prefix of prefixesWithin(caller, path)) {
        for await (const page of pages({ prefix }, AbortSignal.any([left, own.signal]))) {
          const files = page.keys.filter((value) => !isMarker(value) && !isInternal(value.key));
          const hits = files
            .filter(({ key }) => contains(nameOf(key), text))
            .map((value) => ({ key: value.key, value }));
          seen += files.length;
          found.push(...hits);
          if (hits.length && page.next) listing.set(found, false);
          show(progress, `Searching: ${figures()}…`);
          if (found.length >= MAX_ITEMS) own.abort();
        }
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
