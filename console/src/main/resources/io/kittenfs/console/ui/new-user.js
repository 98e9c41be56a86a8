// Adds a user, with a password and a bucket of their own.

import { h } from './dom.js';
import { confirm, field, notice, select } from './controls.js';
import { reason } from './format.js';
import { Refusal } from './api.js';
import { createBucket, deleteBucket, findBucket, setBucket } from './directory.js';
import { BUCKET_NAME } from './folder.js';
import { newPassword, ownPassword } from './login.js';
import { typed } from './typed.js';

const VERSION_DAYS = '30';

/** @param {unknown} failure */
const isRefused = (failure) => failure instanceof Refusal && failure.status >= 400 && failure.status < 500;

/** @type {(caller: Caller, draw: () => Promise<void>) => void} */
export const addUser = (caller, draw) => {
  const name = h('input', {
    required: true,
    pattern: '[A-Za-z0-9._@\\-]{3,64}',
    title: 'Use three or more of the letters a to z, digits and . _ @ -, such as juergen for Jürgen.',
    autocapitalize: 'none',
    autocomplete: 'off',
  });
  const password = newPassword();
  const bucket = h('input', {
    required: true,
    pattern: BUCKET_NAME,
    title: 'Lower-case letters, digits and hyphens',
    autocapitalize: 'none',
  });
  const quota = typed('size', 'Quota', 'Such as 50GB. Empty: none.');
  const rights = select({
    'read,write': 'Read and write their bucket',
    read: 'Only read their bucket',
    admin: 'Administer the store',
  });
  const own = ownPassword(caller);
  name.addEventListener('input', () => {
    bucket.defaultValue = name.value.toLowerCase().replace(/[^a-z0-9]+/g, '-');
  });
  const ofBucket = h(
    'div.stack',
    {},
    field('Bucket', bucket, `A new one keeps old versions for ${VERSION_DAYS} days.`),
    quota.field,
  );
  rights.addEventListener('change', () => {
    ofBucket.hidden = bucket.disabled = rights.value === 'admin';
  });
  /** The existing bucket that the admin was warned of, and the one that an earlier attempt has left. */
  let [accepted, created] = ['', ''];
  const provideBucket = async () => {
    const bytes = await quota.read();
    if (!(await findBucket(bucket.value))) {
      created = bucket.value;
      await createBucket(created, {
        quota_bytes: bytes || undefined,
        versioning: 'enabled',
        keep_versions: VERSION_DAYS,
      }).catch((failure) => {
        if (isRefused(failure)) created = '';
        throw failure;
      });
    } else if (created === bucket.value) {
      await setBucket(created, 'quota', { quota_bytes: bytes || 'none' });
    } else if (accepted !== bucket.value) {
      accepted = bucket.value;
      throw new Error(`The bucket ${accepted} exists. To share it as it is, with its own quota, press Add again.`);
    }
  };
  const action = async () => {
    /** @type {Token[]} */
    const tokens = await own.ask('GET', '/tokens');
    if (tokens.some((token) => token.name === name.value)) throw new Error('This name is taken. Choose another one.');
    if (!bucket.disabled) await provideBucket();
    try {
      await own.ask('POST', '/tokens', {
        name: name.value,
        access_key: name.value,
        password: password.value,
        rights: rights.value.split(','),
        prefixes: bucket.disabled ? undefined : [`${bucket.value}/`],
      });
    } catch (failure) {
      // Unless the store has refused, the user may exist, and needs the quota.
      if (created && isRefused(failure))
        await deleteBucket(created).then(
          () => (created = ''),
          () => {},
        );
      throw new Error(`${reason(failure)}${created && ` The bucket ${created} was created.`}`, { cause: failure });
    }
    notice(`Added ${name.value}, who can log in here now.`);
    await draw();
  };
  confirm({
    title: 'Add a user',
    content: [
      field('Name', name),
      field('Password', password, 'For S3 programs, the user makes keys under My keys.'),
      field('Rights', rights),
      ofBucket,
      own.field,
    ],
    label: 'Add',
    action,
  });
};
