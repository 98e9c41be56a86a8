// Runs the steps of a plan as one change with one undo, however often the connection breaks.

import { confirm, notice } from './controls.js';
import { counted, number, reason, visible } from './format.js';
import { Refusal, hasStatus, inParallel, send, valueOf } from './api.js';
import { lookUp } from './folder.js';
import { changed } from './live.js';
import { NOBODY, hasMoreReaders, readerLists, readersOf } from './readers.js';

const MAX_LINES = 1000;

/** Far below what proxies take by default. */
const MAX_BYTES = 256 << 10;

/** For so long the store answers a repeated request as it answered the first. */
const REMEMBERED_MILLISECONDS = 600_000;

/** @param {FolderStep[]} steps */
function* batches(steps) {
  let [start, bytes] = [0, 0];
  for (const [index, { line, bytes: size }] of steps.entries()) {
    // A move may copy its object, so a batch has at most 256 MB to move. That keeps Stop and the progress prompt.
    bytes += new TextEncoder().encode(JSON.stringify(line)).length + (line?.move ? size / 1000 : 0);
    if (index + 1 - start === MAX_LINES || bytes >= MAX_BYTES || index + 1 === steps.length) {
      yield steps.slice(start, index + 1);
      [start, bytes] = [index + 1, 0];
    }
  }
}

/** @type {(key: string, etag?: string, version?: string) => FolderStep} brings a former value back, unless the key has changed */
export const restoring = (key, etag, version) => ({
  key,
  bytes: 0,
  line: { undo: key, version, ...(etag ? { if_match: etag } : { if_none_match: '*' }) },
});

/** @type {(key: string, etag: string, bytes?: number) => FolderStep} deletes a key, unless it has changed */
export const deleting = (key, etag, bytes = 0) => ({ key, bytes, line: { delete: key, if_match: etag } });

/** @type {(value?: Value) => Promise<string | undefined>} the expiry that it would lose now, by becoming an old version */
export const expiryAtStake = async (value) => value?.version && (await lookUp(value.key))?.expires_at;

/** @type {(steps: FolderStep[], fresh: FolderStep[]) => void} others can change an expiry without changing the ETag */
export const updateExpiries = (steps, fresh) => {
  const ends = new Map(fresh.map((step) => [step.key, step.expires_at]));
  for (const step of steps) step.expires_at = ends.get(step.key);
};

/** @type {(step: FolderStep, etag?: string) => Promise<void>} an old version has no expiry, so an undo sets that again */
const expireAgain = async ({ key, regains = '', line }, etag) => {
  const restored = line?.move ? (await lookUp(key))?.etag : etag;
  const ttl = Math.ceil((Date.parse(regains) - Date.now()) / 1000);
  if (restored && ttl > 0)
    await send('PATCH', valueOf(key, { ttl }), { headers: { 'If-Match': restored } }).catch((failure) => {
      if (!hasStatus(failure, 404) && !hasStatus(failure, 412)) throw failure;
    });
};

export class Change {
  #id = crypto.getRandomValues(new Uint32Array(4)).join('-');
  /** Those that have not succeeded yet. */
  #batches;
  /** @type {Map<FolderStep, string>} with the ETag of what was restored */
  #done = new Map();
  /** @type {Set<FolderStep>} */
  #left = new Set();
  /** When the next batch was first sent, if its outcome is unknown. */
  #doubtedSince = 0;
  /** @type {Change | undefined} */
  #inverse;

  /** @param {FolderStep[]} steps */
  constructor(steps) {
    this.#batches = [...batches(steps.filter((step) => step.line))];
    /** The keys under which an undo puts objects. */
    this.returning = steps.flatMap(({ key, to, line }) =>
      !line || (line.undo && !line.if_match) ? [] : to && line.replace ? [key, to] : key,
    );
  }

  /** The steps that are done. */
  get done() {
    return [...this.#done.keys()];
  }

  /** The steps whose keys stay as they are. A key that is gone already is neither done nor left. */
  get left() {
    return [...this.#left];
  }

  /** @param {FolderStep} step */
  etagAfter(step) {
    return this.#done.get(step);
  }

  /** Whether anything may have changed. */
  get hasBegun() {
    return this.#done.size > 0 || this.#doubtedSince > 0;
  }

  /** Runs the steps. After a failure, the next call goes on where this one has stopped. */
  async run(isWanted = () => true) {
    while (this.#batches.length) {
      if (!isWanted()) throw new Error('Stopped.');
      const failure = await this.#send();
      if (failure) throw failure;
      this.#batches.shift();
    }
    const expiring = this.done.filter((step) => step.regains && !this.#left.has(step));
    await inParallel(expiring, (step) => expireAgain(step, this.#done.get(step)));
    return this;
  }

  /** Reverts what is done, and returns that change. It can be repeated after a failure, too. */
  async undo() {
    // Only its repetition shows what a broken request has changed.
    const failure = this.#doubtedSince && (await this.#send());
    if (failure && this.#doubtedSince) throw failure;
    this.#inverse ??= new Change(
      await Promise.all(
        [...this.#done].map(async ([{ key, line, revert, expires_at: regains }, etag]) => ({
          ...((await revert?.(etag)) ?? (line?.undo && !line.if_match ? deleting(key, etag) : restoring(key, etag))),
          regains,
        })),
      ),
    );
    return this.#inverse.run();
  }

  /** Sends the next batch, and returns the first failure of a line. */
  async #send() {
    const [batch] = this.#batches;
    const doubted = this.#doubtedSince;
    this.#doubtedSince ||= Date.now();
    const response = await send('POST', '/kv:batch', {
      headers: { 'Idempotency-Key': `${this.#id}/${this.#batches.length}`, 'Kitten-Deletion': this.#id },
      body: batch.map(({ line }) => JSON.stringify(line)).join('\n'),
    }).catch((failure) => {
      if (failure.status >= 400 && failure.status < 500) this.#doubtedSince = doubted;
      throw failure;
    });
    const answers = (await response.text().catch(() => ''))
      .split('\n')
      .slice(0, -1)
      .map((text) => JSON.parse(text));
    if (answers.length < batch.length) throw new Refusal(0, '');
    const isForgotten = Date.now() - this.#doubtedSince > REMEMBERED_MILLISECONDS;
    answers.forEach(({ status, etag, restored }, index) => {
      const step = batch[index];
      const isUnmet = status === 404 || status === 412;
      const stays =
        etag ||
        (status === 412 && step.line?.if_none_match) ||
        step.line?.undo ||
        step.note ||
        (step.line?.move && (status === 412 || !isForgotten));
      if (this.#done.has(step)) return;
      this.#left.delete(step);
      if (status < 300 || (isUnmet && !stays && isForgotten)) this.#done.set(step, etag);
      if ((isUnmet && stays) || restored === false) this.#left.add(step);
    });
    const failures = answers.filter(({ status }) => status >= 300 && status !== 404 && status !== 412);
    if (!failures.some(({ status }) => status >= 500 && status !== 507 && (doubted || status !== 503)))
      this.#doubtedSince = 0;
    const [failed] = failures;
    return failed && new Error(`${visible(failed.key)}: ${new Refusal(failed.status, JSON.stringify(failed)).message}`);
  }
}

/**
 * @typedef {object} Outcome what the user is told after a change
 * @property {(done: FolderStep[]) => string} text
 * @property {(left: FolderStep[]) => string} whyLeft
 * @property {((done: FolderStep[]) => string) | false} undone the text after an undo; false if there is none
 * @property {() => Promise<unknown>} [then] runs once all steps have run, and again after a failure; a text that it returns is a trouble
 */

/**
 * A restored object keeps its age, so the rule that has deleted it does so again. A few objects stand for all.
 * @param {FolderStep[]} done
 */
async function warnOfRule(done) {
  const restored = done.filter(({ line }) => line?.undo).slice(0, 4);
  const answers = await Promise.all(restored.map(({ key }) => send('HEAD', valueOf(key)).catch(() => undefined)));
  const due = restored.find((_, index) => {
    const at = new URLSearchParams(answers[index]?.headers.get('Kitten-Rule-Expiry') ?? '').get('at');
    return at && Date.parse(at) < Date.now() + 86_400_000;
  });
  return (
    due &&
    `A lifecycle rule deletes ${visible(due.key)}${done.length > 1 ? ' and perhaps others' : ''} again by midnight (UTC). To keep it, move it away, or have an admin remove the rule.`
  );
}

/**
 * The action of Undo. It asks first if the keys that get objects have more readers than they have at this call.
 * @type {(revert: () => Promise<Change>, text: (done: FolderStep[]) => string, keys: string[]) => () => Promise<void>}
 */
export const undoer = (revert, text, keys) => {
  const before = readersOf(keys).catch(() => NOBODY);
  /** @type {(known: import('./readers.js').Readers) => Promise<void>} */
  const run = async (known) => {
    const readers = await readersOf(keys);
    if (hasMoreReaders(readers, known)) {
      let isAnswered = false;
      const action = () => run(readers).then(() => (isAnswered = true));
      const box = confirm({ title: 'Undo?', content: readerLists(readers), label: 'Undo', isDangerous: true, action });
      box.addEventListener('close', () => isAnswered || notice('The undo is cancelled.', undo));
      return;
    }
    const { done, left } = await revert().finally(() => changed().catch(() => {}));
    const trouble = `Not undone for ${counted(left.length, 'object')}, changed meanwhile or no longer kept.`;
    notice(text(done), undefined, left.length ? trouble : '');
  };
  const undo = async () => run(await before);
  return undo;
};

/** @type {(change: Change, outcome: Outcome, remark: unknown) => Promise<void>} the remark is a failure, or the result of then */
const report = async (change, { text, whyLeft, undone }, remark) => {
  const { done, left } = change;
  const undo = undone && undoer(() => change.undo(), undone, change.returning);
  const trouble = [left.length && whyLeft(left), remark, await warnOfRule(done)].filter(Boolean).join(' ');
  await changed().catch(() => {});
  notice(done.length || !trouble ? text(done) : '', (change.hasBegun && undo) || undefined, trouble);
};

/**
 * Asks, and runs a change. After a failure the question stays, and its button goes on. Cancel then offers the undo of
 * what is done. If others may have changed what the question says, review asks anew and returns true.
 * @type {(question: Omit<Parameters<typeof confirm>[0], 'action'> & {review?: () => Promise<boolean>}, change: Change, outcome: Outcome, failure?: string) => void}
 */
export const askAndRun = (question, change, outcome, failure = '') => {
  const box = confirm({
    ...question,
    action: async (allowCancel) => {
      if (!change.hasBegun && (await question.review?.())) return;
      allowCancel();
      failure = '';
      let cause = '';
      const remark = await change
        .run(() => box.open)
        .then(() => outcome.then?.())
        .catch((thrown) => (cause = reason(thrown)));
      if (!cause || !box.open) return report(change, outcome, remark);
      failure = cause;
      throw new Error(
        change.hasBegun
          ? `${cause} Done so far: ${number(change.done.length)}. Press ${question.label} to go on.`
          : cause,
      );
    },
  });
  box.addEventListener('close', () => failure && change.hasBegun && report(change, outcome, failure));
};

/** @type {(title: string, change: Change, outcome: Outcome) => Promise<void>} asks only if the change breaks off */
export const runAtOnce = (title, change, outcome) =>
  change
    .run()
    .then(() => outcome.then?.())
    .then(
      (remark) => report(change, outcome, remark),
      (failure) => {
        if (!change.hasBegun) throw failure;
        askAndRun(
          { title, content: reason(failure), label: 'Try again', isDangerous: true },
          change,
          outcome,
          reason(failure),
        );
      },
    );
