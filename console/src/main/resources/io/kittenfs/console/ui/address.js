// The fragment of the console's URL: #/PAGE/PATH?find=TEXT&at=TIME&open=KEY.

export function address() {
  const [place, query] = location.hash.split('?');
  const [, page, ...path] = place.split('/');
  const parameters = new URLSearchParams(query);
  const open = parameters.get('open');
  parameters.delete('open');
  return {
    page,
    path: path.join('/'),
    find: parameters.get('find'),
    at: parameters.get('at'),
    open,
    withoutFile: `${place || '#/keys/'}${parameters.size ? `?${parameters}` : ''}`,
  };
}

/** @type {(prefix: string, page?: string) => string} */
export const linkTo = (prefix, page = 'keys') => `#/${page}/${encodeURIComponent(prefix)}`;

/**
 * Names an open file. All files of one dialog share an entry in the history, so that Back closes the dialog.
 * @param {string} key
 */
export function enterFile(key) {
  const { open, withoutFile } = address();
  const target = `${withoutFile}${withoutFile.includes('?') ? '&' : '?'}open=${encodeURIComponent(key)}`;
  if (open === null) history.pushState('file', '', target);
  else history.replaceState(history.state, '', target);
}

export function leaveFile() {
  if (history.state === 'file') history.back();
  else history.replaceState(null, '', address().withoutFile);
}
