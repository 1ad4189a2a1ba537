import { h } from '../lib/dom.js';
import { session } from '../lib/http.js';
import { copyField, empty, heading, section } from '../parts/controls.js';
import { keysSection } from '../parts/keys.js';

export async function ownKeys() {
  const { user, role, endpoint, region } = session.user;
  return [
    heading({ title: 'My keys', remark: `You are signed in as ${user}.` }),
    role
      ? h('div.card', empty('key', 'A role has no access keys',
        `You use the role ${role}. Programs get temporary credentials for it with AssumeRoleWithWebIdentity.`))
      : await keysSection(user),
    section({ title: 'Connect a program', remark: 'Any S3 client works with these values and a key pair.' },
      h('div.columns.roomy', copyField('Endpoint', endpoint), copyField('Region', region)))];
}
