// Uses minio-js with its default settings, against the node at PORT.
import assert from 'node:assert/strict';
import { env } from 'node:process';
import { Readable } from 'node:stream';
import { Buffer } from 'node:buffer';
import { buffer } from 'node:stream/consumers';
import { Client } from 'minio';

const client = new Client({
  endPoint: '127.0.0.1',
  port: Number(env.PORT),
  useSSL: false,
  accessKey: env.AWS_ACCESS_KEY_ID,
  secretKey: env.AWS_SECRET_ACCESS_KEY,
});
const bucket = 'minio-js';
const large = Buffer.alloc(65 << 20, 'purr');

assert.equal(await client.bucketExists(bucket), false);
await client.makeBucket(bucket);
await client.putObject(bucket, 'a stream', Readable.from([Buffer.from('meow')]));
assert.match((await client.putObject(bucket, 'large', large)).etag, /^[0-9a-f]{32}-[0-9]+$/);
assert.ok(large.equals(await buffer(await client.getObject(bucket, 'large'))));
await client.copyObject(bucket, 'copy', `/${bucket}/a stream`);
await client.setObjectTagging(bucket, 'copy', { mood: 'happy' });
assert.deepEqual(await client.getObjectTagging(bucket, 'copy'), [{ Key: 'mood', Value: 'happy' }]);
const shared = await globalThis.fetch(await client.presignedGetObject(bucket, 'copy'));
assert.equal(await shared.text(), 'meow');
const names = (await client.listObjectsV2(bucket).toArray()).map((object) => object.name);
assert.deepEqual(names, ['a stream', 'copy', 'large']);
const listener = client.listenBucketNotification(bucket, 'a ', 'stream', ['s3:ObjectCreated:*']);
let heard = '';
listener.on('notification', (record) => {
  heard = JSON.stringify(record);
});
// The SDK does not say when it has begun to listen.
while (!heard) await client.putObject(bucket, 'a stream', 'purr');
assert.match(heard, /"eventName":"s3:ObjectCreated:Put".*"key":"a stream","size":4/);
listener.stop();
await client.removeObjects(bucket, names);
await client.removeBucket(bucket);
assert.equal(await client.bucketExists(bucket), false);
