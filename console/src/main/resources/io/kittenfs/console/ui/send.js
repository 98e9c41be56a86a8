// The page for folders that a user may upload to, but not list.

import { h, show } from './dom.js';
import { empty, heading } from './controls.js';
import { visible } from './format.js';
import { linkTo } from './address.js';
import { changed } from './live.js';
import { covers, may } from './login.js';
import { uploadControls } from './upload.js';

/** @param {import('./console.js').Visit} visit */
export async function dropBox({ page, caller, path }) {
  const folder = covers(caller, path) ? path : caller.prefixes[0];
  show(
    page,
    heading(
      'Send files',
      caller.prefixes
        .filter((other) => other !== folder)
        .map((other) => h('a.button', { href: linkTo(other, 'send') }, visible(other))),
    ),
    empty(
      'upload',
      'Drop files or folders here',
      h('p', {}, folder && `They go to ${visible(folder)}. `, 'Your token can store objects, but cannot show them.'),
      h('div.row', {}, may(caller, 'put', folder) && uploadControls(caller, folder, page, changed)),
    ),
  );
}
