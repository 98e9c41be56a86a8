// The content of a folder: how it is read, sorted and measured.

import {pages} from './api.js';

/** @typedef {{key: string, value?: Value, usage?: Usage}} Item a file with its value, or a folder */
/** @typedef {{keys: number, bytes: number}} Usage */
/** @typedef {{column: 'name' | 'size' | 'time', isDescending: boolean}} Order */

/** The most items that the page holds in memory. */
export const MAX_ITEMS = 250_000;

const NAMES = new Intl.Collator('en', {numeric: true});

/** @type {(prefix: string, page?: string) => string} */
export const linkTo = (prefix, page = 'keys') => `#/${page}/${encodeURIComponent(prefix)}`;

/** @param {string} key */
export const folderOf = key => key.slice(0, key.lastIndexOf('/') + 1);

/** @param {Item} item */
export const timeOf = ({value}) => value?.deleted_at ?? value?.modified_at;

/** @type {(item: Item) => import('./icons.js').Icon} */
export const kindOf = ({value}) => {
  if (!value) return 'folder';
  const [family] = value.content_type.split('/');
  if (family === 'image' || family === 'video' || family === 'audio' || family === 'text') return family;
  if (/[/+](json|xml|yaml|toml|javascript)\b/.test(value.content_type)) return 'text';
  return /\.(zip|tar|t?gz|xz|zst|bz2|7z|iso)$/i.test(value.key) ? 'archive' : 'file';
};

/**
 * The items of a page. S3 programs mark a folder with an empty value, which is no file in it.
 * @type {(page: KeyPage, prefix: string) => Item[]}
 */
export const itemsOf = (page, prefix) => [
  ...(page.prefixes ?? []).map(key => ({key})),
  ...page.keys.filter(value => value.key !== folderOf(prefix) || value.size > 0).map(value => ({key: value.key, value})),
];

/**
 * Folders come first.
 * @type {(items: Item[], order: Order) => Item[]}
 */
export const sorted = (items, {column, isDescending}) => {
  /** @param {Item} item */
  const rank = item => (column === 'size' ? item.value?.size ?? item.usage?.bytes ?? 0 : Date.parse(timeOf(item) ?? '') || 0);
  return items.map(item => ({item, isFile: item.value ? 1 : 0, rank: column === 'name' ? 0 : rank(item)}))
    .sort((one, other) => one.isFile - other.isFile
      || (isDescending ? -1 : 1) * (column === 'name' ? NAMES.compare(one.item.key, other.item.key) : one.rank - other.rank))
    .map(({item}) => item);
};

/**
 * What each folder directly below a prefix holds; the files beside them count for the prefix itself.
 * @param {string} prefix
 * @param {AbortSignal} signal
 */
export async function usage(prefix, signal) {
  /** @type {Map<string, Usage>} */
  const folders = new Map();
  for await (const page of pages({prefix}, signal)) {
    for (const {key, size} of page.keys) {
      const folder = key.slice(0, key.indexOf('/', prefix.length) + 1) || prefix;
      const {keys, bytes} = folders.get(folder) ?? {keys: 0, bytes: 0};
      folders.set(folder, {keys: keys + 1, bytes: bytes + size});
    }
  }
  return folders;
}
