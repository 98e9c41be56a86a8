// Deletes files and folders, and brings them back.

import { h } from './dom.js';
import { nameList, showFailure } from './controls.js';
import { counted, duration, message, size, visible } from './format.js';
import { ask, inParallel, url } from './api.js';
import { Change, askAndRun, deleting, expiryAtStake, restoring, runAtOnce, updateExpiries } from './change.js';
import { SETTINGS_GO, deleteEmptied, findBucket, publicNamesIn, unlessHidden } from './directory.js';
import { isBucket, isWholeBucket, nameOf, parentOf } from './folder.js';
import { whatLocksKeep } from './locks.js';
import { bytesOf, planOf } from './plan.js';
import { NOBODY, hasMoreReaders, readerLists, readersOf } from './readers.js';
import { mayRewrite } from './rights.js';

/** @import {Item} from './folder.js' */

/** @param {Item[]} items */
const namesOf = (items) => (items.length === 1 ? visible(nameOf(items[0].key)) : counted(items.length, 'item'));

/** @type {(items: Item[], plan: (item: Item) => Promise<FolderStep[]>) => Promise<FolderStep[]>} */
const planAll = async (items, plan) => {
  /** @type {FolderStep[][]} */
  const plans = [];
  await inParallel(items, async (item) => plans.push(await plan(item)));
  return plans.flat();
};

/** @param {FolderStep[]} steps the empty value that marks a folder counts only if there is nothing else */
const files = (steps) =>
  counted(steps.filter(({ key, bytes }) => bytes > 0 || !key.endsWith('/')).length || steps.length, 'object');

/** @type {(items: Item[]) => Promise<Map<string, string>>} for each deleted key, a text that tells its contents apart */
const deletedContents = async (items) => {
  const contents = new Map();
  await inParallel(items, async ({ key: prefix, value }) => {
    /** @type {KeyPage | undefined} */
    let page;
    do {
      page = await ask('GET', url('/kv', { prefix, deleted: true, after: page?.next, limit: value ? 1 : 1000 }));
      for (const { key, digest, modified_at: time } of page?.keys ?? []) contents.set(key, `${digest} ${time}`);
    } while (!value && page?.next);
  });
  return contents;
};

/**
 * Asks first if others could read them. The answer holds only for those readers, and for the contents of that moment.
 * @type {(title: string, steps: FolderStep[], outcome: import('./change.js').Outcome, deleted?: Item[]) => Promise<void>}
 *     with the deleted items, if the steps name no versions
 */
export const bringBack = async (title, steps, outcome, deleted = []) => {
  const keys = steps.map(({ key }) => key);
  const readers = await readersOf(keys);
  if (!hasMoreReaders(readers, NOBODY)) return runAtOnce(title, new Change(steps), outcome);
  const contents = await deletedContents(deleted);
  const review = async () => {
    const now = await deletedContents(deleted);
    const same = steps.filter(({ key }) => !now.has(key) || now.get(key) === contents.get(key));
    const others = steps.length - same.length;
    if (!others && !hasMoreReaders(await readersOf(keys), readers)) return false;
    if (others) showFailure(`Not restored: ${counted(others, 'object')} that others changed meanwhile.`);
    if (same.length) await bringBack(title, same, outcome, deleted);
    return true;
  };
  const question = { title, content: readerLists(readers), label: 'Restore', isDangerous: true, review };
  return askAndRun(question, new Change(steps), outcome);
};

/**
 * A folder gets back only what its last deletion took.
 * @param {Item[]} items
 */
export async function restore(items) {
  const steps = await planAll(items, async ({ key, value }) =>
    value ? [restoring(key)] : (await planOf('POST', '/kv:undo', { prefix: key, last: true })).steps,
  );
  if (steps.length === 0) throw new Error('Nothing was restored. These objects exist again, or are no longer kept.');
  const planned = new Set(steps.map(({ key }) => key));
  const earlier = items.flatMap(({ deleted = [] }) => deleted).filter(({ key }) => !planned.has(key)).length;
  return bringBack(
    `Restore ${namesOf(items)}`,
    steps,
    {
      text: (done) =>
        `Restored ${files(done)}.${earlier ? ` Still under Deleted: ${counted(earlier, 'object')} from earlier deletions.` : ''}`,
      whyLeft: (left) => `Not restored: ${files(left)}, which may exist again, or no longer be kept.`,
      undone: (done) => `Deleted ${counted(done.length, 'object')} again.`,
    },
    items,
  );
}

/**
 * Whether a change of some keys or folders can be undone. A nearly full disk makes that uncertain.
 * @type {(keys: string[]) => Promise<{hasVersions: boolean, kept: number, isCertain: boolean, isPossible: boolean}>} kept in seconds
 */
export const undoLimits = async (keys) => {
  /** @type {ClusterStatus} */
  const { keep_deleted_seconds: kept = 0, problems } = (await ask('GET', '/').catch(unlessHidden)) ?? { problems: [] };
  let hasVersions = true;
  for (const folder of new Set(keys.map((key) => key.slice(0, key.indexOf('/') + 1)))) {
    hasVersions &&=
      isBucket(folder) && (await findBucket(folder).catch(unlessHidden))?.settings?.versioning === 'enabled';
  }
  const hasRoom = !problems.some((problem) => problem.type === 'disk-nearly-full');
  return { hasVersions, kept, isCertain: hasVersions || (kept > 0 && hasRoom), isPossible: hasVersions || kept > 0 };
};

export const MAY_BE_FINAL = 'It may be for good: undo is off, or a disk is nearly full.';

/** @type {(folder: string, steps: FolderStep[]) => Promise<string>} why a bucket outlasts its objects; empty if it goes */
const whyBucketStays = async (folder, steps) => {
  const { settings, usage } = (await findBucket(folder).catch(unlessHidden)) ?? {};
  if (!settings?.versioning || !(usage?.versions || steps.some(({ key }) => key.startsWith(folder)))) return '';
  const locks = (await whatLocksKeep({ prefix: folder })).text;
  return `The bucket ${nameOf(folder)} stays with its settings while it has old versions. ${locks || (settings.object_lock?.mode ? 'Its lock keeps what you delete.' : 'Free space in its settings removes them.')}`;
};

/**
 * Asks first if folders hide how much that is, and for a typed word if it may be for good.
 * @param {Caller} caller
 * @param {Item[]} items
 */
export async function remove(caller, items) {
  const keys = items.map(({ key }) => key);
  const { hasVersions, kept, isCertain, isPossible } = await undoLimits(keys);
  const mayUndo = keys.every((key) => mayRewrite(caller, key));
  const isFew = items.length <= 100;
  const plan = () =>
    planAll(items, async ({ key, value }) => {
      if (!value) return (await planOf('DELETE', '/kv', { prefix: key })).steps;
      const expires_at = isFew || value.expires_at ? await expiryAtStake(value) : undefined;
      return [{ ...deleting(key, value.etag, value.size), expires_at }];
    });
  const steps = await plan();
  const review = async () => {
    if (hasVersions || steps.some((step) => step.expires_at)) updateExpiries(steps, await plan());
    return false;
  };
  /** @type {string[][]} */
  const [going, staying] = [[], []];
  await inParallel(items.filter(isWholeBucket), async ({ key }) => {
    const why = await whyBucketStays(key, steps);
    return why ? staying.push(why) : going.push(key);
  });
  if (staying.length && steps.length + going.length === 0) throw new Error(staying.join(' '));
  /** @param {FolderStep[]} some */
  const amount = ({ length }) =>
    steps.length === 0 && going.length ? counted(going.length, 'empty bucket') : counted(length, 'object');
  /** @type {import('./change.js').Outcome} */
  const outcome = {
    text: (done) =>
      `Deleted ${amount(done)}${items.length === 1 && items[0].value && done.length ? `: ${namesOf(items)}` : '.'}`,
    whyLeft: (left) => `Others changed ${amount(left)} meanwhile, so that is not deleted.`,
    undone: mayUndo && isPossible && ((done) => `Restored ${amount(done)}.`),
    then: () => deleteEmptied(going),
  };
  if (isCertain && mayUndo && isFew && items.every((item) => item.value))
    return runAtOnce(`Delete ${namesOf(items)}`, new Change(steps), outcome);
  const folder = parentOf(keys[0]);
  const gone = new Set(going);
  const open = await publicNamesIn(items.flatMap(({ key, value }) => (value || gone.has(key) ? [] : key)));
  const limit = hasVersions
    ? 'The bucket keeps them as old versions, so they can be put back, and still take space.'
    : `${mayUndo ? 'You' : 'An admin'} can undo it for ${duration(kept)}.`;
  const content = [
    nameList('Selected', keys, keys.every((key) => key.startsWith(folder)) ? folder : ''),
    steps.length > 0 && h('p', {}, `That is ${size(bytesOf(steps))}. `, isCertain ? limit : MAY_BE_FINAL),
    nameList('These names stay public, for whatever is stored there later', open),
    going.length > 0 && h('p', {}, SETTINGS_GO),
    staying.map((why) => h('p', {}, message(why))),
  ];
  return askAndRun(
    {
      title: `Delete ${amount(steps)}`,
      content,
      word: !isCertain && 'delete',
      label: 'Delete',
      isDangerous: true,
      review,
    },
    new Change(steps),
    outcome,
  );
}
