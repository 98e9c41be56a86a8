// Asks for the versions and the lock of a bucket, and frees the space of old versions.

import { h } from './dom.js';
import { checkbox, confirm, field, nameList, notice } from './controls.js';
import { counted, size } from './format.js';
import { changeFolder, url } from './api.js';
import { Change } from './change.js';
import { changed } from './live.js';
import { oldVersions, whatLocksKeep } from './locks.js';
import { bytesOf, planOf } from './plan.js';
import { mayReadHistory, mayRewrite } from './rights.js';
import { typed } from './typed.js';

/** @param {number} [count] */
const inDays = (count) => (count ? `${count}d` : '');

/**
 * The fields, a function that reads what the user has changed, and one that tells whether to lock the objects that are there.
 * @type {(settings?: BucketSettings) => [fields: import('./dom.js').Child, read: () => Promise<import('./directory.js').Settings>, locksExisting: () => boolean]}
 */
export const versionFields = (settings) => {
  const { versioning, object_lock: lock, lifecycle_rules: rules } = settings ?? {};
  const isKept = h('input', { type: 'checkbox', defaultChecked: versioning === 'enabled', disabled: Boolean(lock) });
  const keep = typed('days', 'Remove old versions after', 'Such as 30d. Empty: this rule removes none.', {
    defaultValue: inDays(rules?.find((rule) => rule.id === 'kittenfs-keep-versions')?.noncurrent_days),
  });
  const locked = typed('days', 'Lock for', 'Such as 30d. Empty: no lock.', {
    defaultValue: inDays(lock?.days ?? 365 * (lock?.years ?? 0)),
  });
  const alsoExisting = h('input', { type: 'checkbox', defaultChecked: !lock?.days && !lock?.years });
  // A new period is for all objects, unless the user has set the box herself.
  locked.field.addEventListener('input', () => alsoExisting.toggleAttribute('checked', true));
  // Enter in a field saves, so a lock on a bucket that may have objects needs a word, as every final step does.
  const word = h('input', { autocomplete: 'off', required: true, pattern: 'lock', disabled: true });
  const consent = field('Type lock to continue', word);
  consent.hidden = true;
  const period = locked.field.querySelector('input');
  const askForWord = () => {
    const locksMore = period?.value !== period?.defaultValue || (alsoExisting.checked && !alsoExisting.defaultChecked);
    consent.hidden = word.disabled = !(isKept.checked && period?.value.trim() && locksMore);
  };
  for (const control of [locked.field, alsoExisting, isKept]) control.addEventListener('input', askForWord);
  const details = h(
    'div.stack',
    { hidden: !isKept.checked },
    keep.field,
    locked.field,
    settings && checkbox('Also lock the objects that are there', alsoExisting),
    h(
      'small',
      {},
      'A lock keeps each object for so long after it is deleted or replaced. That is final: nobody can end it early, not even you, and versions then stay on.',
    ),
    settings && consent,
  );
  isKept.addEventListener('change', () => details.toggleAttribute('hidden', !isKept.checked));
  return [
    [checkbox('Keep old versions', isKept), details],
    async () => ({
      versioning: isKept.checked === isKept.defaultChecked ? undefined : isKept.checked ? 'enabled' : 'suspended',
      ...(isKept.checked && {
        keep_versions: await keep.change('forever'),
        lock_days: (await locked.change(lock ? 'none' : '')) || undefined,
      }),
    }),
    () => alsoExisting.checked,
  ];
};

/** @type {(caller: Caller, bucket: Bucket) => boolean} also false if there is nothing to free */
export const mayFreeSpace = (caller, { name, usage }) =>
  Boolean(usage?.versions || usage?.held_bytes) && mayRewrite(caller, `${name}/`) && mayReadHistory(caller, `${name}/`);

/** @param {FolderStep[]} steps they include delete markers, which users do not count as versions */
const ofObjects = (steps) => `the old versions of ${counted(new Set(steps.map(({ key }) => key)).size, 'object')}`;

/** @param {Bucket} bucket */
export async function freeSpace({ name }) {
  const prefix = `${name}/`;
  const planHeld = async () => (await planOf('DELETE', '/kv', { prefix, held: true })).steps;
  const [{ steps: old }, held, locks] = await Promise.all([
    planOf('DELETE', '/kv:versions', { prefix }),
    planHeld(),
    whatLocksKeep({ prefix }),
  ]);
  const unlocked = [...old.filter(({ note }) => note !== 'locked'), ...held];
  const locked = old.length + held.length - unlocked.length;
  const stays = locked ? locks.text || `A lock still keeps ${counted(locked, 'version')}.` : '';
  if (unlocked.length === 0) throw new Error(`Nothing can be freed. ${stays}`);
  /** @type {FolderStep[]} those that this or a broken attempt has sent */
  let sent = [];
  const ofOld = new Change(old.filter(({ note }) => note !== 'locked'));
  confirm({
    title: `Remove the old versions of ${name}`,
    content: [
      h(
        'p',
        {},
        `This frees up to ${size(bytesOf(unlocked))} in ${ofObjects(unlocked)}. That cannot be undone: what was deleted or replaced can then no longer be put back. Present objects stay.`,
      ),
      stays && h('p', {}, stays),
    ],
    word: 'remove',
    label: 'Remove',
    isDangerous: true,
    action: async () => {
      await ofOld.run().finally(changed);
      // A step takes all held versions of its key, so a key that has got more stays.
      const counts = new Map(held.map((step) => [step.key, step]));
      const present = held.length ? await planHeld() : [];
      const same = present.filter(
        ({ key, version, bytes }) => version === counts.get(key)?.version && bytes <= (counts.get(key)?.bytes ?? 0),
      );
      const remaining = new Set(present.map(({ key }) => key));
      const before = sent.filter(({ key }) => !remaining.has(key));
      sent = [...before, ...same];
      const ofHeld = await new Change(same).run().finally(changed);
      const [done, left] = [[...ofOld.done, ...before, ...ofHeld.done], ofOld.left.length + ofHeld.left.length];
      notice(
        `Removed ${ofObjects(done)} with ${size(bytesOf(done))}.`,
        undefined,
        [
          stays,
          left &&
            `The store still holds ${counted(left, 'version')}. It keeps what a user who may not destroy has changed for the time of undo. And a lock ends late by the time for which the store was off, unless an admin runs \`kittenfs confirm-time\`.`,
        ]
          .filter(Boolean)
          .join(' '),
      );
    },
  });
}

/**
 * Runs an action that turns versions off, and asks first if that endangers old versions.
 * @type {(name: string, action: () => Promise<unknown>) => Promise<unknown>}
 */
export const askIfEndangered = async (name, action) => {
  const { versions, keys } = (await oldVersions({ prefix: `${name}/` })).null_versions;
  return versions === 0
    ? action()
    : confirm({
        title: `Turn versions off for ${name}`,
        content: [
          h(
            'p',
            {},
            'Content that was stored while versions were off is lost for good when its object is changed or deleted again. Other old versions stay.',
          ),
          nameList('Have such content as an old version', keys, `${name}/`, versions),
        ],
        label: 'Turn off',
        isDangerous: true,
        action,
      });
};

/**
 * Gives the lock of a bucket to the objects that lack it.
 * @param {string} name
 */
export async function lockExisting(name) {
  const { newly_locked: done, locked } = await changeFolder(
    'POST',
    url('/kv:protect', { prefix: `${name}/` }),
    'newly_locked',
  );
  notice(
    `Locked ${counted(done, 'object')}.`,
    undefined,
    locked ? `An admin can bypass the longer lock of ${counted(locked, 'object')}.` : undefined,
  );
}
