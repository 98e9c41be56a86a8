// The history of one file: its old versions, its deletions, and what undo keeps.

import { h, show } from './dom.js';
import { button, notice, table } from './controls.js';
import { author, counted, exactTime, reason, size, timeText, visible } from './format.js';
import { ask, send, url } from './api.js';
import { may } from './login.js';
import { nameOf } from './folder.js';
import { changed } from './live.js';
import { mayRewrite } from './rights.js';

const PAGE = 20;

/** @type {[string]} the column that only admins get */
const BY = ['By'];

/** @type {(key: string, etag: string, version?: string) => Promise<{etag: string}>} */
const restore = (key, etag, version) =>
  ask('POST', url('/kv:undo', { key, version }), undefined, { headers: { 'If-Match': etag } });

/**
 * No link opens an old version, so its bytes pass through this page. Without a type, no browser shows them as a page.
 * @param {Version} entry
 */
export async function downloadVersion({ key, version }) {
  const bytes = await (await send('GET', url('/kv:versions', { key, version }))).blob();
  const href = URL.createObjectURL(bytes.slice(0, bytes.size, 'application/octet-stream'));
  h('a', { href, download: nameOf(key) }).click();
  URL.revokeObjectURL(href);
}

/** @param {Version} entry */
const describe = ({ kind, latest, value }) => {
  if (!value) return 'Deleted';
  if (latest) return `${size(value.size)}, present`;
  return kind === 'undo' ? `${size(value.size)}, kept for undo` : size(value.size);
};

/** @param {Version} entry */
const locked = ({ latest, lock }) => {
  if (!lock) return '';
  const period =
    latest && lock.days_after
      ? `until ${counted(lock.days_after, 'day')} after it is deleted or replaced`
      : lock.until && `until ${timeText(lock.until)}`;
  return `, locked ${[period, lock.legal_hold && 'by a legal hold'].filter(Boolean).join(' and ')}`;
};

/**
 * Shows nothing for a file that has only its present value, without a lock.
 * @type {(value: Value, caller: Caller, close: () => void) => HTMLElement}
 */
export const history = ({ key, etag }, caller, close) => {
  const element = h('div.stack');
  const isAdmin = may(caller, 'admin');
  /** @type {Version[]} */
  const entries = [];
  /** @param {Version} entry */
  const bringBack = async (entry) => {
    close();
    const restored = await restore(key, etag, entry.version);
    notice(`Restored a former version of ${visible(nameOf(key))}.`, () => restore(key, restored.etag).then(changed));
    await changed();
  };
  /** @param {Version} entry */
  const row = (entry) => {
    const isFormer = Boolean(entry.value) && !entry.latest;
    return [
      exactTime(entry.stored_at),
      describe(entry) + locked(entry),
      ...(isAdmin ? [author(entry.stored_by ?? '')] : []),
      h(
        'div.row',
        {},
        isFormer && (isAdmin || entry.kind !== 'undo') && button('Download that version', () => downloadVersion(entry)),
        isFormer && mayRewrite(caller, key) && button('Restore that version', () => bringBack(entry)),
      ),
    ];
  };
  /** @type {(after?: string) => Promise<void>} */
  const load = async (after) => {
    /** @type {VersionPage} */
    const page = await ask('GET', url('/kv:versions', { key, after_version: after, limit: PAGE }));
    entries.push(...page.versions);
    const older = page.next_version;
    show(
      element,
      (entries.length > 1 || Boolean(entries[0]?.lock)) && [
        h('h3', {}, 'History'),
        table([['Stored'], ['Version'], ...(isAdmin ? [BY] : []), ['Actions', 'actions']], entries.map(row)),
        older && button('Show older ones', () => load(older)),
      ],
    );
  };
  load().catch((failure) => show(element, h('small', {}, `Former versions are unknown: ${reason(failure)}`)));
  return element;
};

/**
 * Returns a function that names who has deleted an object. It asks once for each, and one at a time, so that other requests do not wait.
 * @param {AbortSignal} left
 */
export function deleters(left) {
  /** @type {Map<string, HTMLElement>} */
  const labels = new Map();
  let last = Promise.resolve();
  return (/** @type {Value} */ { key, deleted_at: at }) => {
    const id = `${at} ${key}`;
    const label = labels.get(id) ?? h('small');
    if (!labels.has(id)) {
      last = last
        .then(async () => {
          if (!label.isConnected) return void labels.delete(id);
          /** @type {VersionPage} */
          const { versions } = await ask('GET', url('/kv:versions', { key, limit: PAGE }), undefined, { signal: left });
          const name = versions.find((entry) => entry.value)?.ended_by;
          show(label, name && `by ${author(name.replace(/ \([^(]*$/, ''))}`);
        })
        .catch(() => void labels.delete(id));
    }
    labels.set(id, label);
    return label;
  };
}
