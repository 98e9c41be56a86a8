// Reads what a change of a folder would do to each key, and runs exactly those steps.

import { number, visible } from './format.js';
import { Refusal, send, url } from './api.js';
import { MAX_ITEMS } from './folder.js';

const MAX_LINES = 1000;

/** Far below what proxies take by default. */
const MAX_BYTES = 256 << 10;

/**
 * The dry run of a request. Its last line has the totals.
 * @type {(method: string, path: string, parameters: import('./api.js').Parameters) => Promise<{steps: FolderStep[], gaps: Gap[]}>}
 */
export const planOf = async (method, path, parameters) => {
  const { body } = await send(method, url(path, { ...parameters, dry_run: true, steps: true }));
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
  return { steps: lines, gaps: totals.gaps ?? [] };
};

/** @param {FolderStep[]} steps */
export const bytesOf = (steps) => steps.reduce((sum, { bytes }) => sum + bytes, 0);

/** @param {FolderStep[]} steps */
function* batches(steps) {
  let [start, bytes] = [0, 0];
  for (const [index, { line }] of steps.entries()) {
    bytes += new TextEncoder().encode(JSON.stringify(line)).length;
    if (index + 1 - start === MAX_LINES || bytes >= MAX_BYTES || index + 1 === steps.length) {
      yield steps.slice(start, index + 1);
      [start, bytes] = [index + 1, 0];
    }
  }
}

/**
 * Returns the steps that are done, and those whose keys stay as they are. A key that is gone already is in neither.
 * @type {(steps: FolderStep[]) => Promise<{done: FolderStep[], left: FolderStep[]}>}
 */
export const runSteps = async (steps) => {
  /** @type {{done: FolderStep[], left: FolderStep[]}} */
  const result = { done: [], left: [] };
  try {
    for (const batch of batches(steps.filter((step) => step.line))) {
      const response = await send('POST', '/kv:batch', {
        body: batch.map(({ line }) => JSON.stringify(line)).join('\n'),
      });
      const answers = (await response.text().catch(() => ''))
        .split('\n')
        .slice(0, -1)
        .map((text) => JSON.parse(text));
      if (answers.length < batch.length) throw new Refusal(0, '');
      answers.forEach(({ status, etag }, index) => {
        const step = batch[index];
        if (status < 300) result.done.push(step);
        else if (etag || (status === 412 && step.line?.if_none_match) || step.line?.undo || step.note)
          result.left.push(step);
      });
      const failed = answers.find(({ status }) => status >= 300 && status !== 404 && status !== 412);
      if (failed)
        throw new Error(`${visible(failed.key)}: ${new Refusal(failed.status, JSON.stringify(failed)).message}`);
    }
  } catch (failure) {
    if (failure instanceof Error && result.done.length)
      failure.message += ` Of the others, ${number(result.done.length)} are done.`;
    throw failure;
  }
  return result;
};
