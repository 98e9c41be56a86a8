// Uploads files and folders that are chosen or dropped.

import {h, show, button, notice, size, visible} from './dom.js';
import {ask, valueOf} from './api.js';

const AT_ONCE = 4;
/** Larger files get no digest, because browsers can hash only what is in memory. */
const LARGEST_HASHED = 64 << 20;

/** All dropped files, including those in folders, each with its path. */
async function dropped(items) {
  const files = [];
  const add = async (entry, path) => {
    if (entry.isFile) {
      const file = await new Promise((done, failed) => entry.file(done, failed));
      files.push({file, path: path + file.name});
      return;
    }
    const reader = entry.createReader();
    for (;;) {
      // Returns some entries at a time, and none at the end.
      const some = await new Promise((done, failed) => reader.readEntries(done, failed));
      if (some.length === 0) return;
      for (const child of some) await add(child, `${path}${entry.name}/`);
    }
  };
  // Before the first await, after which the items are gone.
  const entries = [...items].map(item => item.webkitGetAsEntry()).filter(Boolean);
  for (const entry of entries) await add(entry, '');
  return files;
}

const chosen = input => [...input.files].map(file => ({file, path: file.webkitRelativePath || file.name}));

async function digest(file) {
  // Browsers allow hashing only for pages from localhost or over TLS.
  if (!globalThis.crypto?.subtle || file.size > LARGEST_HASHED) return null;
  const hash = await crypto.subtle.digest('SHA-256', await file.arrayBuffer());
  return `sha-256=:${btoa(String.fromCharCode(...new Uint8Array(hash)))}:`;
}

/** Whether a key exists; a HEAD for a missing one would show up as an error in the browser's log. */
async function exists(key) {
  const {keys} = await ask('GET', '/kv?' + new URLSearchParams({prefix: key, limit: 1}));
  return keys[0]?.key === key;
}

/** The type that the browser gives a file. It names no charset, and would read UTF-8 as something else. */
async function typeOf(file) {
  if (!file.type.startsWith('text/') || file.type.includes(';')) return file.type;
  const start = await file.slice(0, 512).arrayBuffer();
  try {
    new TextDecoder('utf-8', {fatal: true}).decode(start, {stream: true});
    return `${file.type}; charset=utf-8`;
  } catch {
    return file.type;
  }
}

const existsAlready = () => Object.assign(new Error('exists already'), {exists: true});

async function store({file, path, replace}, prefix, progress) {
  // Asking first saves sending the file; only the condition below is safe from other uploads.
  if (!replace && await exists(prefix + path)) throw existsAlready();
  const hash = await digest(file);
  const type = await typeOf(file);
  await new Promise((done, failed) => {
    const request = new XMLHttpRequest();
    request.open('PUT', valueOf(prefix + path));
    if (!replace) request.setRequestHeader('If-None-Match', '*');
    if (type) request.setRequestHeader('Content-Type', type);
    if (hash) request.setRequestHeader('Repr-Digest', hash);
    request.upload.onprogress = event => progress(event.loaded);
    request.onerror = () => failed(new Error('The node did not answer.'));
    request.onload = () => {
      if (request.status < 300) {
        progress(file.size);
        done();
        return;
      }
      let detail = `Status ${request.status}`;
      try {
        detail = JSON.parse(request.responseText).detail;
      } catch {
        // The answer did not come from KittenFS.
      }
      failed(request.status === 412 ? existsAlready() : new Error(detail));
    };
    request.send(file);
  });
}

/** Uploads files below a prefix, several at a time, and shows the progress. */
async function upload(files, prefix, place) {
  const all = files.reduce((sum, {file}) => sum + file.size, 0);
  const paths = new Set();
  const failures = [];
  const bar = h('progress', {max: all || 1, value: 0});
  const text = h('p', {role: 'status'});
  let done = 0;
  let bytes = 0;
  const draw = () => {
    bar.value = all ? bytes : 1;
    text.textContent = `${done} of ${files.length} files, ${size(bytes)} of ${size(all)}`;
  };
  show(place, bar, text);
  const warn = event => event.preventDefault();
  window.addEventListener('beforeunload', warn);
  const queue = files.values();
  const work = async () => {
    for (const current of queue) {
      let sent = 0;
      try {
        if (paths.has(current.path)) {
          current.replace = false;
          throw new Error('another file of this upload has the same name');
        }
        paths.add(current.path);
        await store(current, prefix, loaded => {
          const now = Math.min(loaded, current.file.size);
          bytes += now - sent;
          sent = now;
          draw();
        });
        done++;
      } catch (problem) {
        failures.push({...current, problem});
      }
      draw();
    }
  };
  await Promise.all(Array.from({length: AT_ONCE}, work));
  window.removeEventListener('beforeunload', warn);
  if (failures.length === 0) {
    show(place);
    notice(`${done} ${done === 1 ? 'file is' : 'files are'} stored.`);
    return;
  }
  show(place,
    h('p.bad', {}, `${failures.length} of ${files.length} files were not stored:`),
    h('pre', {}, failures.map(({path, problem}) => `${visible(path)}: ${problem.message}`).join('\n')),
    h('div.actions', {},
      button('Try again', () => upload(failures, prefix, place)),
      failures.some(({problem}) => problem.exists)
        ? button('Replace existing files', () => upload(failures.map(file => ({...file, replace: true})), prefix, place))
        : null));
}

/** An area in which to drop or choose files. Calls `stored` after each upload. */
export function uploads(prefix, stored) {
  const place = h('div');
  const run = async files => {
    if (files.length === 0) return;
    await upload(files, prefix, place);
    await stored();
  };
  const input = more => {
    const field = h('input', {type: 'file', multiple: true, hidden: true, onchange: () => {
      const files = chosen(field);
      // Otherwise choosing the same files again would be no change.
      field.value = '';
      return run(files);
    }, ...more});
    return field;
  };
  const files = input({id: 'files'});
  const folder = input({id: 'folder', webkitdirectory: true});
  const drop = h('div.drop', {
    ondragover: event => {
      event.preventDefault();
      drop.classList.add('over');
    },
    ondragleave: () => drop.classList.remove('over'),
    ondrop: async event => {
      event.preventDefault();
      drop.classList.remove('over');
      await run(await dropped(event.dataTransfer.items));
    },
  },
  'Drop files or folders here, or choose ',
  h('button', {type: 'button', onclick: () => files.click()}, 'files'), ' ',
  h('button', {type: 'button', onclick: () => folder.click()}, 'a folder'),
  files, folder);
  return h('div', {}, drop, place);
}
