// In Chromium, a page of another site uploads a picture to URLs that aws-sdk 2 has signed, shows it, and fetches it.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { env } from 'node:process';
import { text } from 'node:stream/consumers';
import S3 from 'aws-sdk/clients/s3.js';

const Bucket = 'browser';
const ContentType = 'image/svg+xml';
const picture = '<svg xmlns="http://www.w3.org/2000/svg" width="7" height="7"/>';
const clients = ['v2', 'v4'].map(
  (signatureVersion) => new S3({ endpoint: env.URL, region: 'us-east-1', s3ForcePathStyle: true, signatureVersion }),
);
await clients[1].createBucket({ Bucket }).promise();
const urls = clients.map((client, number) => [
  client.getSignedUrl('putObject', { Bucket, Key: `${number}`, ContentType, CacheControl: 'max-age=60' }),
  client.getSignedUrl('getObject', { Bucket, Key: `${number}` }),
]);

const page = `<script type="module">
  const seen = [];
  for (const [put, get] of ${JSON.stringify(urls)}) {
    try {
      await fetch(put, { method: "PUT", body: '${picture}', headers: { "Content-Type": "${ContentType}", "Cache-Control": "max-age=60" } });
      const image = Object.assign(new Image(), { src: get });
      await new Promise((onload, onerror) => Object.assign(image, { onload, onerror }));
      const again = await fetch(get);
      seen.push([image.width, again.headers.get("Content-Type"), await again.text()]);
    } catch (failure) {
      seen.push(String(failure));
    }
  }
  await fetch("/", { method: "POST", body: JSON.stringify(seen) });
</script>`;

const site = createServer(async (request, response) => {
  if (request.method === 'POST') site.emit('result', JSON.parse(await text(request)));
  response.setHeader('Content-Type', 'text/html').end(page);
});
await once(site.listen(0, '127.0.0.1'), 'listening');
const { port } = /** @type {import("node:net").AddressInfo} */ (site.address());
const flags = `headless=new no-sandbox disable-dev-shm-usage no-first-run no-proxy-server user-data-dir=profile
  disable-background-networking disable-component-update remote-debugging-pipe`.split(/\s+/);
const browser = spawn(
  'chromium',
  [
    ...flags.map((flag) => `--${flag}`),
    '--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1',
    `http://127.0.0.1:${port}/`,
  ],
  { stdio: ['ignore', 'ignore', 'ignore', 'pipe', 'pipe'], timeout: 120_000 },
);
const ended = once(browser, 'exit');
const [seen] = await Promise.race([once(site, 'result'), ended]);
browser.kill();
await ended;
site.close();
assert.deepEqual(
  seen,
  urls.map(() => [7, ContentType, picture]),
);
