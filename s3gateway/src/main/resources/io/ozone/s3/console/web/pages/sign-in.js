import { h } from '../lib/dom.js';
import { request } from '../lib/http.js';
import { field, form, input, note, submitButton } from '../parts/controls.js';

/**
 * @param ways of signing in besides a key pair, each { label, href }
 * @param remark why the user is here again
 */
export function signIn(ways, remark, onSignedIn) {
  const submit = async data => {
    const body = JSON.stringify({ accessKey: data.get('accessKey').trim(), secretKey: data.get('secretKey') });
    await request('POST', 'session', { body, headers: { 'Content-Type': 'application/json' } });
    await onSignedIn('The browser did not keep the session. Allow cookies for this site.');
  };
  return h('div.welcome',
    h('div.banner',
      h('div.brand', h('img', { src: 'shared/icon.svg', alt: '', width: 30, height: 30 }), 'Ozone', h('span', 'Console')),
      h('div.claim', h('p', 'Your buckets, objects and keys, in one place.'),
        h('p', 'Browse and share files, bring back earlier versions, and decide who has access.'))),
    h('main',
      h('h1', 'Sign in'),
      h('p.faint', 'Use the key pair that you use for S3.'),
      // Browsers count HTTPS and loopback addresses as secure.
      !isSecureContext && note('warn', 'Secrets travel unencrypted on this connection. Others on the network can read '
        + 'your secret key and your session. Use the HTTPS address of the console, by default on port 19879.'),
      form(submit,
        remark && note('info', remark),
        field('Access key', input('accessKey', { required: true, autocomplete: 'username' })),
        field('Secret key', input('secretKey', { type: 'password', required: true, autocomplete: 'current-password' })),
        submitButton('Sign in')),
      ways.length > 0 && h('div.stack', h('div.or', 'or'), ways.map(({ label, href }) => h('a.button', { href }, label))),
      h('p.faint.help', 'No key yet? An administrator can create one for you. ',
        h('code', 'ozone local'), ' prints the first key pair when it starts.')));
}
