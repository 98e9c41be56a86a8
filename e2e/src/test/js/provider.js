// An OpenID provider on loopback, with a new key at each start. Only its UserInfo has the groups.
// usage: node provider.js PORT CONSOLE_URL
import { generateKeyPairSync } from 'node:crypto';
import { createServer } from 'node:http';
import { argv } from 'node:process';
import Provider from 'oidc-provider';

const [port, back] = argv.slice(2);
const provider = new Provider(`http://127.0.0.1:${port}`, {
  clients: [{ client_id: 'store', client_secret: 'a secret/+', redirect_uris: [back] }],
  jwks: { keys: [generateKeyPairSync('rsa', { modulusLength: 2048 }).privateKey.export({ format: 'jwk' })] },
  claims: { profile: ['preferred_username'], groups: ['groups'] },
  pkce: { required: () => true },
  features: { devInteractions: { enabled: false } },
  findAccount: (_, sub) => ({
    accountId: sub,
    claims: () => ({ sub, preferred_username: sub, groups: sub === 'member' ? ['cats', 'readwrite'] : [] }),
  }),
});
const answer = provider.callback();

createServer(async (request, response) => {
  if (!request.url?.startsWith('/interaction/')) return answer(request, response);
  const accountId = request.url.split('?')[1];
  if (!accountId) {
    return response
      .setHeader('Content-Type', 'text/html')
      .end('<a href="?member">member</a> <a href="?guest">guest</a>');
  }
  const grant = new provider.Grant({ accountId, clientId: 'store' });
  grant.addOIDCScope('openid profile groups');
  return provider.interactionFinished(request, response, {
    login: { accountId },
    consent: { grantId: await grant.save() },
  });
}).listen(Number(port), '127.0.0.1');
