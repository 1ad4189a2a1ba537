// The queue of uploads, and the panel that shows it on every page.

import { fill, h } from '../lib/dom.js';
import { count, number, size } from '../lib/format.js';
import { Upload } from '../lib/upload.js';
import { bar, button, faint, iconButton, row } from './controls.js';

/** Browsers open six connections to a host, and the pages need some of them. */
const CONNECTIONS = 4;
const SHOWN_ROWS = 30;
const DRAW_MILLIS = 250;
const ORDER = ['finishing', 'running', 'failed', 'exists', 'waiting', 'done'];

let uploads = [];
let queue = [];
let used = 0;
let drawing;
const rows = new WeakMap();

const title = h('strong', { role: 'status' });
const summary = h('div');
const choices = h('div.row');
const list = h('ul');
export const uploadPanel = h('aside.uploads', { hidden: true, 'aria-label': 'Uploads' },
  h('header', title, iconButton('close', 'Cancel the unfinished uploads and close', close)), summary, choices, list);

const inState = (...states) => uploads.filter(upload => states.includes(upload.state));

/** @param files each { path, file }; the path is relative to the prefix */
export function uploadAll(bucket, prefix, files) {
  const added = files.map(({ path, file }) => new Upload(bucket, prefix + path, file));
  const unfinished = inState('finishing', 'running', 'waiting', 'failed', 'exists').length > 0;
  uploads = (unfinished ? uploads : []).concat(added);
  enqueue(added);
}

function enqueue(some, replaces) {
  for (const upload of some) {
    upload.state = 'waiting';
    upload.replaces ||= Boolean(replaces);
  }
  queue = queue.concat(some);
  pump();
  draw();
}

function pump() {
  while (queue.length > 0 && used + queue[0].connections <= CONNECTIONS) {
    const upload = queue.shift();
    if (upload.state === 'waiting') {
      used += upload.connections;
      upload.run().then(() => {
        used -= upload.connections;
        dispatchEvent(new CustomEvent('uploaded', { detail: upload }));
        pump();
      });
    }
  }
}

function cancel(some) {
  for (const upload of some) {
    upload.cancel();
  }
  draw();
}

/** The uploads that are past cancelling stay, so that the user sees their result. */
function close() {
  cancel(inState('running', 'waiting', 'failed', 'exists'));
  uploads = inState('finishing');
  draw();
}

function draw() {
  clearTimeout(drawing);
  uploads = uploads.filter(upload => upload.state !== 'cancelled');
  const [finishing, running, failed, existing, waiting, done] = ORDER.map(state => inState(state));
  const active = finishing.length + running.length + waiting.length;
  const total = uploads.reduce((sum, upload) => sum + upload.file.size, 0);
  const sent = [...finishing, ...running, ...done].reduce((sum, upload) => sum + upload.sentBytes, 0);
  uploadPanel.hidden = uploads.length === 0;
  setText(title, active > 0
    ? `Uploading ${count(active, 'file')}`
    : `Uploaded ${done.length < uploads.length ? `${number(done.length)} of ` : ''}${count(uploads.length, 'file')}`);
  fill(summary, active > 0 && [faint(`${size(sent)} of ${size(total)}`), bar(sent / (total || 1))]);
  drawChoices(failed.length > 1, existing.length > 1);

  const shown = [finishing, running, failed, existing, waiting, done].flat().slice(0, SHOWN_ROWS).map(drawRow);
  // Buttons that are replaced lose their focus and their click, so they stay while nothing changes.
  if (shown.length !== list.children.length || shown.some((item, i) => item !== list.children[i])) {
    fill(list, shown);
  }
  if (active > 0) {
    drawing = setTimeout(draw, DRAW_MILLIS);
  }
}

function setText(element, text) {
  if (element.textContent !== text) {
    element.textContent = text;
  }
}

const retryAll = button('Retry all', () => enqueue(inState('failed')), { style: 'small' });
const replaceAll = button('Replace all', () => enqueue(inState('exists'), true), { style: 'small' });
const skipAll = button('Skip all', () => cancel(inState('exists')), { style: 'small' });
choices.append(retryAll, replaceAll, skipAll);

function drawChoices(failed, existing) {
  retryAll.hidden = !failed;
  replaceAll.hidden = !existing;
  skipAll.hidden = !existing;
  choices.hidden = !failed && !existing;
}

function drawRow(upload) {
  if (rows.get(upload)?.state !== upload.state) {
    const status = h('small');
    rows.set(upload, { state: upload.state, status, item: h('li', h('div', h('div.name', upload.key), status), actions(upload)) });
  }
  const { status, item } = rows.get(upload);
  fill(status, {
    waiting: () => faint('Waiting'),
    running: () => [faint(`${size(upload.sentBytes)} of ${size(upload.file.size)}`), bar(upload.sentBytes / (upload.file.size || 1))],
    finishing: () => faint('Finishing…'),
    done: () => h('span.toned.good', `Done · ${size(upload.file.size)}`),
    exists: () => h('span.toned.warn', 'An object with this name exists'),
    failed: () => h('span.toned.bad', upload.message),
  }[upload.state]());
  return item;
}

const actions = upload => row(
  upload.state === 'failed' && button('Retry', () => enqueue([upload]), { style: 'small' }),
  upload.state === 'exists' && button('Replace', () => enqueue([upload], true), { style: 'small' }),
  !['finishing', 'done'].includes(upload.state) && iconButton('close', `Cancel ${upload.key}`, () => cancel([upload])));

// A panel with nothing left to do would only cover the next page.
addEventListener('hashchange', () => inState('done').length === uploads.length && close());
addEventListener('beforeunload', event => used > 0 && event.preventDefault());
