// Reads what a change of a folder would do to each key.

import { number } from './format.js';
import { send, url } from './api.js';
import { MAX_ITEMS } from './folder.js';

/**
 * The dry run of a request. Its last line has the totals.
 * @type {(method: string, path: string, parameters: import('./api.js').Parameters, document?: object) => Promise<{steps: FolderStep[], gaps: Gap[], totals: unknown}>}
 */
export const planOf = async (method, path, parameters, document) => {
  const { body } = await send(method, url(path, { ...parameters, dry_run: true, steps: true }), {
    body: JSON.stringify(document),
  });
  const reader = /** @type {NonNullable<typeof body>} */ (body).pipeThrough(new TextDecoderStream()).getReader();
  const lines = [];
  let rest = '';
  for (let part = await reader.read(); !part.done; part = await reader.read()) {
    const texts = (rest + part.value).split('\n');
    rest = texts.pop() ?? '';
    for (const text of texts) lines.push(JSON.parse(text));
    if (lines.length > MAX_ITEMS + 1) {
      await reader.cancel();
      throw new Error(`That is more than ${number(MAX_ITEMS)} objects. Take a folder inside it. Nothing was changed.`);
    }
  }
  const totals = lines.pop();
  if (totals?.keys === undefined) throw new Error('The list broke off. Nothing was changed; try again.');
  return { steps: lines, gaps: totals.gaps ?? [], totals };
};

/** @param {FolderStep[]} steps */
export const bytesOf = (steps) => steps.reduce((sum, { bytes }) => sum + bytes, 0);
