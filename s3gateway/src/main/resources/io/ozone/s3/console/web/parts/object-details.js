// The drawer that shows one object: its preview, properties and versions.

import { fill, h } from '../lib/dom.js';
import { size, time } from '../lib/format.js';
import { call, isDenied, RequestError } from '../lib/http.js';
import { inSnapshot, listVersions, objectPath, objectUrl, onObject } from '../lib/s3.js';
import { icon } from '../shared/icons.js';
import { badge, button, copyField, faint, field, form, iconButton, note, row, select, submitButton } from './controls.js';
import { confirm, dialog } from './dialogs.js';
import { restoreFromSnapshot, restoreVersion } from './restore.js';
import { pagedList } from './table.js';

const PREVIEW_TEXT_BYTES = 128 * 1024;
const PREVIEW_IMAGE_BYTES = 32 * 1024 * 1024;
const VERSIONS_PAGE = 50;
const IMAGES = { avif: 'avif', bmp: 'bmp', gif: 'gif', jpeg: 'jpeg', jpg: 'jpeg', png: 'png', webp: 'webp' };
const TEXT_NAME = /\.(conf|css|csv|html?|ini|java|js|json|jsonl|log|md|properties|py|sh|sql|svg|toml|tsv|txt|xml|ya?ml)$/i;
const TEXT_TYPE = /^text\/|json|xml|yaml|javascript/;
const LIFETIMES = [['900', '15 minutes'], ['3600', '1 hour'], ['86400', '1 day'], ['604800', '7 days']];

const imageKind = key => new Map(Object.entries(IMAGES)).get(key.slice(key.lastIndexOf('.') + 1).toLowerCase());

export const lastName = key => key.slice(key.lastIndexOf('/') + 1) || key;
export const pictureOf = key => (imageKind(key) && 'image') || (TEXT_NAME.test(key) ? 'text' : 'file');

export const downloadLink = (bucket, key, versionId) => h('a.button.plain',
  { href: objectUrl(bucket, key, { versionId }), download: '', title: 'Download', 'aria-label': `Download ${lastName(key)}` },
  icon('download'));

export function share(bucket, key) {
  const result = h('div.stack');
  const create = async data => {
    const seconds = Number(data.get('seconds'));
    const { url, expires } = await call('POST', objectPath(bucket, key), 'CreateShareLink', { Seconds: seconds });
    fill(result, copyField('Link', url), note('good', `The link works until ${time(expires)}.`,
      ' It stops earlier if you lose the permission to read the object, or if the key that you signed in with is revoked.'));
    result.querySelector('input').focus();
  };
  dialog(`Share ${lastName(key)}`, form(create,
    h('p.faint', 'Anyone who has the link can download the object, without signing in.'),
    field('Valid for', select('seconds', LIFETIMES, '86400'), 'A link never outlasts your key, or your single sign-on session.'),
    result,
    h('footer', submitButton('Create link'))));
}

/** @param actions `changed` reloads the list behind the drawer; `remove` asks to delete the object, then calls back */
export function showObject(bucket, { key, deleted }, { changed, remove }) {
  const top = h('div.stack', faint('Loading…'));
  const history = h('div');
  const frozen = inSnapshot(key);
  const drawer = dialog(lastName(key), [top, history], 'drawer');
  drawer.addEventListener('click', event => event.target === drawer && drawer.close());

  const buttons = () => row(
    h('a.button.primary', { href: objectUrl(bucket, key), download: '' }, icon('download'), 'Download'),
    button('Share', () => share(bucket, key), { picture: 'link' }),
    frozen
      ? button('Restore', () => restoreFromSnapshot(bucket, key), { picture: 'restore' })
      : button('Delete', () => remove(() => drawer.close()), { picture: 'trash', style: 'danger' }));

  async function load(isDeleted) {
    try {
      if (isDeleted) {
        throw new RequestError(404);
      }
      const { headers } = await onObject('HEAD', bucket, key);
      fill(top, buttons(), await preview(bucket, key, headers), properties(bucket, key, headers));
    } catch (error) {
      const reason = isDenied(error) ? 'You have no permission to read this object.' : error.message;
      fill(top, note('warn', error.status === 404 ? 'This object is deleted.' : reason));
    }
  }

  load(deleted);
  if (!frozen) {
    showVersions(history, bucket, key, () => {
      load(false);
      changed();
    });
  }
}

/** Text is shown as text, whatever its type. The gateway lets the browser render only raster images. */
async function preview(bucket, key, headers) {
  const bytes = Number(headers.get('Content-Length'));
  const kind = /^image\/(.*)/.exec(headers.get('Content-Type'))?.[1] ?? imageKind(key);
  const none = reason => h('div.preview.none', icon(pictureOf(key)), faint(reason));
  if (bytes === 0) {
    return none('The object is empty');
  }
  if (kind && bytes <= PREVIEW_IMAGE_BYTES) {
    const image = h('div.preview', h('img', {
      src: objectUrl(bucket, key, { 'response-content-type': `image/${kind}` }),
      alt: `Preview of ${lastName(key)}`,
      onerror: () => image.replaceWith(none('The browser can not show this image')),
    }));
    return image;
  }
  if (!TEXT_NAME.test(key) && !TEXT_TYPE.test(headers.get('X-Ozone-Content-Type'))) {
    return none('No preview for this object');
  }
  const start = await onObject('GET', bucket, key, {}, { headers: { Range: `bytes=0-${PREVIEW_TEXT_BYTES - 1}` } });
  const text = await start.text();
  return text.includes('\0') ? none('No preview for this object') : [
    h('pre.preview', { tabindex: 0 }, text),
    bytes > PREVIEW_TEXT_BYTES && faint(`The preview shows the first ${size(PREVIEW_TEXT_BYTES)}.`)];
}

function properties(bucket, key, headers) {
  const own = [...headers].filter(([name]) => name.startsWith('x-amz-meta-'))
    .map(([name, value]) => [name.slice('x-amz-meta-'.length), value]);
  return h('dl', [
    ['Address', `s3://${bucket}/${key}`],
    ['Size', size(Number(headers.get('Content-Length')))],
    ['Modified', time(headers.get('Last-Modified'))],
    ['Type', headers.get('X-Ozone-Content-Type')],
    ['ETag', headers.get('ETag')?.replaceAll('"', '')],
    ['Encryption', headers.get('x-amz-server-side-encryption')],
    ['Locked until', time(headers.get('x-amz-object-lock-retain-until-date'))],
    ...own,
  ].filter(([, value]) => value).map(([name, value]) => [h('dt', name), h('dd.name', value)]));
}

function showVersions(place, bucket, key, changed) {
  const after = () => {
    list.first();
    changed();
  };
  const remove = ({ versionId, modified, deleted }) => confirm({
    title: 'Delete this version for good', submit: 'Delete', after,
    action: () => onObject('DELETE', bucket, key, { versionId }).then(() => 'Deleted the version'),
  }, deleted ? 'The delete marker is removed.' : `The version of ${time(modified)} can not be restored afterwards.`);
  const item = version => h('li',
    h('div', time(version.modified), ' ', version.latest && badge('current', 'info'), ' ', version.deleted && badge('deleted', 'bad'),
      h('div', h('small.faint', version.deleted ? 'Delete marker' : size(version.size), ` · ${version.versionId}`))),
    row(!version.latest && !version.deleted && button('Restore', () => restoreVersion(bucket, version, after), { style: 'small' }),
      !version.deleted && downloadLink(bucket, key, version.versionId),
      iconButton('trash', 'Delete this version', () => remove(version))));

  // The key sorts before all other keys that begin with it.
  const load = async next => {
    const page = await listVersions(bucket, key, { limit: VERSIONS_PAGE, next });
    const entries = page.entries.filter(version => version.key === key);
    return { entries, next: entries.length === page.entries.length ? page.next : undefined };
  };
  const list = pagedList(load,
    ({ entries }, pager) => entries.some(version => version.versionId !== 'null') &&
      [h('h2', 'Versions'), h('ul.versions', entries.map(item)), pager('Newest first')],
    error => !isDenied(error) && note('bad', error.message));
  fill(place, list.element);
  list.first();
}
