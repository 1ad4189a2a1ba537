// The lifecycle rules of a bucket. Rules stay XML, so that what this page can't edit is written back unchanged.

import { h } from '../lib/dom.js';
import { count, day, size } from '../lib/format.js';
import { children, text, when, xml } from '../lib/http.js';
import { refresh } from '../lib/routes.js';
import { element, escaped, onBucket, withChecksum } from '../lib/s3.js';
import { badge, button, empty, faint, field, guardedSection, iconButton, input, row, section } from './controls.js';
import { ask, confirm } from './dialogs.js';
import { table } from './table.js';

const LIFECYCLE = { lifecycle: '' };
const LEAST_TRANSITION_DAYS = 30;

/** Each is the element of an action, that of its days, its label, and the storage class of a transition. */
const ACTIONS = [
  ['Transition', 'Days', 'Erasure-code objects', 'STANDARD_IA'],
  ['NoncurrentVersionTransition', 'NoncurrentDays', 'Erasure-code old versions', 'STANDARD_IA'],
  ['Expiration', 'Days', 'Delete objects'],
  ['NoncurrentVersionExpiration', 'NoncurrentDays', 'Delete old versions'],
  ['AbortIncompleteMultipartUpload', 'DaysAfterInitiation', 'Delete unfinished uploads']];

const load = async bucket =>
  children(await xml(onBucket('GET', bucket, LIFECYCLE), true).catch(when('NoSuchLifecycleConfiguration')), 'Rule');

const serialize = node => element(node.localName,
  node.children.length > 0 ? [...node.children].map(serialize) : escaped(node.textContent));

/** Reads the rules again, so that the changes of others since the page was loaded stay. */
async function update(bucket, change) {
  const rules = change(await load(bucket));
  await (rules.length === 0
    ? onBucket('DELETE', bucket, LIFECYCLE)
    : onBucket('PUT', bucket, LIFECYCLE, withChecksum(element('LifecycleConfiguration', rules))));
  return 'Saved the lifecycle';
}

const isEnabled = rule => text(rule, 'Status') === 'Enabled';
const below = (rule, name) => [...rule.querySelectorAll(name)];

function scope(rule) {
  const parts = [
    ...below(rule, 'Prefix').filter(one => one.textContent).map(one => `${one.textContent}…`),
    ...below(rule, 'Tag').map(tag => `tag ${text(tag, 'Key')}=${text(tag, 'Value')}`),
    ...below(rule, 'ObjectSizeGreaterThan').map(one => `over ${size(Number(one.textContent))}`),
    ...below(rule, 'ObjectSizeLessThan').map(one => `under ${size(Number(one.textContent))}`)];
  return parts.join(', ') || 'All objects';
}

const effects = rule => ACTIONS.flatMap(([name, days, label]) => children(rule, name).map(action => h('div',
  text(action, days) && `${label} after ${count(Number(text(action, days)), 'day')}`,
  text(action, 'Date') && `${label} from ${day(text(action, 'Date'))}`,
  text(action, 'NewerNoncurrentVersions') && faint(` (keeps ${text(action, 'NewerNoncurrentVersions')})`),
  text(action, 'ExpiredObjectDeleteMarker') === 'true' && 'Remove lone delete markers')));

function askToAdd(bucket) {
  const action = data => {
    const chosen = ACTIONS.filter(([name]) => data.get(name));
    if (chosen.length === 0) {
      throw new Error('Give the days for at least one action.');
    }
    const rule = element('Rule',
      element('ID', escaped(data.get('id'))),
      element('Filter', element('Prefix', escaped(data.get('prefix')))),
      element('Status', 'Enabled'),
      chosen.map(([name, days, , target]) =>
        element(name, element(days, Number(data.get(name))), target ? element('StorageClass', target) : '')));
    return update(bucket, rules => [...rules.map(serialize), rule]);
  };
  ask({ title: 'Add a lifecycle rule', submit: 'Add rule', action },
    field('Name', input('id', { required: true, maxlength: 255 })),
    field('Prefix', input('prefix', { placeholder: 'logs/' }), 'If empty, the rule applies to all objects, also to existing ones.'),
    ACTIONS.map(([name, , label, target]) => field(`${label} after this many days`,
      input(name, { type: 'number', min: target ? LEAST_TRANSITION_DAYS : 1, placeholder: 'Never' }),
      target && `At least ${LEAST_TRANSITION_DAYS}. They get the storage class ${target}, unless they are small.`)));
}

function actionsOf(bucket, rule) {
  const id = text(rule, 'ID');
  const toggle = () => update(bucket, rules => rules.map(one => {
    if (text(one, 'ID') === id) {
      children(one, 'Status')[0].textContent = isEnabled(rule) ? 'Disabled' : 'Enabled';
    }
    return serialize(one);
  })).then(refresh);
  const action = () => update(bucket, rules => rules.filter(one => text(one, 'ID') !== id).map(serialize));
  return row(
    button(isEnabled(rule) ? 'Pause' : 'Resume', toggle, { style: 'small' }),
    iconButton('trash', `Delete ${id}`, () => confirm({ title: `Delete the rule ${id}`, submit: 'Delete', action }, 'The objects stay.')));
}

export const lifecycleSection = bucket => guardedSection('Lifecycle', async () => {
  const rules = await load(bucket);
  const actions = button('Add rule', () => askToAdd(bucket), { picture: 'plus' });
  const remark = 'Rules erasure-code or delete objects and old versions by their age, and delete unfinished uploads.';
  return section({ title: 'Lifecycle', remark, actions },
    rules.length === 0 ? empty('restore', 'No rules', 'Objects stay until somebody deletes them.') : table(rules, [
      ['Rule', rule => text(rule, 'ID'), 'title'],
      ['Applies to', scope],
      ['Effect', effects],
      ['Status', rule => isEnabled(rule) ? badge('On', 'good') : badge('Paused')],
      ['', rule => actionsOf(bucket, rule), 'actions']]));
});
