// Adds a user, with a password and a bucket of their own.

import { h } from './dom.js';
import { confirm, field, notice, select } from './controls.js';
import { reason } from './format.js';
import { createBucket, findBucket } from './directory.js';
import { BUCKET_NAME } from './folder.js';
import { newPassword, ownPassword } from './login.js';
import { typed } from './typed.js';

const VERSION_DAYS = '30';

/** @type {(tokens: Token[], caller: Caller, draw: () => Promise<void>) => void} */
export const addUser = (tokens, caller, draw) => {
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
  let accepted = '';
  const action = async () => {
    if (tokens.some((token) => token.name === name.value)) throw new Error('This name is taken. Choose another one.');
    await own.ask('GET', '/tokens');
    const bytes = await quota.read();
    const isNew = !(await findBucket(bucket.value));
    const isAccepted = isNew || accepted === bucket.value;
    accepted = bucket.value;
    if (!isAccepted)
      throw new Error(`The bucket ${accepted} exists. To share it as it is, with its own quota, press Add again.`);
    if (isNew)
      await createBucket(accepted, {
        quota_bytes: bytes || undefined,
        versioning: 'enabled',
        keep_versions: VERSION_DAYS,
      });
    await own
      .ask('POST', '/tokens', {
        name: name.value,
        access_key: name.value,
        password: password.value,
        rights: rights.value.split(','),
        prefixes: rights.value === 'admin' ? undefined : [`${accepted}/`],
      })
      .catch((failure) =>
        Promise.reject(new Error(`${reason(failure)}${isNew ? ` The bucket ${accepted} was created.` : ''}`)),
      );
    notice(`Added ${name.value}, who can log in here now.`);
    await draw();
  };
  confirm({
    title: 'Add a user',
    content: [
      field('Name', name),
      field('Password', password, 'For S3 programs, the user makes keys under My keys.'),
      field('Bucket', bucket, `A new one keeps old versions for ${VERSION_DAYS} days.`),
      quota.field,
      field('Rights', rights),
      own.field,
    ],
    label: 'Add',
    action,
  });
};
