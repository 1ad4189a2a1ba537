// Asks the cluster which rule decides an action of a user.

import { fill, h } from '../lib/dom.js';
import { call } from '../lib/http.js';
import { badge, field, form, input, note, section, select, submitButton } from './controls.js';
import { table } from './table.js';

const ACTIONS = [['s3:GetObject', 'Read'], ['s3:PutObject', 'Write'], ['s3:DeleteObject', 'Delete'], ['s3:ListBucket', 'List']];

export function explainSection(User) {
  const result = h('div');
  const check = async data => {
    const answer = await call('GET', '/', 'ExplainAccess',
      { User, Of: data.get('of'), Bucket: data.get('bucket').trim(), Key: data.get('key') });
    fill(result, table(waysOf(answer), [
      ['Through', ([way]) => way, 'title'],
      ['Answer', ([, { allowed }]) => badge(allowed ? 'Allowed' : 'Denied', allowed ? 'good' : 'warn')],
      ['Rule', ([, { reason }]) => reason]]),
    answer.missingKeys.length > 0 && note('info', `Policies ask for ${answer.missingKeys.join(', ')}. These answers assume no value.`));
  };
  return section({ title: 'Check access', remark: `Shows which rule decides a request of ${User}.` },
    form(check,
      field('Action', select('of', ACTIONS)),
      field('Bucket', input('bucket', { required: true })),
      field('Object or prefix', input('key')),
      submitButton('Check')),
    result);
}

const waysOf = answer => [
  ['S3 and the console', answer.s3],
  ['ofs:// with an access key', answer.nativeWithKey],
  ['ofs:// with Kerberos or a token', answer.native]].filter(([, { reason }]) => reason);
