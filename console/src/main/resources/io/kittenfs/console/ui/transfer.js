// Copies and moves files and folders. The store copies each file; a move then deletes exactly the version that was copied, which stays in the history.

import { h, byId } from './dom.js';
import { button, confirm, notice } from './controls.js';
import { counted, number, reason, visible } from './format.js';
import { ask, hasStatus, inParallel, pages, send, url, valueOf } from './api.js';
import { createBucket, deleteEmptied, findBucket } from './directory.js';
import { MAX_ITEMS, isBucket, isMarker, isWholeBucket, lookUp, markerOf, nameOf } from './folder.js';
import { changed } from './live.js';
import { may, mayDestroy } from './login.js';
import { mayMove } from './rights.js';

/** @import {Item} from './folder.js' */
/** @typedef {'Copy' | 'Move'} Verb */
/** @typedef {{ends?: string, begins?: string}} Buckets the one that moves away as a whole, and the new one that a folder becomes */
/** @typedef {{value: Value, target: string} & Buckets} Step */
/** @typedef {Step & {etag: string, existed: boolean}} Done with the version at the target, and whether the target existed */

/** @type {(pairs: [Item, string][]) => Promise<Step[]>} */
const plan = async (pairs) => {
  /** @type {Map<string, Step>} */
  const steps = new Map();
  /** @type {(value: Value, wanted: string, buckets?: Buckets) => void} */
  const add = (value, wanted, buckets) => {
    const target = isMarker(value) && !steps.has(markerOf(wanted)) ? markerOf(wanted) : wanted;
    if (steps.has(target)) throw new Error(`Two objects would be named ${visible(target)}. Nothing was changed.`);
    if (steps.size === MAX_ITEMS)
      throw new Error(`That is more than ${number(MAX_ITEMS)} objects. Take a folder inside it. Nothing was changed.`);
    steps.set(target, { value, target, ...buckets });
  };
  for (const [item, target] of pairs) {
    const { key, value } = item;
    if (target === key) throw new Error(`${visible(key)} is there already. Choose another name or folder.`);
    if (!value && target.startsWith(key)) throw new Error('A folder cannot go into itself.');
    if (value) {
      add(value, target);
      continue;
    }
    const buckets = {
      ends: isWholeBucket(item) ? key : undefined,
      begins: isBucket(target) && !(await findBucket(target)) ? target : undefined,
    };
    const before = steps.size;
    for await (const page of pages({ prefix: key }))
      page.keys.forEach((each) => add(each, target + each.key.slice(key.length), buckets));
    if (buckets.ends && !buckets.begins && steps.size === before)
      throw new Error(`The bucket ${key.slice(0, -1)} has no objects to move. Nothing was changed.`);
  }
  const clash = [...steps.values()].find(({ value }) => steps.has(value.key));
  if (clash) throw new Error(`${visible(clash.value.key)} would be replaced before it has moved. Rename it first.`);
  return [...steps.values()];
};

/** @type {(step: Step, keepsTimes: boolean, replaces: boolean) => Promise<Done | null>} null if the target is in the way */
const copy = async (step, keepsTimes, replaces) => {
  const { value, target } = step;
  // The undo of a folder only goes back in time, so the time of a key must not.
  const wouldGoBack =
    keepsTimes && replaces && Date.parse((await lookUp(target))?.modified_at ?? '') >= Date.parse(value.modified_at);
  try {
    const response = await send(
      'PUT',
      valueOf(
        target,
        keepsTimes ? { modified_at: wouldGoBack ? null : value.modified_at, expires_at: value.expires_at } : {},
      ),
      {
        headers: {
          'Kitten-Copy-From': encodeURIComponent(value.key),
          'Kitten-Copy-If-Match': value.etag,
          ...(!replaces && { 'If-None-Match': '*' }),
        },
      },
    );
    return { ...step, etag: (await response.json()).etag, existed: response.status === 200 };
  } catch (failure) {
    const present = !replaces && hasStatus(failure, 412) && (await lookUp(target));
    if (!present) throw failure;
    // Folders merge.
    return isMarker(value) ? { ...step, etag: present.etag, existed: true } : null;
  }
};

/** @type {(key: string, etag: string) => Promise<unknown>} */
const vacate = (key, etag) => send('DELETE', valueOf(key), { headers: { 'If-Match': etag } });

/** @type {(steps: Step[]) => string} */
const amount = (steps) => {
  const files = steps.filter(({ value }) => !isMarker(value)).length;
  return files ? counted(files, 'object') : counted(steps.length, 'folder');
};

/**
 * Runs the steps while the tray shows their progress.
 * @template {Step} T
 * @param {T[]} steps
 * @param {(step: T) => Promise<unknown>} action
 */
async function withProgress(steps, action) {
  const stop = new AbortController();
  const bar = h('progress', { max: steps.length, value: 0, 'aria-label': 'Objects that are done' });
  const place = h(
    'div.card.stack',
    {},
    h(
      'div.row.apart',
      {},
      `Working on ${amount(steps)}…`,
      button('Stop', () => stop.abort(new Error('Stopped.'))),
    ),
    bar,
  );
  byId('uploads').append(place);
  addEventListener('beforeunload', (event) => event.preventDefault(), { signal: stop.signal });
  await inParallel(steps, async (step) => {
    stop.signal.throwIfAborted();
    await action(step).catch((failure) => Promise.reject(new Error(`${visible(step.value.key)}: ${reason(failure)}`)));
    bar.value++;
  }).finally(() => {
    stop.abort();
    place.remove();
  });
}

/** @type {(all: Step[], rest: Step[], side: keyof Buckets) => Promise<string>} deletes the buckets that no step is left for, unless they have versions */
const deleteVacated = async (all, rest, side) => {
  const occupied = new Set(rest.map((step) => step[side]));
  const emptied = [];
  for (const bucket of new Set(all.flatMap((step) => step[side] ?? []))) {
    if (!occupied.has(bucket) && !(await findBucket(bucket).catch(() => undefined))?.usage?.versions)
      emptied.push(bucket);
  }
  return deleteEmptied(emptied);
};

/** @type {(caller: Caller, from: string, to: string) => Promise<unknown>} before any object moves, so that the settings apply to all */
const createLike = async (caller, from, to) => {
  if (!may(caller, 'admin') && Object.keys((await findBucket(from))?.settings ?? {}).length) {
    throw new Error(
      `The bucket ${nameOf(from)} has settings, and giving them to a new one needs the admin right. Nothing was changed.`,
    );
  }
  return createBucket(to, { like: nameOf(from) });
};

/** @type {(caller: Caller, moved: Set<Done>) => Promise<void>} what fails stays in the set, for another attempt */
const moveBack = async (caller, moved) => {
  const steps = [...moved];
  const { ends, begins } = steps[0] ?? {};
  if (ends && begins && !(await findBucket(ends))) await createLike(caller, begins, ends);
  const trouble = await withProgress(steps, async (step) => {
    const { value, target, etag, existed } = step;
    if (!(await copy({ value: { ...value, key: target, etag }, target: value.key }, mayDestroy(caller), false)))
      throw new Error('Another object has this name now.');
    moved.delete(step);
    if (!existed) await vacate(target, etag);
    else if (!isMarker(value)) {
      await ask('POST', url('/kv:undo', { key: target }), undefined, { headers: { 'If-Match': etag } }).catch(() =>
        Promise.reject(new Error('It is back, but the object that it replaced could not be restored.')),
      );
    }
  })
    .then(() => deleteVacated(steps, [], 'begins'))
    .finally(changed);
  notice(`Moved ${amount(steps)} back.`, undefined, trouble);
};

/** @type {(caller: Caller, verb: Verb, steps: Step[], replaces: boolean) => Promise<void>} */
const run = async (caller, verb, steps, replaces) => {
  /** @type {Set<Done>} */
  const done = new Set();
  /** @type {Step[]} */
  const blocked = [];
  const rest = new Set(steps);
  const failure = await withProgress(steps, async (step) => {
    const copied = await copy(step, verb === 'Move' && mayDestroy(caller), replaces);
    if (!copied) return blocked.push(step);
    if (verb === 'Move') await vacate(step.value.key, step.value.etag);
    rest.delete(step);
    return done.add(copied);
  }).then(() => '', reason);
  const trouble = `${failure} ${verb === 'Move' ? await deleteVacated(steps, [...rest], 'ends') : ''}`.trim();
  await changed().catch(() => {});
  const result = done.size
    ? `${verb === 'Move' ? 'Moved' : 'Copied'} ${done.size < steps.length ? 'only ' : ''}${amount([...done])}.`
    : '';
  if (trouble || result)
    notice(
      result,
      verb === 'Move' && done.size && [...done].every(({ target }) => mayMove(caller, target))
        ? () => moveBack(caller, done)
        : undefined,
      trouble,
    );
  if (failure || blocked.length === 0) return;
  confirm({
    title: blocked.length === 1 ? 'The object exists already' : `${amount(blocked)} exist already`,
    content: h(
      'pre.preview',
      { tabIndex: 0 },
      blocked
        .slice(0, 100)
        .map(({ target }) => visible(target))
        .join('\n'),
      blocked.length > 100 && '\n…',
    ),
    label: 'Replace',
    isDangerous: true,
    action: () => void run(caller, verb, blocked, true),
  });
};

/**
 * Checks what would happen, and returns once the work has begun.
 * @type {(caller: Caller, verb: Verb, pairs: [item: Item, target: string][]) => Promise<void>}
 */
export const transfer = async (caller, verb, pairs) => {
  const closed = pairs.find(([, wanted]) => !may(caller, 'put', wanted));
  if (closed) throw new Error(`You may not store ${visible(closed[1])}. Choose another folder.`);
  const steps = await plan(pairs);
  const [[item, target]] = pairs;
  if (verb === 'Move' && isWholeBucket(item) && isBucket(target) && !(await findBucket(target))) {
    await createLike(caller, item.key, target);
    if (steps.length === 0) {
      notice(`Created the bucket ${nameOf(target)}.`, undefined, await deleteEmptied([item.key]));
      return changed();
    }
  }
  if (steps.length === 0) throw new Error('The folder has no objects.');
  void run(caller, verb, steps, false);
};
