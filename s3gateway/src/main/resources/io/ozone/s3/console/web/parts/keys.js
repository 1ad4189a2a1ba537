// The access keys of one user.

import { h } from '../lib/dom.js';
import { day, time } from '../lib/format.js';
import { session } from '../lib/http.js';
import { createKey, iam, listKeys, members } from '../lib/iam.js';
import { refresh } from '../lib/routes.js';
import { badge, button, copyField, empty, faint, field, guardedSection, iconButton, note, row, section, select, tick, toast } from './controls.js';
import { ask, dialog } from './dialogs.js';
import { table } from './table.js';

const DAY_MILLIS = 86_400_000;
const LIFETIMES = [['', 'Never'], ['7', 'In 7 days'], ['30', 'In 30 days'], ['90', 'In 90 days'], ['365', 'In a year']];

const isExpired = key => Boolean(key.expires) && new Date(key.expires) <= new Date();
const isSignedInWith = key => key.id === session.user.accessKey;
const ownKeyWarning = key => isSignedInWith(key) && note('warn', 'You signed in with this key, so your session ends with it.');
const descendantsOf = (key, keys) => keys.filter(other => other.ancestors.includes(key.id));
const setStatus = (key, Status) => iam('UpdateAccessKey', { UserName: key.user, AccessKeyId: key.id, Status });

export const isUsable = key => key.active && !isExpired(key);

/**
 * Shows a secret, which the gateway never tells again.
 *
 * @param old the key that the new one replaces
 */
export function showNewKey(key, old) {
  const { endpoint, region } = session.user;
  const variables = { AWS_ACCESS_KEY_ID: key.id, AWS_SECRET_ACCESS_KEY: key.secret, AWS_ENDPOINT_URL: endpoint, AWS_REGION: region };
  const done = button(old ? 'Keep the old key for now' : 'Done', () => shown.close(), { style: old ? '' : 'primary' });
  const retire = old && button('Deactivate the old key', async () => {
    await setStatus(old, 'Inactive');
    shown.close();
    toast('Deactivated the old key');
    refresh();
  }, { style: 'primary' });
  const shown = dialog(`New access key of ${key.user}`, h('div.stack',
    note('warn', 'Copy the secret key now. It is not shown again.'),
    copyField('Access key', key.id),
    copyField('Secret key', key.secret),
    h('details', h('summary', 'Use it with the AWS command line'), h('pre.preview', { tabindex: 0 },
      Object.entries(variables).map(([name, value]) => `export ${name}='${value}'\n`), 'aws s3 ls s3://BUCKET')),
    old && [h('p', 'Both keys work now. Deactivate ', h('code', old.id), ' when all programs use the new one.'), ownKeyWarning(old)],
    h('footer', done, retire)));
}

function askForKey(user, old) {
  let key;
  const action = async data => {
    const days = Number(data.get('days'));
    key = await createKey(user, days > 0 && new Date(Date.now() + days * DAY_MILLIS).toISOString());
  };
  const after = () => {
    refresh();
    showNewKey(key, old);
  };
  ask({ title: old ? 'Rotate the access key' : `Create an access key for ${user}`, submit: 'Create key', action, after },
    old && h('p', 'This creates a new key. ', h('code', old.id), ' keeps working until you deactivate it.'),
    field('The new key expires', select('days', LIFETIMES)));
}

const descendantsNote = (descendants, advice) => descendants.length > 0 && note('warn',
  'Keys created with it: ', descendants.map((key, i) => [i > 0 && ', ', h('code', key.id)]), '. ', advice);

const askToDeactivate = (key, descendants) => ask(
  { title: 'Deactivate the access key', submit: 'Deactivate', danger: true, action: () => setStatus(key, 'Inactive').then(() => 'Deactivated the key') },
  h('p', h('code', key.id), ' stops working within seconds, with its sessions and share links. An administrator can activate it again.'),
  descendantsNote(descendants, 'They keep working. If the key was stolen, revoke it instead.'),
  ownKeyWarning(key));

/** Nothing tells a rotation from a theft, so the user must choose what happens to the key's descendants. */
async function askToRevoke(key) {
  const descendants = descendantsOf(key, await listKeys(key.user));
  const action = async data => {
    const DeleteDescendants = data.get('descendants') ?? 'true';
    const result = await iam('DeleteAccessKey', { UserName: key.user, AccessKeyId: key.id, DeleteDescendants });
    return ['Revoked the key', ...members(result, 'DeletedDescendants').map(id => id.textContent)].join(' and ');
  };
  const choice = (value, label, hint) => tick({ type: 'radio', name: 'descendants', value, required: true }, label, hint);
  ask({ title: 'Revoke the access key', submit: 'Revoke', danger: true, action },
    h('p', h('code', key.id), ' is deleted for good. Its sessions and share links stop working within seconds.'),
    descendants.length === 0 ? h('p.faint', 'A key that is created with it from now on is revoked too.') : [
      descendantsNote(descendants, descendants.some(isSignedInWith) && 'You signed in with one of them.'),
      choice('true', 'Revoke them too', 'The key may have been stolen.'),
      choice('false', 'Keep them', 'The key was rotated.')],
    ownKeyWarning(key));
}

function status(key) {
  if (isExpired(key)) {
    return badge('Expired', 'bad');
  }
  return key.active ? badge('Active', 'good') : badge('Inactive');
}

const describe = key => [
  h('span.mono', key.id),
  key.ancestors.length > 0 && h('div', h('small.faint', `Created with ${key.ancestors[0]}`)),
  isSignedInWith(key) && h('div', h('small.faint', 'You signed in with it'))];

const actionsOf = (key, keys) => row(
  key.active && button('Rotate', () => askForKey(key.user, key), { style: 'small' }),
  key.active
    ? button('Deactivate', () => askToDeactivate(key, descendantsOf(key, keys)), { style: 'small' })
    : button('Activate', () => setStatus(key, 'Active').then(() => toast('Activated the key')).then(refresh), { style: 'small' }),
  iconButton('trash', `Revoke ${key.id}`, () => askToRevoke(key)));

export const keysSection = user => guardedSection('Access keys', async () => {
  const keys = await listKeys(user);
  const actions = button('Create key', () => askForKey(user), { picture: 'plus' });
  return section({ title: 'Access keys', remark: 'A key signs the requests of programs, and signs in to this console.', actions },
    keys.length === 0 ? empty('key', 'No access keys', `${user} needs a key to use the cluster.`) : table(keys, [
      ['Access key', describe, 'title'],
      ['Status', status],
      ['Created', key => h('span', { title: time(key.created) }, day(key.created)), 'tight.created'],
      ['Last used', key => day(key.lastUsed) || faint('Never'), 'tight'],
      ['Expires', key => day(key.expires) || faint('Never'), 'tight'],
      ['', key => actionsOf(key, keys), 'actions']], 'keys'));
});
