// Uploads files and folders that are chosen or dropped. They go on while the user visits other pages.

import { h, byId, show } from './dom.js';
import { button, notice, showFailure } from './controls.js';
import { counted, number, reason, size, visible } from './format.js';
import { icon } from './icons.js';
import { Refusal, hasStatus, inParallel, valueOf } from './api.js';
import { lookUp } from './folder.js';
import { fullBucket } from './full.js';
import { MIN_PART_BYTES, PART_BYTES, UploadInParts } from './parts.js';
import { sha256, transmit } from './transmit.js';

/** @import {Transfer} from './transmit.js' */

/** @typedef {{file: File, key: string, replaces?: boolean, isTwin?: boolean, parts?: UploadInParts}} Upload */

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
  for (;;) {
    /** @type {FileSystemEntry[]} some at a time, and none at the end */
    const some = await new Promise((done, failed) => reader.readEntries(done, failed));
    if (some.length === 0) return;
    await Promise.all(some.map((child) => collect(child, `${folder}${entry.name}/`, found)));
  }
};

/** @type {(upload: Upload, transfer: Transfer) => Promise<void>} */
const storeWhole = async ({ file, key }, transfer) => {
  const hash = await sha256(file);
  const headers = {
    ...transfer.headers,
    ...(hash && { 'Repr-Digest': `sha-256=:${btoa(String.fromCharCode(...hash))}:` }),
  };
  // The browser names no charset for text. Without a type, the cluster finds both.
  const { status, responseText } = await transmit('PUT', valueOf(key), {
    ...transfer,
    headers,
    body: file.type.startsWith('text/') ? file.slice() : file,
  });
  if (status < 200 || status >= 300) throw new Refusal(status, responseText);
};

/** @type {(upload: Upload, signal: AbortSignal, progress: (bytes: number) => void) => Promise<void>} */
const store = async (upload, signal, progress) => {
  const { file, key } = upload;
  if (upload.isTwin) throw new Error('another file of this upload has the same name');
  // Only the condition of the PUT is safe from other uploads. A token that may only write cannot ask.
  if (!upload.replaces && !upload.parts && file.size > MAX_UNASKED_BYTES && (await lookUp(key).catch(() => false))) {
    throw new Refusal(412, '');
  }
  /** @type {Transfer} */
  const transfer = { headers: upload.replaces ? {} : { 'If-None-Match': '*' }, signal, progress };
  if (file.size > PART_BYTES) upload.parts ??= new UploadInParts(file, key);
  if (!upload.parts) {
    await storeWhole(upload, transfer).catch((failure) => {
      // A proxy may take less in one request.
      if (!hasStatus(failure, 413) || file.size <= MIN_PART_BYTES) throw failure;
      upload.parts = new UploadInParts(file, key);
    });
  }
  await upload.parts?.store(transfer);
  progress(file.size);
};

/** @param {unknown} cause */
const exceedsQuota = (cause) => cause instanceof Refusal && cause.exceedsQuota;

/** @param {{upload: Upload, cause: unknown}[]} failures */
const describe = (failures) =>
  failures
    .slice(0, MAX_NAMED_FAILURES)
    .map(
      ({ upload, cause }) =>
        `${visible(upload.key)}: ${hasStatus(cause, 412) ? 'exists already' : exceedsQuota(cause) ? `its ${size(upload.file.size)} exceed the quota` : reason(cause)}`,
    )
    .concat(failures.length > MAX_NAMED_FAILURES ? ['…'] : [])
    .join('\n');

/** @type {(caller: Caller, uploads: Upload[], stored: () => Promise<void>) => Promise<void>} */
const run = async (caller, uploads, stored) => {
  const total = uploads.length > MAX_SUMMED_FILES ? 0 : uploads.reduce((sum, { file }) => sum + file.size, 0);
  /** @type {{upload: Upload, cause: unknown}[]} */
  const failures = [];
  const stop = new AbortController();
  const [bar, text] = [
    h('progress', { max: total || uploads.length, value: 0, 'aria-label': 'Upload' }),
    h('span', {}, 'Uploading…'),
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
  );
  byId('uploads').append(place);
  let [done, bytes] = [0, 0];
  const drawing = setInterval(() => {
    bar.value = total ? bytes : done + failures.length;
    text.textContent = `${number(done)} of ${counted(uploads.length, 'object')}, ${size(bytes)}${total ? ` of ${size(total)}` : ''}`;
  }, 250);
  addEventListener('beforeunload', (event) => event.preventDefault(), { signal: stop.signal });
  /** @type {Map<string, number>} the size of the smallest file that the quota of each bucket has refused */
  const refused = new Map();
  await inParallel(uploads, async (upload) => {
    const [bucket] = upload.key.split('/');
    let sent = 0;
    try {
      stop.signal.throwIfAborted();
      if (!upload.replaces && refused.has(bucket) && upload.file.size >= Number(refused.get(bucket)))
        throw new Error('not sent, since it would exceed the quota, too');
      await store(upload, stop.signal, (loaded) => {
        bytes += loaded - sent;
        sent = loaded;
      });
      done++;
    } catch (cause) {
      if (exceedsQuota(cause)) refused.set(bucket, Math.min(upload.file.size, refused.get(bucket) ?? Infinity));
      failures.push({ upload, cause });
    }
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
        replaces: upload.replaces || (replaces && hasStatus(cause, 412)),
      })),
      stored,
    );
  };
  const dismiss = () => {
    place.remove();
    failures.forEach(({ upload }) => upload.parts?.discard());
  };
  if (failures.length === 0) {
    place.remove();
    notice(`Stored ${counted(done, 'object')}.`);
  } else {
    show(
      place,
      h('strong.bad', { role: 'alert' }, `${number(failures.length)} of ${counted(uploads.length, 'object')} failed`),
      [...refused.keys()].map((bucket) => fullBucket(caller, bucket)),
      h('pre.preview', { tabIndex: 0 }, describe(failures)),
      h(
        'div.row.end',
        {},
        button('Dismiss', dismiss),
        button('Try again', () => retry(false)),
        failures.some(({ cause }) => hasStatus(cause, 412)) &&
          button('Replace', () => retry(true), { className: 'primary' }),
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
      () =>
        found.length || !entries.length
          ? start(found)
          : showFailure('Nothing was uploaded: there are no files in that folder.'),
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
