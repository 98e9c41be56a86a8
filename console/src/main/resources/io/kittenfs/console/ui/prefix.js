// Reads the folder that a rule or a right is for.

import { visible } from './format.js';
import { ask, url } from './api.js';

/**
 * Refuses a path as a shell takes it, such as /tmp or tmp/*, unless objects really have that prefix: it would never match.
 * The field then holds the likely meaning.
 * @type {(input: HTMLInputElement, bucket?: string, isFolder?: boolean) => Promise<string>} inside the bucket, which has its slash
 */
export const readPrefix = async (input, bucket = '', isFolder = true) => {
  /** @param {string} text */
  const complete = (text) => (isFolder ? text.replace(/[^/]$/, '$&/') : text);
  const typed = complete(input.value.trim());
  const relative = complete(
    input.value
      .trim()
      .replace(/^(kv:|s3:|\.(?=\/))?\/*/, '')
      .replace(/\*.*/s, '')
      .replace(/[/\\]+/g, '/'),
  );
  const meant = relative.startsWith(bucket) ? relative.slice(bucket.length) : relative;
  if (meant === typed || (await ask('GET', url('/kv:versions', { prefix: bucket + typed, limit: 1 }))).versions.length)
    return typed;
  const refusal = `No name begins with “${visible(bucket + typed)}”${typed.includes('*') ? ', and a star is no wildcard here' : ''}.`;
  if (!meant) throw new Error(`${refusal} For all objects, leave the field empty.`);
  input.value = meant;
  throw new Error(`${refusal} The field now says “${visible(meant)}”: check that, and send it again.`);
};
