// Groups deleted objects by the folders that were deleted with them, and frees their space.

import { h } from './dom.js';
import { confirm, nameList, notice } from './controls.js';
import { counted, size, visible } from './format.js';
import { ask, inParallel, url } from './api.js';
import { Change } from './change.js';
import { findBucket } from './directory.js';
import { folderOf, isBucket, usageOf } from './folder.js';
import { changed } from './live.js';
import { whatLocksKeep } from './locks.js';
import { covers } from './login.js';
import { bytesOf, planOf } from './plan.js';

/** @import {Item} from './folder.js' */

/** @type {(caller: Caller, folder: string, signal: AbortSignal) => Promise<boolean>} */
const isGone = async (caller, folder, signal) =>
  covers(caller, folder) &&
  !(isBucket(folder) && (await findBucket(folder))) &&
  (await ask('GET', url('/kv', { prefix: folder, limit: 1 }), undefined, { signal })).keys.length === 0;

/** @type {(parent: string, values: Value[]) => [string, Value[]][]} the folder is empty text for those directly in the parent */
const byFolder = (parent, values) => {
  /** @type {Map<string, Value[]>} */
  const groups = new Map();
  for (const value of values) {
    const folder = value.key.slice(0, value.key.indexOf('/', parent.length) + 1);
    (groups.get(folder) ?? groups.set(folder, []).get(folder))?.push(value);
  }
  return [...groups];
};

/**
 * Makes one item of each folder below a parent that has several deleted objects, and no present one.
 * @type {(caller: Caller, parent: string, values: Value[], signal: AbortSignal) => Promise<Item[]>}
 */
export const withFolders = async (caller, parent, values, signal) => {
  /** @type {Item[]} */
  const items = [];
  let open = [{ folder: parent, values }];
  while (open.length) {
    const below = open.flatMap((each) => byFolder(each.folder, each.values));
    open = [];
    await inParallel(below, async ([folder, inside]) => {
      if (!folder || inside.length === 1) inside.forEach((value) => items.push({ key: value.key, value }));
      else if (!(await isGone(caller, folder, signal))) open.push({ folder, values: inside });
      else
        items.push({
          key: folder,
          usage: usageOf(inside),
          deleted: inside.sort((one, other) => Date.parse(other.deleted_at ?? '') - Date.parse(one.deleted_at ?? '')),
        });
    });
  }
  return items.sort((one, other) => (one.key < other.key ? -1 : 1));
};

/**
 * The steps that destroy all versions of the deleted objects of some items. None of them touches an object that exists again.
 * @type {(items: Item[]) => Promise<FolderStep[]>}
 */
const planDestruction = async (items) => {
  const keys = new Set(items.flatMap(({ key, deleted }) => deleted?.map((value) => value.key) ?? key));
  const prefixes = new Set(items.map(({ key, deleted }) => (deleted || items.length <= 20 ? key : folderOf(key))));
  /** @type {Map<string, FolderStep>} */
  const steps = new Map();
  await inParallel([...prefixes], async (prefix) => {
    for (const step of (await planOf('DELETE', '/kv', { prefix, exact: true, forever: true })).steps) {
      if (keys.has(step.key) && !step.line?.if_match)
        steps.set(step.key, { ...step, line: { ...step.line, if_none_match: '*' } });
    }
  });
  return [...steps.values()];
};

/** @param {FolderStep[]} steps */
const amount = (steps) => counted(steps.filter(({ key, bytes }) => bytes > 0 || !key.endsWith('/')).length, 'object');

/** @param {Item[]} items deleted ones */
export async function destroy(items) {
  const steps = await planDestruction(items);
  const [locked, free] = [true, false].map((isLocked) => steps.filter(({ note }) => (note === 'locked') === isLocked));
  const first = items.find(({ key, value }) => (value ? key === locked[0]?.key : locked[0]?.key.startsWith(key)));
  const lock = first && (await whatLocksKeep(first.value ? { key: first.key } : { prefix: first.key })).label;
  const stays = first
    ? `A lock keeps ${amount(locked)} with ${size(bytesOf(locked))}.${lock ? ` ${visible(first.key)} is ${lock}.` : ''}`
    : '';
  if (free.length === 0)
    throw new Error(`Nothing can be freed. ${stays || 'These objects exist again, or are no longer kept.'}`);
  /** @type {FolderStep[]} those that this or a broken attempt has sent */
  let same = [];
  confirm({
    title: 'Free space',
    content: [
      nameList(
        'Are destroyed',
        free.map(({ key }) => key),
      ),
      h(
        'p',
        {},
        `This destroys ${amount(free)} with all old versions, and frees ${size(bytesOf(free))}. That cannot be undone.`,
      ),
      stays && h('p', {}, stays),
    ],
    word: 'delete',
    label: 'Delete for good',
    isDangerous: true,
    action: async () => {
      // A step takes all versions of its key, so a key that has got another one stays.
      const present = new Map((await planDestruction(items)).map((step) => [step.key, step]));
      const before = same.filter(({ key }) => !present.has(key));
      const unchanged = free.filter(
        ({ key, version, bytes }) => present.get(key)?.version === version && present.get(key)?.bytes === bytes,
      );
      same = [...before, ...unchanged];
      const { left } = await new Change(unchanged).run().finally(changed);
      // The store answers alike for a key without a present value, whether or not it had former ones.
      const kept = new Set([...left, ...(await planDestruction(items))].map(({ key }) => key));
      const gone = new Set(same.filter(({ key }) => !kept.has(key)));
      const rest = free.filter((step) => !gone.has(step));
      notice(
        `Destroyed ${amount([...gone])}, and freed ${size(bytesOf([...gone]))}.`,
        undefined,
        [
          stays,
          rest.length &&
            `Not freed: ${amount(rest)} with ${size(bytesOf(rest))}, changed meanwhile or still held by the store.`,
        ]
          .filter(Boolean)
          .join(' '),
      );
    },
  });
}
