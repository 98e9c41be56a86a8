// Exchanges documents of S3 with the routes that offer them to the console.

import { Refusal } from './api.js';
import { transmit } from './transmit.js';

/** @typedef {[name: string, content: string | Tree][]} Tree elements of XML */

/** @type {(parent: Element, tree: Tree) => void} */
export const append = (parent, tree) =>
  tree.forEach(([name, content]) => {
    const element = parent.appendChild(parent.ownerDocument.createElementNS(parent.namespaceURI, name));
    if (typeof content === 'string') element.textContent = content;
    else append(element, content);
  });

/** @type {(root: Tree[0]) => Element} */
export const xmlOf = ([name, content]) => {
  const root = document.implementation.createDocument(null, name).documentElement;
  append(root, /** @type {Tree} */ (content));
  return root;
};

/**
 * Returns the document of the answer; undefined without one, or for a bucket that has no lifecycle rules.
 * @type {(method: string, path: string, root?: Element, headers?: Record<string, string>) => Promise<Element | undefined>}
 */
export const exchange = async (method, path, root, headers = {}) => {
  const body = root && new XMLSerializer().serializeToString(root);
  const {
    status,
    responseXML: answer,
    responseText,
  } = await transmit(method, path, { headers, body, signal: AbortSignal.timeout(60_000) });
  if (status >= 200 && status < 300) return answer?.documentElement;
  if (answer?.querySelector('Code')?.textContent === 'NoSuchLifecycleConfiguration') return undefined;
  throw new Refusal(
    status,
    answer ? JSON.stringify({ detail: answer.querySelector('Message')?.textContent }) : responseText,
    false,
  );
};
