// The login through an OpenID provider. The node talks to it; this tab only keeps the verifier meanwhile.

import { ask } from './api.js';
import { ROOT } from './root.js';

const ROUTE = '/ui/login/provider';
const PENDING = `${ROOT}pending-login`;
const back = `${location.origin}${ROOT}/ui/`;

/** @returns {Promise<boolean>} */
export const isOffered = () =>
  ask('GET', ROUTE).then(
    ({ offered }) => offered,
    () => false,
  );

export async function leaveForProvider() {
  const { url, verifier } = await ask('POST', ROUTE, { back });
  sessionStorage.setItem(PENDING, JSON.stringify({ verifier, page: location.hash }));
  location.assign(url);
}

/** @returns {Promise<string | undefined>} the session, if the provider has just sent this tab back */
export async function finishLogin() {
  const answer = location.search.slice(1);
  if (!new URLSearchParams(answer).has('state')) return undefined;
  const { verifier, page = '' } = JSON.parse(sessionStorage.getItem(PENDING) ?? '{}');
  sessionStorage.removeItem(PENDING);
  history.replaceState(null, '', back + page);
  if (!verifier) throw new Error('This tab has not begun that login. Log in again.');
  return (await ask('POST', ROUTE, { back, verifier, answer })).token;
}
