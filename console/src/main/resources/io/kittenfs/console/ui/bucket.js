// The dialogs that create a bucket, and show, change or delete one.

import { ask, url } from './api.js';
import { h, show } from './dom.js';
import { button, confirm, dialog, field, notice, showFailure } from './controls.js';
import { counted, number, reason, size, time, visible } from './format.js';
import { may, mayDestroy } from './login.js';
import { createBucket, deleteBucket, findBucket, setBucket } from './directory.js';
import { BUCKET_NAME } from './folder.js';
import { changed } from './live.js';
import { objectsOf, quotaFields, quotaOf } from './quota.js';
import { askIfDue, describeEvents, describeLifecycle, editEvents, editLifecycle } from './rules.js';
import { askIfEndangered, freeSpace, lockExisting, mayFreeSpace, versionFields } from './versions.js';

/**
 * Also draws the page after a failure, which may have changed something.
 * @type {<T>(request: Promise<T>, success: (result: T) => string) => Promise<void>}
 */
const change = (request, success) =>
  request.then((result) => notice(success(result))).finally(() => void changed().catch(() => {}));

/**
 * @param {Caller} caller
 * @param {string[]} prefixes of the buckets that the caller may create
 */
export function newBucket(caller, prefixes) {
  const names = prefixes.map((prefix) => (prefix.endsWith('/') ? prefix.slice(0, -1) : `${prefix}…`));
  const limit = prefixes.includes('') ? '' : ` Your rights allow only: ${names.join(', ')}`;
  const rule = '3 to 63 lower-case letters, digits, dots and hyphens';
  const name = h('input', { required: true, pattern: BUCKET_NAME, title: rule, autocapitalize: 'none' });
  const [fields, limits] = quotaFields();
  const [ofVersions, versions] = versionFields();
  confirm({
    title: 'New bucket',
    content: [field('Name', name, `${rule}.${limit}`), may(caller, 'admin') && [fields, ofVersions]],
    label: 'Create',
    action: async () =>
      change(
        createBucket(name.value, { ...(await limits()), ...(await versions()) }),
        () => `Created the bucket ${name.value}.`,
      ),
  });
}

/** @param {Bucket} bucket */
export function changeQuota(bucket) {
  const { name, settings, usage } = bucket;
  const [fields, read] = quotaFields(settings?.quota);
  confirm({
    title: `Quota of ${name}`,
    content: [
      fields,
      h(
        'p.quiet',
        {},
        usage && `The bucket holds ${size(usage.bytes)} in ${objectsOf(bucket)}. `,
        'A quota applies at once, and deletes nothing.',
      ),
    ],
    label: 'Save',
    action: async () => {
      const limits = await read();
      if (!Object.values(limits).some(Boolean)) return;
      await change(
        setBucket(name, 'quota', limits).then(async () => {
          const now = await findBucket(name).catch(() => undefined);
          return now?.usage && Object.values(now.quota_use ?? {}).some(({ level }) => level === 'full')
            ? ` The bucket is full now, with ${size(now.usage.bytes)} in ${objectsOf(now)}, and refuses uploads until space is freed.`
            : '';
        }),
        (remark) => `Changed the quota of ${name}.${remark}`,
      );
    },
  });
}

/** @param {Bucket} bucket */
function changeVersions({ name, settings = {} }) {
  const [fields, read, locksExisting] = versionFields(settings);
  confirm({
    title: `Versions of ${name}`,
    content: [fields, settings.versioning && h('p.quiet', {}, 'A shorter time removes older versions at once.')],
    label: 'Save',
    action: async () => {
      const wanted = await read();
      const save = async () => {
        if (Object.values(wanted).some(Boolean))
          await change(setBucket(name, 'versions', wanted), () => `Changed the versions of ${name}.`);
        const days = wanted.lock_days ?? settings.object_lock?.days ?? settings.object_lock?.years;
        if (Number(days) && locksExisting()) await lockExisting(name);
      };
      if (wanted.versioning === 'suspended') return askIfEndangered(name, save);
      return Number(wanted.keep_versions) ? askIfDue(name, { noncurrent_days: wanted.keep_versions }, save) : save();
    },
  });
}

/**
 * Says who would also have rights in a new bucket of this name.
 * @param {Caller} caller
 * @param {string} name
 */
async function remainingRights(caller, name) {
  if (!may(caller, 'admin')) return 'Its tokens stay.';
  /** @type {{name: string, prefixes?: string[]}[]} */
  const tokens = await ask('GET', '/tokens');
  const names = tokens
    .filter(({ prefixes = [] }) => prefixes.some((prefix) => prefix.startsWith(`${name}/`) || name.startsWith(prefix)))
    .map((token) => visible(token.name));
  return names.length
    ? `These keep their rights, and will have them in a new bucket of this name: ${names.join(', ')}.`
    : '';
}

/**
 * @param {Bucket} bucket
 * @param {string} rights
 */
const askToDelete = ({ name }, rights) =>
  confirm({
    title: `Delete ${name}`,
    content: `All its settings and shared links are removed, which cannot be undone. ${rights}`,
    label: 'Delete',
    isDangerous: true,
    action: () => change(deleteBucket(name), () => `Deleted the bucket ${name}.`),
  });

/** @type {(caller: Caller, bucket: Bucket) => boolean} whoever may destroy files may also remove these */
const mayDelete = (caller, { name, settings = {} }) =>
  !caller.buckets.includes(name) &&
  (may(caller, 'admin') ||
    (may(caller, 's3:DeleteBucket', `${name}/`) &&
      Object.keys(settings).every((kind) => mayDestroy(caller) && ['cors', 'tags', 'event_rules'].includes(kind))));

/** @type {(parts: [amount: number | undefined, write: (amount: number) => string][]) => string[]} */
const nonZero = (parts) => parts.flatMap(([amount, write]) => (amount ? [write(amount)] : []));

/** @param {CorsRule} rule */
const describeCors = ({ methods, origins, headers, exposed, max_age_seconds: age }) =>
  [
    `${methods.join(', ')} from ${origins.join(', ')}`,
    headers && `may send ${headers.join(', ')}`,
    exposed && `may read ${exposed.join(', ')}`,
    age !== undefined && `cached for ${counted(age, 'second')}`,
  ]
    .filter(Boolean)
    .join('; ');

/** @param {BucketUsage} usage */
const describeSize = (usage) =>
  [
    size(usage.bytes),
    ...nonZero([
      [usage.upload_bytes, (bytes) => `${size(bytes)} of unfinished uploads`],
      [usage.held_bytes, (bytes) => `${size(bytes)} of held versions`],
      [usage.version_bytes, (bytes) => `${size(bytes)} of old versions`],
    ]),
  ].join(', with ');

/** @param {string[]} [texts] */
const lines = (texts) =>
  texts?.length
    ? h(
        'ul',
        {},
        texts.map((text) => h('li', {}, visible(text))),
      )
    : 'None';

/** Counting more objects than this takes long enough to wait for a click. */
const COUNTED_UNASKED = 20_000;

/**
 * A lock applies to new objects. This says how many of the others lack it, and offers to lock them.
 * @type {(bucket: Bucket, close: () => void) => HTMLElement}
 */
const lockCoverage = ({ name, usage }, close) => {
  const place = h('div.row');
  /** @param {string} objects */
  const lockThem = (objects) => {
    close();
    confirm({
      title: `Lock ${objects} in ${name}`,
      content: 'They get the lock of the bucket, which cannot be undone.',
      word: 'lock',
      label: 'Lock',
      isDangerous: true,
      action: () => lockExisting(name),
    });
  };
  const count = async () => {
    const { keys, locked } = await ask('POST', url('/kv:protect', { prefix: `${name}/`, dry_run: true }));
    const objects = counted(keys, 'object');
    show(
      place,
      keys
        ? [h('span.warn', {}, `Not locked: ${objects}.`), button('Lock them', () => lockThem(objects))]
        : locked
          ? `An admin can bypass the lock of ${counted(locked, 'object')}.`
          : 'All present objects are locked.',
    );
  };
  if (usage && usage.objects <= COUNTED_UNASKED)
    count().catch((failure) => show(place, `It is unknown whether all objects have it. ${reason(failure)}`));
  else show(place, button('Count the objects without it', count));
  return place;
};

/** @type {(caller: Caller, name: string) => Promise<void>} */
export const showBucket = async (caller, name) => {
  const bucket = await findBucket(name);
  if (!bucket) {
    showFailure(`The bucket ${name} no longer exists.`);
    return changed();
  }
  const {
    usage,
    settings: {
      public_folders: open,
      lifecycle_rules: rules,
      cors,
      tags = {},
      versioning,
      object_lock: lock,
      event_rules: events,
    } = {},
  } = bucket;
  /** @type {(label: string, action: (bucket: Bucket) => unknown) => HTMLElement} */
  const next = (label, action) =>
    button(label, () => {
      box.close();
      return action(bucket);
    });
  /** @type {HTMLDialogElement} */
  const box = dialog(
    name,
    h(
      'dl.facts',
      {},
      Object.entries({
        ...(bucket.created_at && { Created: time(bucket.created_at) }),
        Objects: usage ? (usage.versions ? objectsOf(bucket) : number(usage.objects)) : 'counting',
        Size: usage ? describeSize(usage) : 'counting',
        Quota: quotaOf(bucket),
        Versions: versioning === 'enabled' ? 'Kept' : versioning ? 'No new ones are kept' : 'Not kept',
        ...(lock && {
          Lock: lock.mode
            ? [
                `${counted(lock.days ?? lock.years ?? 0, lock.days ? 'day' : 'year')} after a new object is ${lock.renews ? 'deleted or replaced' : 'stored'}`,
                may(caller, 'admin') && lockCoverage(bucket, () => box.close()),
              ]
            : 'For objects that ask for one',
        }),
        Public: lines(
          open && [
            ...[...open.read, ...(open.patterns ?? [])].map((prefix) => `Read ${prefix}`),
            ...open.list.map((prefix) => `List ${prefix}`),
            ...(open.by_policy ? ['What its policy allows'] : []),
          ],
        ),
        Lifecycle: lines(rules?.map(describeLifecycle)),
        Events: lines(events?.map(describeEvents)),
        CORS: lines(cors?.map(describeCors)),
        Tags: lines(Object.entries(tags).map(([key, value]) => `${key}=${value}`)),
      }).map(([fact, text]) => [h('dt', {}, fact), h('dd', {}, text)]),
    ),
    h(
      'div.row',
      {},
      may(caller, 'admin') && [
        next('Change quota', changeQuota),
        next('Versions and lock', changeVersions),
        next('Lifecycle rules', editLifecycle),
        next('Events', () => editEvents(caller, bucket)),
      ],
      mayFreeSpace(caller, bucket) && next('Free space', freeSpace),
      !usage?.objects &&
        mayDelete(caller, bucket) &&
        next('Delete', async () => askToDelete(bucket, await remainingRights(caller, name))),
    ),
  );
};
