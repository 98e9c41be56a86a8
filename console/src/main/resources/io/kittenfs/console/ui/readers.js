// Who else can read what is put under a name. The store knows that for every caller; a failure is never "nobody".

import { nameList } from './controls.js';
import { ask } from './api.js';

/** @typedef {{open: string[], shared: string[]}} Readers the keys that anybody can read, and those that a link opens */

/** Even the longest keys fit into one request. */
const KEYS_PER_REQUEST = 500;

/** @type {Readers} */
export const NOBODY = { open: [], shared: [] };

/** @type {(keys: string[]) => Promise<Readers>} */
export const readersOf = async (keys) => {
  /** @type {Readers} */
  const all = { open: [], shared: [] };
  for (let start = 0; start < keys.length; start += KEYS_PER_REQUEST) {
    const some = await ask('POST', '/kv:move?dry_run=true', { readers: keys.slice(start, start + KEYS_PER_REQUEST) });
    all.open.push(...some.open);
    all.shared.push(...some.shared);
  }
  return all;
};

/** @type {(now: Readers, known: Readers) => boolean} */
export const hasMoreReaders = (now, known) => {
  const [open, shared] = [new Set(known.open), new Set(known.shared)];
  return now.open.some((key) => !open.has(key)) || now.shared.some((key) => !shared.has(key));
};

/** @type {(readers: Readers, folder?: string) => import('./dom.js').Child} for a question */
export const readerLists = ({ open, shared }, folder) => [
  nameList('Will be public, so anybody can read them', open, folder),
  nameList('Will be shared, so whoever has the link can read them', shared, folder),
];
