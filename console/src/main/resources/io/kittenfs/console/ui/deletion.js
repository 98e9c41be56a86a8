// Deletes files and folders, and brings them back.

import { h } from './dom.js';
import { nameList } from './controls.js';
import { counted, duration, message, size, visible } from './format.js';
import { ask, inParallel } from './api.js';
import { Change, askAndRun, deleting, expiryAtStake, restoring, runAtOnce, updateExpiries } from './change.js';
import { SETTINGS_GO, deleteEmptied, findBucket, publicOf } from './directory.js';
import { isBucket, isWholeBucket, nameOf, parentOf } from './folder.js';
import { whatLocksKeep } from './locks.js';
import { bytesOf, planOf } from './plan.js';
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

export const WILL_BE_PUBLIC = 'Will be public, so anybody can read them';

/** @type {(title: string, steps: FolderStep[], outcome: import('./change.js').Outcome) => Promise<void>} asks first if anybody could read them */
export const bringBack = async (title, steps, outcome) => {
  const open = await publicOf(steps.map(({ key }) => key));
  if (open.length === 0) return runAtOnce(title, new Change(steps), outcome);
  const question = { title, content: nameList(WILL_BE_PUBLIC, open), label: 'Restore', isDangerous: true };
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
  return bringBack(`Restore ${namesOf(items)}`, steps, {
    text: (done) =>
      `Restored ${files(done)}.${earlier ? ` Still under Deleted: ${counted(earlier, 'object')} from earlier deletions.` : ''}`,
    whyLeft: (left) => `Not restored: ${files(left)}, which may exist again, or no longer be kept.`,
    undone: (done) => `Deleted ${counted(done.length, 'object')} again.`,
  });
}

/**
 * Whether a change of some keys or folders can be undone. A nearly full disk makes that uncertain.
 * @type {(keys: string[]) => Promise<{hasVersions: boolean, kept: number, isCertain: boolean, isPossible: boolean}>} kept in seconds
 */
export const undoLimits = async (keys) => {
  /** @type {ClusterStatus} */
  const { keep_deleted_seconds: kept = 0, problems } = await ask('GET', '/').catch(() => ({ problems: [] }));
  let hasVersions = true;
  for (const folder of new Set(keys.map((key) => key.slice(0, key.indexOf('/') + 1)))) {
    hasVersions &&=
      isBucket(folder) && (await findBucket(folder).catch(() => undefined))?.settings?.versioning === 'enabled';
  }
  const hasRoom = !problems.some((problem) => problem.type === 'disk-nearly-full');
  return { hasVersions, kept, isCertain: hasVersions || (kept > 0 && hasRoom), isPossible: hasVersions || kept > 0 };
};

export const MAY_BE_FINAL = 'It may be for good: undo is off, or a disk is nearly full.';

/** @type {(folder: string, steps: FolderStep[]) => Promise<string>} why a bucket outlasts its objects; empty if it goes */
const whyBucketStays = async (folder, steps) => {
  const { settings, usage } = (await findBucket(folder).catch(() => undefined)) ?? {};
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
    text: (done) => `Deleted ${amount(done)}.`,
    whyLeft: (left) => `Others changed ${amount(left)} meanwhile, so that is not deleted.`,
    undone: mayUndo && isPossible && ((done) => `Restored ${amount(done)}.`),
    then: () => deleteEmptied(going),
  };
  if (isCertain && mayUndo && isFew && items.every((item) => item.value))
    return runAtOnce(`Delete ${namesOf(items)}`, new Change(steps), outcome);
  const folder = parentOf(keys[0]);
  const limit = hasVersions
    ? 'The bucket keeps them as old versions, so they can be put back, and still take space.'
    : `${mayUndo ? 'You' : 'An admin'} can undo it for ${duration(kept)}.`;
  const content = [
    nameList('Selected', keys, keys.every((key) => key.startsWith(folder)) ? folder : ''),
    steps.length > 0 && h('p', {}, `That is ${size(bytesOf(steps))}. `, isCertain ? limit : MAY_BE_FINAL),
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
