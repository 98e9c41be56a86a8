// The content of a folder: how it is read, sorted and measured.

import { ask, hasStatus, pages, send, url, valueOf } from './api.js';
import { createBucket, listBuckets } from './directory.js';
import { covers, prefixesWithin } from './login.js';

/** @typedef {{key: string, value?: Value, usage?: Usage, deleted?: Value[]}} Item a file with its value, or a folder; a deleted one has its files, the newest first */
/** @typedef {{items: Item[], exists: boolean, hasMore: boolean}} Part of a list */
/** @typedef {{keys: number, bytes: number}} Usage */
/** @typedef {{column: 'name' | 'size' | 'time', isDescending: boolean}} Order */

/** The most items that the page holds in memory. */
export const MAX_ITEMS = 250_000;

const NAMES = new Intl.Collator('en', { numeric: true });

export const BUCKET_NAME = '[a-z0-9][a-z0-9.\\-]{1,61}[a-z0-9]';

export const OUTSIDE_BUCKETS =
  'S3 programs find nothing outside a bucket. A bucket has 3 to 63 lower-case letters, digits, dots and hyphens.';

const BUCKET = new RegExp(`^${BUCKET_NAME}/$`);
const BUCKET_MARKERS = '.s3/buckets/';

/** @param {string} key */
export const folderOf = (key) => key.slice(0, key.lastIndexOf('/') + 1);

/** @param {string} key of a file or a folder */
export const parentOf = (key) => folderOf(key.slice(0, -1));

/** @param {string} key of a file or a folder */
export const nameOf = (key) => key.slice(parentOf(key).length).replace(/(?<=.)\/$/s, '');

/** @param {string} folder */
export const isBucket = (folder) => BUCKET.test(folder);

/** @param {Item} item */
export const isWholeBucket = ({ key, value }) => !value && isBucket(key);

/** @param {string} key */
export const isInternal = (key) => key.startsWith('.s3/');

/**
 * Whether this is the empty value that lets an empty folder exist, as S3 programs expect it.
 * @param {Value} value
 */
export const isMarker = ({ key, size }) => size === 0 && (key.endsWith('/') || key.startsWith(BUCKET_MARKERS));

/** @param {string} folder */
export const createFolder = (folder) =>
  isBucket(folder)
    ? createBucket(folder)
    : send('PUT', valueOf(folder), {
        headers: { 'If-None-Match': '*', 'Content-Type': 'application/x-directory' },
        body: '',
      }).catch((failure) => Promise.reject(hasStatus(failure, 412) ? new Error('That name exists already.') : failure));

/** @type {(key: string, parameters?: import('./api.js').Parameters) => Promise<Value | undefined>} */
export const lookUp = async (key, parameters) => {
  const {
    keys: [first],
  } = await ask('GET', url('/kv', { prefix: key, limit: 1, ...parameters }));
  return first?.key === key ? first : undefined;
};

/** @param {Item} item */
export const timeOf = ({ value, deleted }) => (value ?? deleted?.[0])?.deleted_at ?? value?.modified_at;

/** @type {(item: Item) => import('./icons.js').Icon} */
export const kindOf = ({ value }) => {
  if (!value) return 'folder';
  const [family] = value.content_type.split('/');
  if (family === 'image' || family === 'video' || family === 'audio' || family === 'text') return family;
  if (/[/+](json|xml|yaml|toml|javascript)\b/.test(value.content_type)) return 'text';
  if (/\.(png|jpe?g|gif|webp|avif|bmp)$/i.test(value.key) && value.content_type.endsWith('/octet-stream'))
    return 'image';
  if (/\.(mp4|m4v|mov|webm|mkv)$/i.test(value.key)) return 'video';
  if (/\.(mp3|m4a|flac|ogg|opus|wav)$/i.test(value.key)) return 'audio';
  return /\.(zip|tar|t?gz|xz|zst|bz2|7z|iso)$/i.test(value.key) ? 'archive' : 'file';
};

/**
 * The items of a page. S3 programs mark a folder with an empty value, which is no file in it.
 * @type {(page: KeyPage, prefix: string) => Item[]}
 */
const itemsOf = (page, prefix) => [
  ...(page.prefixes ?? []).map((key) => ({ key })),
  ...page.keys
    .filter((value) => value.key !== folderOf(prefix) || value.size > 0)
    .map((value) => ({ key: value.key, value })),
];

/**
 * What is directly in a folder, as far as the caller may see it.
 * @type {(caller: Caller, prefix: string, signal?: AbortSignal) => AsyncGenerator<Part, void>}
 */
export const contents = async function* (caller, prefix, signal) {
  if (!covers(caller, prefix))
    return yield { items: prefixesWithin(caller, prefix).map((key) => ({ key })), exists: true, hasMore: false };
  const seen = new Set();
  for await (const page of pages({ prefix, delimiter: '/' }, signal)) {
    const items = itemsOf(page, prefix).filter(({ key }) => prefix || !isInternal(key));
    page.prefixes?.forEach((key) => seen.add(key));
    // A bucket can exist without a file.
    if (!prefix && !page.next)
      (await listBuckets(signal)).buckets.forEach(
        ({ name }) => seen.has(`${name}/`) || items.push({ key: `${name}/` }),
      );
    yield { items, exists: items.length + page.keys.length > 0, hasMore: Boolean(page.next) };
  }
};

/** @type {typeof contents} the deleted files below a prefix */
export const deleted = async function* (caller, path, signal) {
  for (const prefix of prefixesWithin(caller, path)) {
    for await (const page of pages({ prefix, deleted: true }, signal))
      yield {
        items: itemsOf(page, prefix).filter(({ key }) => prefix || !isInternal(key)),
        exists: true,
        hasMore: Boolean(page.next),
      };
  }
};

/**
 * Folders come first, unless they are deleted.
 * @type {(items: Item[], order: Order) => Item[]}
 */
export const sorted = (items, { column, isDescending }) => {
  /** @param {Item} item */
  const rank = (item) =>
    column === 'size' ? (item.value?.size ?? item.usage?.bytes ?? 0) : Date.parse(timeOf(item) ?? '') || 0;
  return items
    .map((item) => ({ item, isFile: item.value || item.deleted ? 1 : 0, rank: column === 'name' ? 0 : rank(item) }))
    .sort(
      (one, other) =>
        one.isFile - other.isFile ||
        (isDescending ? -1 : 1) *
          (column === 'name' ? NAMES.compare(one.item.key, other.item.key) : one.rank - other.rank),
    )
    .map(({ item }) => item);
};

/** @type {(values: Value[], before?: Usage) => Usage} */
export const usageOf = (values, before = { keys: 0, bytes: 0 }) =>
  values
    .filter((value) => !isMarker(value))
    .reduce(({ keys, bytes }, { size }) => ({ keys: keys + 1, bytes: bytes + size }), before);

/**
 * What a folder holds, by listing all of it.
 * @param {string} prefix
 * @param {AbortSignal} signal
 */
export async function usage(prefix, signal) {
  let total = usageOf([]);
  for await (const page of pages({ prefix }, signal)) total = usageOf(page.keys, total);
  return total;
}
