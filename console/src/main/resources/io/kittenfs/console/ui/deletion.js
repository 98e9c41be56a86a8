// Deletes files and folders, and brings them back.

import {confirm, notice} from './controls.js';
import {counted, duration, reason, size} from './format.js';
import {ask, changeMany, hasStatus, inParallel, send, url, valueOf} from './api.js';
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
    if (item.marker) await action({key: item.marker.key, value: item.marker});
  }).catch(failure => {
    throw new Error(`${reason(failure)}${done ? ` Before that, ${verb} ${counted(done, 'file')}.` : ''}`);
  }).finally(changed);
  return done;
};

/** @type {(count: number, items: Item[]) => string} */
const amount = (count, items) => (count === 0 && items.every(item => item.marker) ? counted(items.length, 'empty bucket') : counted(count, 'file'));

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
    : changeMany('POST', url('/kv:undo', {prefix: key, since: `${Date.now() - deletedAt + 1000}ms`}), 'restored')));
  notice(done >= expected ? `Restored ${amount(done, items)}.`
    : `Restored only ${done} of ${counted(expected, 'file')}. The others exist again, or are no longer kept.`);
}

/**
 * Asks first if folders hide how much that is, and for a typed word if it may be for good.
 * @param {Item[]} items
 */
export async function remove(items) {
  /** @type {ClusterStatus} */
  const {keep_deleted_seconds: kept = 0, problems} = await ask('GET', '/').catch(() => ({problems: []}));
  const canUndo = kept > 0 && !problems.some(problem => problem.type === 'disk-nearly-full');
  const action = async () => {
    const began = Date.now();
    const done = await changeAll(items, 'deleted', ({key, value}) => (value
      ? countOne(send('DELETE', valueOf(key)), 404) : changeMany('DELETE', url('/kv', {prefix: key}), 'deleted')));
    notice(`Deleted ${amount(done, items)}.`, kept > 0 ? () => restore(items, done, began) : undefined);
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
    content: `That is ${size(total.bytes)}. ${canUndo ? `You can undo it for ${duration(kept)}.` : 'It may be for good: undo is off, or a disk is nearly full.'}`,
    word: !canUndo && 'delete',
    label: 'Delete',
    isDangerous: true,
    action,
  });
}
