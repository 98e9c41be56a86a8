// The page for folders that a user may upload to, but not list.

import { h, show } from './dom.js';
import { empty, field, form, heading } from './controls.js';
import { visible } from './format.js';
import { linkTo } from './address.js';
import { BUCKET_NAME } from './folder.js';
import { changed } from './live.js';
import { covers, may, prefixesFor } from './login.js';
import { uploadControls } from './upload.js';

/** @param {Caller} caller */
export const uploadOnly = (caller) => prefixesFor(caller, 'put').filter((prefix) => !covers(caller, prefix));

/** For a user who may upload to all buckets, but cannot learn their names. */
function chooseBucket() {
  const name = h('input', { required: true, pattern: BUCKET_NAME, autocapitalize: 'none' });
  return h(
    'div.card',
    {},
    form(field('To the bucket', name), h('button.primary', {}, 'Continue'), () =>
      location.assign(linkTo(`${name.value}/`, 'send')),
    ),
  );
}

/** @param {import('./console.js').Visit} visit */
export async function dropBox({ page, caller, path }) {
  const folders = uploadOnly(caller);
  const folder = may(caller, 'put', path) ? path : folders[0];
  show(
    page,
    heading(
      'Send files',
      folders
        .filter((other) => other !== folder)
        .map((other) => h('a.button', { href: linkTo(other, 'send') }, visible(other) || 'Another bucket')),
    ),
    folder
      ? empty(
          'upload',
          'Drop files or folders here',
          h('p', {}, `They go to ${visible(folder)}. You may store objects there, but not see them.`),
          h('div.row', {}, uploadControls(caller, folder, page, changed)),
        )
      : chooseBucket(),
  );
}
