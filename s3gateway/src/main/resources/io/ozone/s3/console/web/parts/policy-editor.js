// An editor for policies. The gateway checks the text as the user types, with the parser that later stores it.

import { debounced, fill, h } from '../lib/dom.js';
import { call } from '../lib/http.js';
import { faint, note, select } from './controls.js';

const CHECK_MILLIS = 350;
const PLACEHOLDER = /:::(BUCKET)\b|user\/(USER)"/;

/** Only text without white space is laid out anew, so that the user's own layout stays. */
export function pretty(document) {
  try {
    return document.trim().includes('\n') ? document : JSON.stringify(JSON.parse(document), null, 2);
  } catch {
    return document;
  }
}

/**
 * The form's data has the text under `document`.
 *
 * @param bucket that the policy belongs to; missing for the policy of a user or group
 */
export function policyEditor(document, templates, bucket) {
  const status = h('div', { role: 'status' });
  const area = h('textarea.code', {
    name: 'document', rows: 13, required: true, spellcheck: 'false', autocapitalize: 'none', wrap: 'off',
    'aria-label': 'Policy in JSON', placeholder: 'Choose a template, or paste a policy in JSON',
    oninput: debounced(CHECK_MILLIS, check),
  }, pretty(document));

  async function check() {
    const checked = area.value;
    const [, ...left] = PLACEHOLDER.exec(checked) ?? [];
    const result = checked.trim() && await call('POST', '/', 'ValidatePolicy', { Bucket: bucket }, checked)
      .catch(error => ({ problem: error.message }));
    if (checked === area.value) {
      fill(status, result && verdict(result, left.find(Boolean)));
    }
  }

  const chooser = select('template', [['', 'Start from a template…'], ...Object.keys(templates).map(name => [name, name])]);
  chooser.setAttribute('aria-label', 'Template');
  chooser.addEventListener('change', () => {
    if (chooser.value) {
      area.value = JSON.stringify(templates[chooser.value], null, 2);
      check();
    }
  });
  check();
  return h('div.stack', h('div.row.spread', faint('The policy language is that of AWS.'), chooser), area, status);
}

function verdict({ problem, isPublic }, placeholder) {
  if (placeholder) {
    return note('warn', `Replace ${placeholder} with the name of a ${placeholder.toLowerCase()}.`);
  }
  if (problem) {
    return note('bad', problem);
  }
  return isPublic
    ? note('warn', 'The policy is valid. It makes the bucket public: it allows requests without signing in.')
    : note('good', 'The policy is valid.');
}
