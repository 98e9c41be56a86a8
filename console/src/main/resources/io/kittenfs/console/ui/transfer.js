// Copies and moves files and folders. The store plans that; this file asks about the plan, and runs its steps.

import { h, byId } from './dom.js';
import { button, confirm, notice, showFailure } from './controls.js';
import { counted, reason, size, visible } from './format.js';
import { ask, hasStatus, valueOf } from './api.js';
import { Change, askAndRun, deleting, restoring, runAtOnce, undoer, updateExpiries } from './change.js';
import { MAY_BE_FINAL, undoLimits } from './deletion.js';
import { createBucket, deleteEmptied, findBucket } from './directory.js';
import { lookUp, nameOf } from './folder.js';
import { changed } from './live.js';
import { bytesOf, planOf } from './plan.js';
import { mayMove, mayRewrite } from './rights.js';

/** @import {Item} from './folder.js' */

/** @param {FolderStep[]} steps */
const amount = (steps) => {
  const files = steps.filter(({ key, bytes }) => bytes > 0 || !key.endsWith('/')).length;
  return files || !steps.length ? counted(files, 'object') : counted(steps.length, 'folder');
};

/** @type {Map<string, string | undefined>} the new ETags of objects that have moved back, by former ETag and key */
const successors = new Map();

/** @type {(key: string, etag: string) => string} */
const latestEtag = (key, etag) => {
  const next = successors.get(etag + key);
  return next && next !== etag ? latestEtag(key, next) : etag;
};

/** @type {(step: FolderStep, restores: boolean) => void} adds how a step is undone */
const addRevert = (step, restores) => {
  const { key, to = '', bytes, line } = step;
  step.revert = async (etag) => ({
    key: to,
    bytes,
    line: line?.move
      ? {
          move: to,
          to: key,
          // After a later move, the replaced object is no longer the former value, so the undo must fail.
          // Without an ETag, the store has forgotten the answer to a step that was repeated much later.
          if_match: (etag && !line.replace ? latestEtag(to, etag) : etag) ?? (await lookUp(to))?.etag ?? line.if_match,
          modified_at: line.modified_at,
          back: true,
          restore: restores && Boolean(line.replace),
        }
      : { put: key, base64: '', content_type: 'application/x-directory', if_none_match: '*' },
  });
};

/** A move, with the buckets that it creates and deletes. The tray shows its progress. */
class Move extends Change {
  #steps;
  #plan;
  /** @type {Set<string>} the buckets that it has tried to create */
  #tried = new Set();
  /** Why its undo has left a new bucket. */
  leftover = '';

  /**
   * @param {FolderStep[]} steps
   * @param {MoveTotals} plan
   */
  constructor(steps, plan) {
    super(steps);
    this.#steps = steps;
    this.#plan = plan;
  }

  /** @override */
  get hasBegun() {
    return super.hasBegun || this.#tried.size > 0;
  }

  /** @override */
  async run(isWanted = () => true) {
    for (const { name, like } of this.#plan.creates) {
      const isRepeated = this.#tried.has(name);
      this.#tried.add(name);
      await createBucket(name, { like }).catch((failure) => {
        if (!isRepeated && failure.status >= 400 && failure.status < 500) this.#tried.delete(name);
        if (!isRepeated || !hasStatus(failure, 409)) throw failure;
      });
    }
    const stop = new AbortController();
    const bar = h('progress', { max: this.#steps.length, value: 0, 'aria-label': 'Objects that are done' });
    const title = h(
      'div.row.apart',
      {},
      `Moving ${amount(this.#steps)}…`,
      button('Stop', () => stop.abort()),
    );
    const place = h('div.card.stack', {}, title, bar);
    byId('uploads').append(place);
    addEventListener('beforeunload', (event) => event.preventDefault(), { signal: stop.signal });
    return super
      .run(() => {
        bar.value = this.done.length;
        return isWanted() && !stop.signal.aborted;
      })
      .finally(() => {
        stop.abort();
        place.remove();
      });
  }

  /** @override */
  async undo() {
    const { creates, deletes } = this.#plan;
    for (const name of deletes) {
      if (!(await findBucket(name)))
        await createBucket(name, { like: creates.find(({ like }) => like === name)?.name });
    }
    const back = await super.undo();
    const before = new Map(this.#steps.map(({ key, line }) => [key, `${line?.if_match}${key}`]));
    for (const step of back.done) {
      const former = before.get(String(step.line?.to));
      if (former) successors.set(former, back.etagAfter(step));
    }
    this.leftover = await deleteEmptied([...this.#tried].map((name) => `${name}/`));
    return back;
  }
}

/** @type {(step: FolderStep, mayUndo: boolean) => () => Promise<void>} can be repeated */
const copier = (step, mayUndo) => {
  const { key, to = '', line = {} } = step;
  const headers = {
    'Kitten-Copy-From': encodeURIComponent(key),
    'Kitten-Copy-If-Match': line.if_match ?? '',
    'Idempotency-Key': crypto.getRandomValues(new Uint32Array(4)).join('-'),
    ...(line.replace ? { 'If-Match': line.replace } : { 'If-None-Match': '*' }),
  };
  return async () => {
    const { etag } = await ask('PUT', valueOf(to), undefined, { headers });
    const back = new Change([{ ...(line.replace ? restoring : deleting)(to, etag), regains: step.expires_at }]);
    const text = `${line.replace ? 'Brought back the old content of' : 'Removed the copy'} ${visible(to)}.`;
    const undo = undoer(
      () => back.run(),
      () => (back.left.length ? '' : text),
      line.replace ? [to] : [],
    );
    await changed().catch(() => {});
    notice(`Copied 1 object. The copy is ${visible(to)}.`, mayUndo ? undo : undefined);
  };
};

/** @type {(verb: 'Copy' | 'Move', pairs: [item: Item, target: string][]) => Promise<{steps: FolderStep[], plan: MoveTotals}>} */
const planMove = async (verb, pairs) => {
  const moves = pairs.map(([{ key, value }, to]) => ({ [value ? 'key' : 'prefix']: key, to }));
  const { steps, totals } = await planOf('POST', '/kv:move', {}, { moves, copy: verb === 'Copy', buckets: true });
  return { steps, plan: /** @type {MoveTotals} */ (totals) };
};

/**
 * Asks if more than names would change. Returns once the question is open, or the work has begun.
 * @type {(caller: Caller, verb: 'Copy' | 'Move', pairs: [item: Item, target: string][]) => Promise<void>} a copy is of one file
 */
export const transfer = async (caller, verb, pairs) => {
  const { steps, plan } = await planMove(verb, pairs);
  if (plan.obstacle) throw new Error(`${visible(plan.obstacle)} Nothing was changed.`);
  const replaced = steps.flatMap(({ to = '', effects }) =>
    effects?.some(({ kind }) => kind.startsWith('replaced')) ? to : [],
  );
  const mayRestore = pairs.every(([, to]) => mayRewrite(caller, to));
  const { isCertain, isPossible } = await undoLimits(replaced);
  const sentences = [...plan.effects, ...plan.notes].map(visible);
  if (replaced.length && !(isCertain && mayRestore))
    sentences.push(isCertain ? 'Only an admin can bring back what is replaced.' : MAY_BE_FINAL);
  const mayUndo = pairs.every(([, to]) => mayMove(caller, to));
  if (verb === 'Move' && !mayUndo)
    sentences.push('You cannot undo this, because you may not move anything out of there.');
  const title = `${verb} ${pairs.length === 1 ? visible(nameOf(pairs[0][0].key)) : counted(pairs.length, 'item')}`;
  const question = {
    title: `${title}?`,
    content: [
      steps.length > 0 && h('p.quiet', {}, `${amount(steps)}, ${size(bytesOf(steps))}`),
      sentences.map((text) => h('p', {}, text)),
    ],
    word: !isCertain && 'replace',
    label: replaced.length ? 'Replace' : verb,
    isDangerous: true,
    review: async () => {
      const fresh = await planMove(verb, pairs);
      updateExpiries(steps, fresh.steps);
      if ([...fresh.plan.effects, ...fresh.plan.notes].every((text) => sentences.includes(visible(text)))) return false;
      await transfer(caller, verb, pairs);
      return true;
    },
  };
  const restores = mayRestore && isPossible;
  if (verb === 'Copy') {
    const action = copier(steps[0], replaced.length ? restores : mayUndo);
    let isSent = false;
    const copy = async () => {
      if (!isSent && (await question.review())) return;
      isSent = true;
      await action();
    };
    return sentences.length ? void confirm({ ...question, action: copy }) : action();
  }
  steps.forEach((step) => addRevert(step, restores));
  const move = new Move(steps, plan);
  const [from, to] = [pairs[0][0].key, pairs[0][1]].map(visible);
  /** @type {(done: FolderStep[], text: string) => string} tells the notices of single items apart */
  const naming = (done, text) => (pairs.length === 1 && to && done.length === steps.length ? text : '');
  /** @type {import('./change.js').Outcome} */
  const outcome = {
    text: (done) =>
      steps.length
        ? `Moved ${done.length < steps.length ? 'only ' : ''}${amount(done)}.${naming(done, ` ${from} is now ${to}.`)}`
        : `Created the bucket ${plan.creates[0].name}.`,
    whyLeft: (left) => `Others changed ${amount(left)} meanwhile, or took the new name, so that is not moved.`,
    undone:
      mayUndo &&
      ((done) =>
        `${steps.length ? `Moved ${amount(done)} back.${naming(done, ` The name is ${from} again.`)}` : 'Renamed the bucket back.'} ${move.leftover}`.trim()),
    then: () => deleteEmptied(plan.deletes.map((name) => `${name}/`)),
  };
  if (sentences.length) askAndRun(question, move, outcome);
  else runAtOnce(title, move, outcome).catch((failure) => showFailure(reason(failure)));
};
