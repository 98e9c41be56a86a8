// The part of GitHub's API that a release needs, on a Unix socket: node github.js DIRECTORY
// The directory has the artifacts X64.zip and ARM64.zip. It gets the socket, the uploads, and release.json.
import { createReadStream, createWriteStream, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { basename, join } from 'node:path';
import { argv, env } from 'node:process';
import { text } from 'node:stream/consumers';
import { pipeline } from 'node:stream/promises';
import { URL } from 'node:url';

const directory = argv[2];
const repository = `/api/v3/repos/${env.GITHUB_REPOSITORY}`;
const api = `${env.GITHUB_SERVER_URL}${repository}`;
const release = {
  id: 0,
  draft: true,
  url: `${api}/releases/1`,
  upload_url: `${api}/uploads{?name,label}`,
  published_at: new Date(),
  /** @type {{name: string, url: string}[]} */
  assets: [],
};

/**
 * The answer to a request; undefined if GitHub would refuse it.
 * @param {string} route
 * @param {string} name
 * @param {import("node:http").IncomingMessage} request
 */
async function answer(route, name, request) {
  switch (route) {
    case `GET /actions/runs/${env.GITHUB_RUN_ID}/artifacts`:
      return { artifacts: ['X64', 'ARM64'].map((it) => ({ name: it, archive_download_url: `${api}/zip?name=${it}` })) };
    case 'POST /api/graphql': {
      const found = release.id ? { databaseId: 1, isDraft: release.draft } : null;
      return {
        data: { repository: (await text(request)).includes('ref(') ? { ref: { id: 'tag' } } : { release: found } },
      };
    }
    case `GET /releases/tags/${env.GITHUB_REF_NAME}`:
      return release.draft ? undefined : release;
    case 'GET /releases/1':
      return release;
    case 'POST /releases':
    case 'PATCH /releases/1':
      if (request.method === 'POST' && release.id) return undefined;
      Object.assign(release, JSON.parse(await text(request)), { id: 1 });
      writeFileSync(join(directory, 'release.json'), JSON.stringify(release));
      return release;
    case 'POST /uploads':
      if (release.assets.some((asset) => asset.name === name)) return undefined;
      await pipeline(request, createWriteStream(join(directory, name)));
      release.assets.push({ name, url: `${api}/assets?name=${name}` });
      return { name };
    case 'DELETE /assets':
      release.assets = release.assets.filter((asset) => asset.name !== name);
      return {};
    default:
      return undefined;
  }
}

createServer(async (request, response) => {
  const { pathname, searchParams } = new URL(request.url ?? '', api);
  const route = `${request.method} ${pathname.replace(repository, '')}`;
  const name = basename(searchParams.get('name') ?? '');
  if (request.headers.authorization?.split(' ')[1] !== env.GH_TOKEN) {
    response.writeHead(401).end();
  } else if (route === 'GET /zip') {
    await pipeline(createReadStream(join(directory, `${name}.zip`)), response);
  } else {
    const document = await answer(route, name, request);
    response.writeHead(document ? 200 : 404, { 'Content-Type': 'application/json' });
    response.end(JSON.stringify(document ?? { message: route }));
  }
}).listen(join(directory, 'socket'));
