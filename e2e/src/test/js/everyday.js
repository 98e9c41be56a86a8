// Runs the everyday calls of the AWS SDK in the empty bucket BUCKET of the store at URL.
import assert from 'node:assert/strict';
import { env } from 'node:process';
import { S3 } from '@aws-sdk/client-s3';

const client = new S3({ endpoint: env.URL, region: 'us-east-1', forcePathStyle: true });
const Bucket = env.BUCKET;
const names = async () => (await client.listObjectsV2({ Bucket })).Contents?.map((object) => object.Key);
const copy = { Bucket, Key: 'b', CopySource: `${Bucket}/b` };

await client.putObject({ Bucket, Key: 'a', Body: 'meow' });
await client.copyObject({ ...copy, CopySource: `${Bucket}/a` });
await client.deleteObject({ Bucket, Key: 'a' });
assert.deepEqual(await names(), ['b']);

await assert.rejects(client.copyObject(copy), { name: 'InvalidRequest' });
await client.copyObject({ ...copy, MetadataDirective: 'REPLACE', ContentType: 'text/csv' });
const object = await client.getObject({ Bucket, Key: 'b' });
assert.equal(object.ContentType, 'text/csv');
assert.equal(await object.Body?.transformToString(), 'meow');

await client.deleteObjects({ Bucket, Delete: { Objects: [{ Key: 'b' }] } });
assert.equal(await names(), undefined);
