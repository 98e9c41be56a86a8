// Finds, creates and deletes buckets. One exists as long as it has files or settings.

import { counted, reason } from './format.js';
import { ask, hasStatus, inParallel, send, url } from './api.js';

/** @typedef {Partial<Record<'quota_bytes' | 'quota_objects' | 'versioning' | 'keep_versions' | 'lock_days' | 'like', string>>} Settings a missing one stays as it is */

/** For each question that deletes a whole bucket. */
export const SETTINGS_GO =
  'The settings of a bucket, such as public access and quota, are removed. Undo brings back only the objects.';

/** @param {string} bucket its name, or its folder */
const pathOf = (bucket) => `/kv:buckets/${encodeURIComponent(bucket.replace(/\/$/, ''))}`;

/** @type {(failure: unknown) => undefined} */
const unlessMissing = (failure) => {
  if (!hasStatus(failure, 404)) throw failure;
};

/** @type {(signal?: AbortSignal, maxPages?: number) => Promise<BucketPage>} */
export const listBuckets = async (signal, maxPages = Infinity) => {
  /** @type {BucketPage} */
  const all = { buckets: [], next: null };
  do {
    /** @type {BucketPage} */
    const page = await ask('GET', url('/kv:buckets', { after: all.next }), undefined, { signal });
    all.buckets.push(...page.buckets);
    all.next = page.next;
  } while (all.next && --maxPages > 0);
  return all;
};

/** @type {(bucket: string) => Promise<Bucket | undefined>} */
export const findBucket = (bucket) => ask('GET', pathOf(bucket)).catch(unlessMissing);

/** @type {(failure: unknown) => undefined} for a fact that is not for this caller. No answer stays a failure */
export const unlessHidden = (failure) => {
  if (![400, 403, 404].some((status) => hasStatus(failure, status))) throw failure;
};

/** @type {(folders: string[]) => Promise<string[]>} the public prefixes in them, which outlast their objects */
export const publicNamesIn = async (folders) => {
  /** @type {string[]} */
  const open = [];
  await inParallel([...new Set(folders.map((key) => key.split('/', 1)[0]))], async (name) => {
    const { read = [], patterns = [] } = (await findBucket(name).catch(unlessHidden))?.settings?.public_folders ?? {};
    open.push(...read, ...patterns);
  });
  return open.filter((prefix) => folders.some((folder) => prefix.startsWith(folder)));
};

/** @type {(bucket: string, settings?: Settings) => Promise<unknown>} fails if it exists */
export const createBucket = (bucket, settings = {}) => send('POST', url(pathOf(bucket), settings));

/** @type {(bucket: string, part: 'quota' | 'versions', settings: Settings) => Promise<unknown>} */
export const setBucket = (bucket, part, settings) => send('PUT', url(`${pathOf(bucket)}/${part}`, settings));

/** @type {(bucket: string) => Promise<unknown>} an empty one, with its settings */
export const deleteBucket = (bucket) => send('DELETE', pathOf(bucket)).catch(unlessMissing);

/**
 * Deletes the buckets whose files were all deleted or moved, so that no later one inherits their settings.
 * @type {(folders: string[]) => Promise<string>} tells which are left, and why; empty if none is. Fails without an answer
 */
export const deleteEmptied = async (folders) => {
  /** @type {string[]} */
  const left = [];
  await inParallel(folders, (folder) =>
    deleteBucket(folder).catch((failure) => {
      if (hasStatus(failure, 0)) throw failure;
      const isCertain = hasStatus(failure, 403) || hasStatus(failure, 409);
      // The server speaks only of this request, not of the files.
      const cause = reason(failure).replace(' Nothing was changed.', '');
      left.push(
        `The bucket ${folder.slice(0, -1)} ${isCertain ? 'still exists' : 'may still exist'}, with its settings. ${cause}`,
      );
    }),
  );
  return left.length > 1
    ? `${left[0]} Check ${counted(left.length - 1, 'other')} under Buckets, too.`
    : (left[0] ?? '');
};
