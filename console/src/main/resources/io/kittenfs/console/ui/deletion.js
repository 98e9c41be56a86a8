// Deletes files and folders, and brings them back.

import { h } from './dom.js';
import { confirm, notice, showFailure } from './controls.js';
import { counted, duration, reason, size } from './format.js';
import { ask, changeMany, hasStatus, inParallel, send, url, valueOf } from './api.js';
import { SETTINGS_GO, deleteEmptied, findBucket } from './directory.js';
import { isBucket, isMarker, isWholeBucket } from './folder.js';
import { changed } from './live.js';
import { bytesOf, planOf, runSteps } from './plan.js';
import { mayRewrite } from './rights.js';

/** @import {Item} from './folder.js' */

/**
 * Returns how many files an action has changed; a failure says so, too.
 * @type {(items: Item[], verb: string, action: (item: Item) => Promise<number>) => Promise<number>}
 */
const changeAll = async (items, verb, action) => {
  let done = 0;
  await inParallel(items, async (item) => {
    const count = await action(item);
    done += count;
  }).catch((failure) => {
    throw new Error(`${reason(failure)}${done ? ` Before that, ${verb} ${counted(done, 'object')}.` : ''}`);
  });
  return done;
};

/** @type {(count: number, items: Item[]) => string} */
const amount = (count, items) =>
  count === 0 && items.every(isWholeBucket) ? counted(items.length, 'empty bucket') : counted(count, 'object');

/** @type {(request: Promise<unknown>, ...skipped: number[]) => Promise<number>} */
const countOne = (request, ...skipped) =>
  request.then(
    () => 1,
    (failure) => {
      if (skipped.some((status) => hasStatus(failure, status))) return 0;
      throw failure;
    },
  );

/**
 * @param {Item[]} items
 * @param {number} expected how many files they have
 * @param {number} deletedAt by Date.now(); files of folders that were deleted earlier stay deleted
 */
export async function restore(
  items,
  expected = items.reduce((sum, { deleted }) => sum + (deleted?.length ?? 1), 0),
  deletedAt = 0,
) {
  const done = await changeAll(items, 'restored', ({ key, value }) =>
    value
      ? countOne(send('POST', url('/kv:undo', { key }), { headers: { 'If-None-Match': '*' } }), 404, 412)
      : changeMany(
          'POST',
          url('/kv:undo', { prefix: key, since: deletedAt ? `${Date.now() - deletedAt + 1000}ms` : null }),
          'restored',
        ),
  ).finally(changed);
  const markers = items.flatMap(({ deleted = [] }) => deleted.filter(isMarker)).length;
  if (done >= expected) notice(`Restored ${counted(done - markers || done, 'object')}.`);
  else
    showFailure(
      `Restored only ${done} of ${counted(expected, 'object')}. The others exist again, or are no longer kept.`,
    );
}

/** @type {(items: Item[]) => Promise<boolean>} whether all are known to be in buckets with versions */
const keepVersions = async (items) => {
  for (const folder of new Set(items.map(({ key }) => key.slice(0, key.indexOf('/') + 1)))) {
    if (!isBucket(folder) || (await findBucket(folder).catch(() => undefined))?.settings?.versioning !== 'enabled')
      return false;
  }
  return true;
};

/**
 * Asks first if folders hide how much that is, and for a typed word if it may be for good.
 * @param {Caller} caller
 * @param {Item[]} items
 */
export async function remove(caller, items) {
  /** @type {ClusterStatus} */
  const { keep_deleted_seconds: kept = 0, problems } = await ask('GET', '/').catch(() => ({ problems: [] }));
  const hasVersions = await keepVersions(items);
  const mayUndo = items.every(({ key }) => mayRewrite(caller, key));
  const canUndo = hasVersions || (kept > 0 && !problems.some((problem) => problem.type === 'disk-nearly-full'));
  /** @param {() => Promise<{done: number, left?: number}>} deleteAll */
  const run = async (deleteAll) => {
    const began = Date.now();
    const { done, left } = await deleteAll().catch(async (failure) => {
      await changed().catch(() => {});
      throw failure;
    });
    const trouble = [
      left && `Others changed ${counted(left, 'object')} meanwhile, so that is not deleted.`,
      await deleteEmptied(items.filter(isWholeBucket).map(({ key }) => key)),
    ]
      .filter(Boolean)
      .join(' ');
    await changed().catch(() => {});
    if (trouble && !done) showFailure(trouble);
    else
      notice(
        `Deleted ${amount(done, items)}.`,
        mayUndo && (hasVersions || kept > 0) && done > 0 ? () => restore(items, done, began) : undefined,
        trouble,
      );
  };
  if (canUndo && mayUndo && items.length <= 100 && items.every((item) => item.value)) {
    return run(async () => ({
      done: await changeAll(items, 'deleted', ({ key }) => countOne(send('DELETE', valueOf(key)), 404)),
    }));
  }
  /** @type {FolderStep[][]} */
  const plans = [];
  await inParallel(items, async ({ key, value }) => {
    const some = value
      ? [{ key, bytes: value.size, line: { delete: key, if_match: value.etag } }]
      : (await planOf('DELETE', '/kv', { prefix: key })).steps;
    plans.push(some);
  });
  const steps = plans.flat();
  confirm({
    title: `Delete ${amount(steps.length, items)}`,
    content: [
      steps.length > 0 &&
        h(
          'p',
          {},
          `That is ${size(bytesOf(steps))}. `,
          hasVersions
            ? 'The bucket keeps them as old versions, so they can be put back, and still take space.'
            : canUndo
              ? `${mayUndo ? 'You' : 'An admin'} can undo it for ${duration(kept)}.`
              : 'It may be for good: undo is off, or a disk is nearly full.',
        ),
      items.some(isWholeBucket) && h('p', {}, SETTINGS_GO),
    ],
    word: !canUndo && 'delete',
    label: 'Delete',
    isDangerous: true,
    action: () => run(() => runSteps(steps).then(({ done, left }) => ({ done: done.length, left: left.length }))),
  });
}
