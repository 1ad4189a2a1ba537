// The objects of one folder, one page at a time.

import { debounced, fill, h } from '../lib/dom.js';
import { chosenFiles, droppedFiles } from '../lib/dropped.js';
import { count, size, time } from '../lib/format.js';
import { call, isDenied } from '../lib/http.js';
import { go } from '../lib/routes.js';
import { bucketPath, deleteEntries, inSnapshot, listObjects, listVersions, onObject, SNAPSHOTS } from '../lib/s3.js';
import { requireUnchanged } from '../lib/unchanged.js';
import { bucketFrame, bucketInfo, bucketSummary } from '../parts/bucket-frame.js';
import { badge, button, empty, failure, field, iconButton, input, labelled, link, note, row, searchBox, tick, toast } from '../parts/controls.js';
import { ask } from '../parts/dialogs.js';
import { downloadLink, pictureOf, share, showObject } from '../parts/object-details.js';
import { restoreFromSnapshot } from '../parts/restore.js';
import { pagedList, table } from '../parts/table.js';
import { uploadAll } from '../parts/upload-panel.js';

const PAGE_ROWS = 100;

export async function objects({ bucket, prefix = '' }, signal) {
  const view = new Folder(bucket, prefix);
  await view.reload();
  const afterUploads = debounced(400, () => signal.aborted || view.reload());
  addEventListener('uploaded', ({ detail }) => detail.bucket === bucket && afterUploads(), { signal });
  return view.render();
}

class Folder {
  filter = '';
  withDeleted = false;
  summary = h('span');
  selection = h('div.selection', { hidden: true });
  list = pagedList(next => this.load(next), (page, pager) => this.renderPage(page, pager), error => this.renderError(error));

  /** The chosen entries by key. An object and a folder never share a key in one listing. */
  chosen = new Map();

  constructor(bucket, prefix) {
    this.bucket = bucket;
    this.prefix = prefix;
    this.frozen = inSnapshot(prefix);
  }

  async reload() {
    [this.info] = await Promise.all([bucketInfo(this.bucket), this.list.reload()]);
    fill(this.summary, bucketSummary(this.info));
  }

  async load(next) {
    const list = this.withDeleted ? listVersions : listObjects;
    const page = await list(this.bucket, this.prefix + this.filter, { delimiter: '/', limit: PAGE_ROWS, next });
    const isThisFolder = entry => entry.key === this.prefix && entry.key.endsWith('/') && !entry.size;
    return { ...page, entries: page.entries.filter(entry => !isThisFolder(entry) && entry.latest !== false) };
  }

  render() {
    const filtered = debounced(250, this.list.first);
    const onfilter = ({ target }) => {
      this.filter = target.value;
      filtered();
    };
    const onchange = ({ target }) => {
      this.withDeleted = target.checked;
      this.list.first();
    };
    const card = h('div.card.list.drop',
      h('div.toolbar', this.trail(), row(
        !this.frozen && this.info?.versioning !== 'UNVERSIONED' && tick({ name: 'deleted', onchange }, 'Show deleted'),
        searchBox('Filter by prefix', onfilter),
        iconButton('refresh', 'Reload', () => this.reload()))),
      this.selection, this.list.element);
    if (!this.frozen) {
      this.acceptDrops(card);
    }
    return [
      bucketFrame(this.bucket, this.frozen ? 'snapshots' : 'objects', this.summary, !this.frozen && this.uploadButtons()),
      this.frozen && note('info', 'You are looking at the snapshot ', h('strong', this.frozen.snapshot), ', which is read-only. ',
        link('Go to the current objects', 'objects', { bucket: this.bucket, prefix: this.frozen.original })),
      card];
  }

  trail() {
    const root = this.frozen ? `${SNAPSHOTS}${this.frozen.snapshot}/` : '';
    const steps = [link(this.frozen?.snapshot ?? this.bucket, 'objects', { bucket: this.bucket, prefix: root })];
    let prefix = root;
    for (const step of this.prefix.slice(root.length).match(/[^/]*\/|[^/]+$/g) ?? []) {
      prefix += step;
      steps.push(h('span.faint', ' / '), link(h('span.name', shownName(step)), 'objects', { bucket: this.bucket, prefix }));
    }
    return h('nav.trail', { 'aria-label': 'Folders' }, steps);
  }

  uploadButtons() {
    const onchange = ({ target }) => {
      uploadAll(this.bucket, this.prefix, chosenFiles(target));
      target.value = '';
    };
    const files = h('input', { type: 'file', name: 'files', multiple: true, hidden: true, onchange });
    const folder = h('input', { type: 'file', name: 'folder', webkitdirectory: true, hidden: true, onchange });
    return [files, folder,
      button('New folder', () => this.askForFolder(), { picture: 'plus' }),
      button('Upload folder', () => folder.click(), { picture: 'folder' }),
      button('Upload', () => files.click(), { picture: 'upload', style: 'primary' })];
  }

  acceptDrops(card) {
    card.addEventListener('dragover', event => card.classList.toggle('over', event.dataTransfer.types.includes('Files')));
    card.addEventListener('dragleave', event => card.contains(event.relatedTarget) || card.classList.remove('over'));
    card.addEventListener('drop', event => {
      card.classList.remove('over');
      droppedFiles(event.dataTransfer).then(
        files => uploadAll(this.bucket, this.prefix, files), error => toast(`Nothing was uploaded. ${error.message}`, 'bad'));
    });
  }

  askForFolder() {
    let prefix;
    const action = data => {
      prefix = `${this.prefix}${data.get('name')}/`;
      return onObject('PUT', this.bucket, prefix, {}, { headers: { 'If-None-Match': '*' } });
    };
    ask({ title: 'New folder', submit: 'Create folder', action, after: () => go('objects', { bucket: this.bucket, prefix }) },
      field('Name', input('name', { required: true, pattern: '[^\\/]+', title: 'A name without a slash' })));
  }

  renderPage({ entries, next }, pager) {
    const removable = this.frozen ? [] : entries.filter(entry => !entry.deleted);
    const earlier = this.chosen;
    this.chosen = new Map(removable.filter(entry => earlier.has(entry.key)).map(entry => [entry.key, entry]));
    this.showSelection();
    if (entries.length === 0) {
      return [!next && this.renderNothing(), pager('')];
    }
    const boxes = new Map(removable.map(entry => [entry, h('input', {
      type: 'checkbox', 'aria-label': `Select ${entry.key}`, checked: this.chosen.has(entry.key),
      onchange: ({ target }) => choose([entry], target.checked),
    })]));
    const choose = (some, checked) => {
      for (const entry of some) {
        boxes.get(entry).checked = checked;
        this.chosen[checked ? 'set' : 'delete'](entry.key, entry);
      }
      this.showSelection();
    };
    const everything = h('input', { type: 'checkbox', 'aria-label': 'Select all', onchange: ({ target }) => choose(removable, target.checked) });
    return [table(entries, [
      [!this.frozen && everything, entry => boxes.get(entry), 'check'],
      ['Name', entry => this.renderName(entry), 'title'],
      ['Size', entry => !entry.folder && !entry.deleted && size(entry.size), 'figure'],
      ['Modified', entry => time(entry.modified), 'tight.modified'],
      ['', entry => this.renderActions(entry), 'actions']], 'objects'),
    pager(count(entries.length, 'item'))];
  }

  renderName(entry) {
    const name = shownName(entry.key.slice(this.prefix.length)) || entry.key;
    if (entry.folder) {
      return link(labelled('folder', name), 'objects', { bucket: this.bucket, prefix: entry.key });
    }
    const onclick = () => showObject(this.bucket, entry,
      { changed: () => this.reload(), remove: done => this.askToDelete([entry], done) });
    return [h('button.text', { onclick }, labelled(pictureOf(entry.key), name)), ' ', entry.deleted && badge('deleted', 'bad')];
  }

  renderActions(entry) {
    const { bucket } = this;
    const name = entry.key.slice(this.prefix.length);
    const remove = !this.frozen && iconButton('trash', `Delete ${name}`, () => this.askToDelete([entry]));
    return !entry.deleted && row(entry.folder ? remove : [
      downloadLink(bucket, entry.key),
      iconButton('link', `Share ${name}`, () => share(bucket, entry.key)),
      remove || iconButton('restore', `Restore ${name}`, () => restoreFromSnapshot(bucket, entry.key))]);
  }

  renderNothing() {
    if (this.filter) {
      return empty('search', 'Nothing matches', `No name here begins with “${this.filter}”. Upper and lower case differ.`);
    }
    return empty(this.frozen ? 'folder' : 'upload', `This ${this.prefix ? 'folder' : 'bucket'} is empty`,
      !this.frozen && 'Drop files or folders here, or choose Upload.');
  }

  /** A user whose listings are limited to some folders gets those. */
  async renderError(error) {
    this.chosen.clear();
    this.showSelection();
    const { folders } = isDenied(error)
      ? await call('GET', bucketPath(this.bucket), 'ListUsableFolders', { delimiter: '/' }).catch(() => ({ folders: [] }))
      : { folders: [] };
    return folders.length === 0 || this.withDeleted ? failure(error, this.list.reload) : table(folders, [
      ['Your folders in this bucket', prefix => link(labelled('folder', prefix), 'objects', { bucket: this.bucket, prefix }), 'title']]);
  }

  showSelection() {
    this.selection.hidden = this.chosen.size === 0;
    fill(this.selection, h('strong', `${this.chosen.size} selected`),
      button('Delete', () => this.askToDelete([...this.chosen.values()]), { picture: 'trash', style: 'small.danger' }));
  }

  askToDelete(entries, done) {
    const status = h('p.faint', { role: 'status' });
    let deleted = 0;
    const progress = more => {
      deleted += more;
      status.textContent = `Deleted ${count(deleted, 'object')} so far`;
    };
    const keepsVersions = this.info?.versioning === 'ENABLED';
    const action = async (_, signal) => {
      if (keepsVersions) {
        requireUnchanged('the versioning of the bucket', 'ENABLED', (await bucketInfo(this.bucket))?.versioning);
      }
      await deleteEntries(this.bucket, entries, progress, signal).finally(() => this.reload());
      return `Deleted ${count(deleted, 'object')}`;
    };
    const fate = keepsVersions ? 'The versions stay, and can be restored.' :
      'Without a version or a snapshot, a deleted object can not be restored.';
    ask({ title: `Delete ${count(entries.length, 'item')}`, submit: 'Delete', danger: true, action, after: () => done?.() },
      h('ul.doomed', entries.map(entry => h('li', labelled(entry.folder ? 'folder' : pictureOf(entry.key), entry.key)))),
      h('p', entries.some(entry => entry.folder) && 'Everything in the folders is deleted too. ', fate), status);
  }
}

/** A folder without a name, as in `a//b`, keeps its slash. */
const shownName = name => name.length > 1 && name.endsWith('/') ? name.slice(0, -1) : name;
