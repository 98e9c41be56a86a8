// Uploads files and folders that are chosen or dropped. They go on while the user visits other pages.

import { h, byId, show } from './dom.js';
import { button, notice, showFailure } from './controls.js';
import { counted, duration, number, reason, size, visible } from './format.js';
import { icon } from './icons.js';
import { Refusal, hasStatus, inParallel, valueOf } from './api.js';
import { Change, deleting, expiryAtStake, restoring, undoer } from './change.js';
import { findExisting } from './existing.js';
import { isBucket, lookUp } from './folder.js';
import { fullBucket } from './full.js';
import { MIN_PART_BYTES, PART_BYTES, UploadInParts } from './parts.js';
import { mayRewrite } from './rights.js';
import { persist, sha256, toHex, transmit } from './transmit.js';

/** @import {Transfer} from './transmit.js' */

/**
 * @typedef {object} Upload
 * @property {File} file
 * @property {string} key ends with a slash for an empty folder
 * @property {boolean} [replaces]
 * @property {Value} [replaced] the object that the user has agreed to replace, if it may be listed
 * @property {string} [etag] of the stored object
 * @property {string} [regains] the expiry that an undo gives back
 * @property {boolean} [isTwin]
 * @property {string} [id] lets the store recognise a repeated request
 * @property {UploadInParts} [parts]
 * @property {import('./existing.js').Existing} [existing] the object that has its name
 */
/** @typedef {{upload: Upload, cause: unknown}} Failure */

/** A whole file is sent again only if the connection has failed. After another refusal, the next file may succeed. */
const NO_ANSWER = [0, 408];
const STALLED_SECONDS = 10;

/** Asking whether a smaller file exists takes as long as sending it. */
const MAX_UNASKED_BYTES = 64 << 10;
const MAX_NAMED_FAILURES = 100;

/** Reading the size of a file blocks the page until the disk answers, so the progress of more counts only files. */
const MAX_SUMMED_FILES = 200;

/** @type {(entry: FileSystemEntry, folder: string, found: Upload[]) => Promise<void>} */
const collect = async (entry, folder, found) => {
  if (entry.isFile) {
    found.push({
      file: await new Promise((done, failed) => /** @type {FileSystemFileEntry} */ (entry).file(done, failed)),
      key: folder + entry.name,
    });
    return;
  }
  const reader = /** @type {FileSystemDirectoryEntry} */ (entry).createReader();
  for (let isEmpty = true; ; isEmpty = false) {
    /** @type {FileSystemEntry[]} some at a time, and none at the end */
    const some = await new Promise((done, failed) => reader.readEntries(done, failed));
    if (some.length === 0 && isEmpty)
      found.push({ file: new File([], '', { type: 'application/x-directory' }), key: `${folder}${entry.name}/` });
    if (some.length === 0) return;
    await Promise.all(some.map((child) => collect(child, `${folder}${entry.name}/`, found)));
  }
};

/** @type {(upload: Upload, transfer: Transfer) => Promise<void>} */
const storeWhole = async (upload, transfer) => {
  const { file, key } = upload;
  const hash = await sha256(file);
  const headers = {
    ...transfer.headers,
    'Idempotency-Key': (upload.id ??= toHex(crypto.getRandomValues(new Uint8Array(16)))),
    ...(hash && { 'Repr-Digest': `sha-256=:${btoa(String.fromCharCode(...hash))}:` }),
  };
  // The browser names no charset for text. Without a type, the cluster finds both.
  const body = file.type.startsWith('text/') ? file.slice() : file;
  await persist(NO_ANSWER, transfer.signal, async (patience) => {
    const { status, responseText } = await transmit('PUT', valueOf(key), { ...transfer, headers, body, patience });
    if (status < 200 || status >= 300) throw new Refusal(status, responseText);
    upload.etag = JSON.parse(responseText || '{}').etag;
  });
};

/** @type {(upload: Upload, transfer: Transfer) => Promise<void>} */
const store = async (upload, transfer) => {
  const { file, key } = upload;
  if (file.size > PART_BYTES) upload.parts ??= new UploadInParts(file, key);
  if (!upload.parts) {
    await storeWhole(upload, transfer).catch((failure) => {
      // A proxy may take less in one request.
      if (!hasStatus(failure, 413) || file.size <= MIN_PART_BYTES) throw failure;
      upload.parts = new UploadInParts(file, key);
    });
  }
  await upload.parts?.store(transfer);
  if (upload.parts && upload.replaced) upload.etag = (await lookUp(key).catch(() => undefined))?.etag;
};

/**
 * Returns false if the store has the same bytes under that name already.
 * @type {(upload: Upload, isTooLarge: boolean, signal: AbortSignal, progress: (bytes: number) => void) => Promise<boolean>}
 */
const storeUnlessThere = async (upload, isTooLarge, signal, progress) => {
  const { file, key, replaces, replaced } = upload;
  if (upload.isTwin) throw new Error('another file of this upload has the same name');
  /** @type {Transfer} only its condition is safe from other uploads */
  const transfer = {
    headers: replaces ? { ...(replaced && { 'If-Match': replaced.etag }) } : { 'If-None-Match': '*' },
    signal,
    progress,
  };
  const asksFirst = isTooLarge || (!replaces && !upload.parts && file.size > MAX_UNASKED_BYTES);
  upload.existing = asksFirst ? await findExisting(file, key, transfer) : undefined;
  if (isTooLarge && !upload.existing) throw new Error('not sent, since it would exceed the quota, too');
  upload.regains ??= await expiryAtStake(replaced).catch(() => undefined);
  try {
    if (!upload.existing) {
      await store(upload, transfer);
      return true;
    }
  } catch (failure) {
    if (replaced && hasStatus(failure, 412)) {
      // Others have changed the object since the question.
      Object.assign(upload, { replaces: false, replaced: undefined, regains: undefined });
      return storeUnlessThere(upload, isTooLarge, signal, progress);
    }
    // A full bucket may refuse a file before it checks the condition.
    if (replaces || !(hasStatus(failure, 412) || exceedsQuota(failure))) throw failure;
    upload.existing = await findExisting(file, key, transfer);
    if (!upload.existing) throw failure;
  }
  signal.throwIfAborted();
  if (!upload.existing.isSame) throw new Refusal(412, '');
  upload.parts?.discard();
  return false;
};

/** @param {unknown} cause */
const exceedsQuota = (cause) => cause instanceof Refusal && cause.exceedsQuota;

/** @param {Failure} failure */
const explain = ({ upload, cause }) => {
  if (hasStatus(cause, 412)) return `exists already${upload.existing?.isSame === false ? ', with other content' : ''}`;
  return exceedsQuota(cause) ? `its ${size(upload.file.size)} exceed the quota` : reason(cause);
};

/** @param {Failure[]} failures */
const describe = (failures) =>
  failures
    .slice(0, MAX_NAMED_FAILURES)
    .map((failure) => `${visible(failure.upload.key)}: ${explain(failure)}`)
    .concat(failures.length > MAX_NAMED_FAILURES ? ['…'] : [])
    .join('\n');

/** @type {(added: Upload[], same: number) => string} */
const summary = (added, same) => {
  const folders = added.filter(({ key }) => key.endsWith('/')).length;
  const amounts = [
    added.length > folders && counted(added.length - folders, 'object'),
    folders && counted(folders, 'empty folder'),
  ];
  return [
    added.length && `Stored ${amounts.filter(Boolean).join(' and ')}.`,
    same && `${counted(same, 'object')} ${same === 1 ? 'was' : 'were'} there already.`,
    added.some(({ key }) => !isBucket(key.slice(0, key.indexOf('/') + 1))) &&
      'S3 programs cannot reach objects outside a bucket.',
    added.some(({ file }) => file.webkitRelativePath) && 'To include empty folders, drop the folder on the page.',
  ]
    .filter(Boolean)
    .join(' ');
};

/** @type {(caller: Caller, added: Upload[]) => (() => Promise<void>) | undefined} only for an upload that has replaced objects */
const undoOf = (caller, added) => {
  if (!added.some(({ replaced }) => replaced) || !added.every(({ key, etag }) => etag && mayRewrite(caller, key)))
    return undefined;
  const back = new Change(
    added.map(({ key, etag = '', replaces, regains }) =>
      replaces ? { ...restoring(key, etag), regains } : deleting(key, etag),
    ),
  );
  return undoer(
    () => back.run(),
    (done) => `Undid the upload of ${counted(done.length, 'object')}.`,
    added.flatMap(({ key, replaces }) => (replaces ? key : [])),
  );
};

/** @type {(caller: Caller, uploads: Upload[], stored: () => Promise<void>) => Promise<void>} */
const run = async (caller, uploads, stored) => {
  const total = uploads.length > MAX_SUMMED_FILES ? 0 : uploads.reduce((sum, { file }) => sum + file.size, 0);
  /** @type {Failure[]} */
  const failures = [];
  /** @type {Upload[]} */
  const added = [];
  const stop = new AbortController();
  const [bar, text, stall] = [
    h('progress', { max: total || uploads.length, value: 0, 'aria-label': 'Upload' }),
    h('span', {}, 'Uploading…'),
    h('p.warn'),
  ];
  const place = h(
    'div.card.stack',
    {},
    h(
      'div.row.apart',
      {},
      text,
      button('Cancel', () => stop.abort(new Error('cancelled'))),
    ),
    bar,
    stall,
  );
  byId('uploads').append(place);
  let [done, bytes, progressedAt] = [0, 0, Date.now()];
  const idleSeconds = () => Math.floor((Date.now() - progressedAt) / 1000);
  const drawing = setInterval(() => {
    bar.value = total ? bytes : done + failures.length;
    text.textContent = `${number(done)} of ${counted(uploads.length, 'object')}, ${size(bytes)}${total ? ` of ${size(total)}` : ''}`;
    show(stall, idleSeconds() >= STALLED_SECONDS && `No progress for ${duration(idleSeconds())}. Still trying…`);
  }, 250);
  addEventListener('beforeunload', (event) => event.preventDefault(), { signal: stop.signal });
  /** @type {Map<string, number>} the size of the smallest file that the quota of each bucket has refused */
  const refused = new Map();
  await inParallel(uploads, async (upload) => {
    const [bucket] = upload.key.split('/');
    let most = 0;
    /** @param {number} loaded starts anew when a request is repeated, which is no progress */
    const progress = (loaded) => {
      if (loaded > most) [bytes, most, progressedAt] = [bytes + loaded - most, loaded, Date.now()];
    };
    try {
      stop.signal.throwIfAborted();
      const isTooLarge = !upload.replaces && upload.file.size >= (refused.get(bucket) ?? Infinity);
      if (await storeUnlessThere(upload, isTooLarge, stop.signal, progress)) added.push(upload);
      progress(upload.file.size);
      done++;
    } catch (cause) {
      if (exceedsQuota(cause)) refused.set(bucket, Math.min(upload.file.size, refused.get(bucket) ?? Infinity));
      // Each further file would wait as long.
      if (hasStatus(cause, 0) && idleSeconds() >= STALLED_SECONDS)
        stop.abort(new Error('stopped, since KittenFS does not answer'));
      failures.push({ upload, cause });
    }
    progressedAt = Date.now();
  });
  stop.abort();
  clearInterval(drawing);
  /** @param {boolean} replaces */
  const retry = (replaces) => {
    place.remove();
    return run(
      caller,
      failures.map(({ upload, cause }) => ({
        ...upload,
        ...(replaces && hasStatus(cause, 412) && { replaces, replaced: upload.existing?.value }),
      })),
      stored,
    );
  };
  const dismiss = () => {
    place.remove();
    failures.forEach(({ upload }) => upload.parts?.discard());
  };
  const clashes = failures.filter(({ cause }) => hasStatus(cause, 412));
  // What is stored has its message and its undo, even if other files have failed.
  if (added.length > 0 || failures.length === 0) notice(summary(added, done - added.length), undoOf(caller, added));
  if (failures.length === 0) {
    place.remove();
  } else {
    show(
      place,
      h('strong.bad', { role: 'alert' }, `${number(failures.length)} of ${counted(uploads.length, 'object')} failed`),
      [...refused.keys()].map((bucket) => fullBucket(caller, bucket)),
      h('pre.preview', { tabIndex: 0 }, describe(failures)),
      h(
        'div.row.end.choices',
        {},
        clashes.some(({ upload }) => !upload.existing?.isBare) &&
          h('small', {}, 'A replaced object loses its tags and its expiry.'),
        button('Dismiss', dismiss),
        button('Try again', () => retry(false)),
        clashes.length > 0 && button('Replace', () => retry(true), { className: 'primary' }),
      ),
    );
  }
  await stored();
};

/**
 * The buttons that upload to a folder.
 * @param {Caller} caller
 * @param {string} folder
 * @param {HTMLElement} area takes dropped files
 * @param {() => Promise<void>} stored is called after each upload
 */
export function uploadControls(caller, folder, area, stored) {
  /** @param {Upload[]} uploads */
  const start = (uploads) => {
    const keys = new Set();
    for (const upload of uploads) {
      upload.isTwin = keys.has(upload.key);
      keys.add(upload.key);
    }
    if (uploads.length) run(caller, uploads, stored).catch((failure) => showFailure(reason(failure)));
  };
  const [files, folders] = ['files', 'folder'].map((id) => {
    const input = h('input', { id, type: 'file', multiple: true, hidden: true, webkitdirectory: id === 'folder' });
    input.addEventListener('change', () => {
      start([...(input.files ?? [])].map((file) => ({ file, key: folder + (file.webkitRelativePath || file.name) })));
      // Otherwise choosing the same files again would be no change.
      input.value = '';
    });
    return input;
  });
  area.addEventListener('dragover', (event) => {
    event.preventDefault();
    area.classList.add('dropping');
  });
  area.addEventListener('dragleave', () => area.classList.remove('dropping'));
  area.addEventListener('drop', async (event) => {
    event.preventDefault();
    area.classList.remove('dropping');
    // Before the first await, after which the items are gone.
    const entries = [...(event.dataTransfer?.items ?? [])]
      .map((item) => item.webkitGetAsEntry())
      .filter((entry) => entry !== null);
    /** @type {Upload[]} */
    const found = [];
    await Promise.all(entries.map((entry) => collect(entry, folder, found))).then(
      () => start(found),
      (failure) => showFailure(`Nothing was uploaded: ${reason(failure)}`),
    );
  });
  return [
    files,
    folders,
    button('Upload folder', () => folders.click(), { className: 'desktop' }),
    button([icon('upload'), 'Upload'], () => files.click(), { className: 'primary' }),
  ];
}
