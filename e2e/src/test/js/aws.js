// Uses the AWS SDK with its default settings, which put the bucket into the host name, against the node at PORT.
import assert from 'node:assert/strict';
import dns from 'node:dns';
import { env } from 'node:process';
import { Buffer } from 'node:buffer';
import { S3, waitUntilBucketNotExists } from '@aws-sdk/client-s3';
import { Upload } from '@aws-sdk/lib-storage';

// In place of a DNS record for *.s3.test.
const lookup = dns.lookup;
Object.assign(dns, {
  /** @type {import("node:net").LookupFunction} */
  lookup: (_name, options, done) => lookup('127.0.0.1', options, done),
});

const client = new S3({ endpoint: `http://s3.test:${env.PORT}`, region: 'us-east-1' });
const Key = 'img/logo.png';

for (const Bucket of ['shop', 'blog']) {
  await client.createBucket({ Bucket });
  await client.putObject({ Bucket, Key, Body: Bucket });
}
assert.equal(await (await client.getObject({ Bucket: 'shop', Key })).Body?.transformToString(), 'shop');

const params = { Bucket: 'shop', Key: 'health', Body: Buffer.alloc(6 << 20) };
assert.equal((await new Upload({ client, params }).done()).Location, `http://shop.s3.test:${env.PORT}/health`);

const lists = await Promise.all(Array.from({ length: 200 }, () => client.listObjectsV2({ Bucket: 'shop' })));
assert.deepEqual(new Set(lists.map((list) => list.KeyCount)), new Set([2]));

await client.deleteObject({ Bucket: 'blog', Key });
await client.deleteBucket({ Bucket: 'blog' });
await waitUntilBucketNotExists({ client, maxWaitTime: 30 }, { Bucket: 'blog' });
