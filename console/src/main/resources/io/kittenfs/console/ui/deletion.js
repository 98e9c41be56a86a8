// Deletes files and folders, and brings them back.

import {h} from './dom.js';
import {confirm, notice, showFailure} from './controls.js';
import {counted, duration, reason, size} from './format.js';
import {ask, changeMany, hasStatus, inParallel, send, url, valueOf} from './api.js';
import {SETTINGS_GO, deleteEmptied, findBucket} from './directory.js';
import {isBucket, isWholeBucket} from './folder.js';
import {changed} from './live.js';

/** @import {Item} from './folder.js' */

/**
 * Returns how many files an action has changed; a failure says so, too.
 * @type {(items: Item[], verb: string, action: (item: Item) => Promise<number>) => Promise<number>}
 */
const changeAll = async (items, verb, action) => {
  let done = 0;
  await inParallel(items, async item => {
    const count = await action(item);
    done += count;
  }).catch(failure => {
    throw new Error(`${reason(failure)}${done ? ` Before that, ${verb} ${counted(done, 'object')}.` : ''}`);
  });
  return done;
};

/** @type {(count: number, items: Item[]) => string} */
const amount = (count, items) => (count === 0 && items.every(isWholeBucket) ? counted(items.length, 'empty bucket') : counted(count, 'object'));

/** @type {(request: Promise<unknown>, ...skipped: number[]) => Promise<number>} */
const countOne = (request, ...skipped) => request.then(() => 1, failure => {
  if (skipped.some(status => hasStatus(failure, status))) return 0;
  throw failure;
});

/**
 * @param {Item[]} items
 * @param {number} expected how many files they have
 * @param {number} deletedAt by Date.now(); files of folders that were deleted earlier stay deleted
 */
export async function restore(items, expected = items.length, deletedAt = 0) {
  const done = await changeAll(items, 'restored', ({key, value}) => (value
    ? countOne(send('POST', url('/kv:undo', {key}), {headers: {'If-None-Match': '*'}}), 404, 412)
    : changeMany('POST', url('/kv:undo', {prefix: key, since: `${Date.now() - deletedAt + 1000}ms`}), 'restored'))).finally(changed);
  if (done >= expected) notice(`Restored ${counted(done, 'object')}.`);
  else showFailure(`Restored only ${done} of ${counted(expected, 'object')}. The others exist again, or are no longer kept.`);
}

/** @type {(items: Item[]) => Promise<boolean>} whether all are known to be in buckets with versions */
const keepVersions = async items => {
  for (const folder of new Set(items.map(({key}) => key.slice(0, key.indexOf('/') + 1)))) {
    if (!isBucket(folder) || (await findBucket(folder).catch(() => undefined))?.settings?.versioning !== 'enabled') return false;
  }
  return true;
};

/**
 * Asks first if folders hide how much that is, and for a typed word if it may be for good.
 * @param {Item[]} items
 */
export async function remove(items) {
  /** @type {ClusterStatus} */
  const {keep_deleted_seconds: kept = 0, problems} = await ask('GET', '/').catch(() => ({problems: []}));
  const hasVersions = await keepVersions(items);
  const canUndo = hasVersions || (kept > 0 && !problems.some(problem => problem.type === 'disk-nearly-full'));
  const action = async () => {
    const began = Date.now();
    /** @type {string[]} */
    const emptied = [];
    let done = 0;
    let trouble;
    try {
      done = await changeAll(items, 'deleted', async item => {
        if (item.value) return countOne(send('DELETE', valueOf(item.key)), 404);
        const count = await changeMany('DELETE', url('/kv', {prefix: item.key}), 'deleted');
        if (isWholeBucket(item)) emptied.push(item.key);
        return count;
      });
    } finally {
      // Also if the files of other items are left.
      trouble = await deleteEmptied(emptied);
      await changed().catch(() => {});
      if (trouble && !done) showFailure(trouble);
    }
    if (done || !trouble) notice(`Deleted ${amount(done, items)}.`, (hasVersions || kept > 0) && done > 0 ? () => restore(items, done, began) : undefined, trouble);
  };
  if (canUndo && items.length <= 100 && items.every(item => item.value)) return action();
  const total = {keys: 0, bytes: 0};
  await inParallel(items, async ({key, value}) => {
    const {keys, bytes} = value ? {keys: 1, bytes: value.size} : await ask('DELETE', url('/kv', {prefix: key, dry_run: true}));
    total.keys += keys;
    total.bytes += bytes;
  });
  confirm({
    title: `Delete ${amount(total.keys, items)}`,
    content: [
      total.keys > 0 && h('p', {}, `That is ${size(total.bytes)}. `,
        hasVersions ? 'The bucket keeps them as old versions, so they can be put back, and still take space.'
          : canUndo ? `You can undo it for ${duration(kept)}.` : 'It may be for good: undo is off, or a disk is nearly full.'),
      items.some(isWholeBucket) && h('p', {}, SETTINGS_GO)],
    word: !canUndo && 'delete',
    label: 'Delete',
    isDangerous: true,
    action,
  });
}
