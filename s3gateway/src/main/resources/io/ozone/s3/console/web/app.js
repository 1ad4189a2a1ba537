// Shows the sign-in page, or the frame with the page that the address names.

import { h } from './lib/dom.js';
import { ownHeaders, request, session, url } from './lib/http.js';
import { address, current } from './lib/routes.js';
import { access } from './pages/access.js';
import { buckets } from './pages/buckets.js';
import { cluster } from './pages/cluster.js';
import { group, groups } from './pages/groups.js';
import { mirrors } from './pages/mirrors.js';
import { ownKeys } from './pages/own-keys.js';
import { objects } from './pages/objects.js';
import { policies, policy } from './pages/policies.js';
import { settings } from './pages/settings.js';
import { signIn } from './pages/sign-in.js';
import { snapshots } from './pages/snapshots.js';
import { user, users } from './pages/users.js';
import { button, failure, heading, iconButton } from './parts/controls.js';
import { uploadPanel } from './parts/upload-panel.js';
import { icon } from './shared/icons.js';
import { themeButton } from './shared/theme.js';

/** Each entry of the menu with its pages. A page gets its parameters, and a signal that fires when the user leaves. */
const MENU = [
  { section: 'Storage', label: 'Buckets', picture: 'bucket', pages: { buckets, objects, snapshots, settings, access } },
  { section: 'Identity', label: 'Users', picture: 'user', needs: 'users', pages: { users, user } },
  { section: 'Identity', label: 'Groups', picture: 'group', needs: 'groups', pages: { groups, group } },
  { section: 'Identity', label: 'Policies', picture: 'shield', needs: 'policies', pages: { policies, policy } },
  { section: 'Identity', label: 'My keys', picture: 'key', pages: { keys: ownKeys } },
  { section: 'Operations', label: 'Cluster', picture: 'pulse', needs: 'cluster', pages: { cluster } },
  { section: 'Operations', label: 'Mirrors', picture: 'copy', needs: 'mirrors', pages: { mirrors } },
];

const app = document.getElementById('app');
const main = h('main');
const nav = h('nav', { 'aria-label': 'Pages' });
let firstUser;
let leaving = new AbortController();

async function start(remark) {
  leaving.abort();
  session.user = null;
  try {
    const { signedIn, id, ways } = await (await request('GET', 'session')).json();
    if (!signedIn) {
      document.title = 'Sign in · Ozone';
      app.replaceChildren(signIn(ways, remark, start));
      app.querySelector('input').focus();
      return;
    }
    const described = await request('GET', url('api', '/', { Action: 'GetConsoleUser' }), { headers: ownHeaders(id) });
    const signedInUser = await described.json();
    const who = JSON.stringify([signedInUser.user, signedInUser.role]);
    firstUser ??= who;
    if (firstUser !== who) {
      // The page still has the uploads of the earlier user, which must never get the new session's id.
      app.replaceChildren(h('main', h('p', 'Another user has signed in. Reload the page.')));
      location.reload();
      return;
    }
    Object.assign(session, { user: signedInUser, id });
    main.replaceChildren();
    app.replaceChildren(frame(session.user), uploadPanel);
    await show(true);
  } catch (error) {
    app.replaceChildren(h('main', failure(error, () => start()),
      error.code === 'DuplicateSessionCookie' && button('Sign out', signOut)));
  }
}

function frame({ user: name, role, expires }) {
  const until = `Signed in until ${new Date(expires).toLocaleString()}`;
  return h('div.frame',
    h('header.side',
      h('a.brand', { href: address('buckets') },
        h('img', { src: 'shared/icon.svg', alt: '', width: 24, height: 24 }), 'Ozone', h('span', 'Console')),
      nav,
      h('div.account',
        h('span', { title: until }, icon('user'), ' ', name, role && ` (${role})`),
        themeButton(),
        iconButton('signOut', 'Sign out', signOut))),
    main);
}

/** Loading the page anew leaves nothing of this user in the browser's memory. */
async function signOut() {
  const { everywhere } = await (await request('DELETE', 'session')).json();
  if (!everywhere) {
    sessionStorage.setItem('remark', 'You are signed out in this browser, but the cluster could not record that. ' +
      'A stolen copy of the session may work until it expires.');
  }
  history.replaceState(null, '', location.pathname);
  location.reload();
}

function showMenu(active) {
  const shown = MENU.filter(entry => !entry.needs || session.user.may[entry.needs]);
  const links = shown.map((entry, i) => [
    entry.section !== shown[i - 1]?.section && h('small', entry.section),
    h('a', { href: address(Object.keys(entry.pages)[0]), 'aria-current': entry === active && 'page' },
      icon(entry.picture), entry.label)]);
  const recon = session.user.recon && h('a', { href: session.user.recon }, icon('external'), 'Recon');
  nav.replaceChildren(...[links, recon].flat(2).filter(Boolean));
}

/** @param moved whether this is another page, and not the same one with new data */
async function show(moved) {
  if (!session.user) {
    return;
  }
  leaving.abort();
  leaving = new AbortController();
  const { signal } = leaving;
  const { page, parameters } = current();
  const entry = MENU.find(({ pages }) => Object.hasOwn(pages, page));
  showMenu(entry ?? MENU[0]);
  // The old page must not act on its bucket while the address names another one.
  main.inert = moved;
  main.setAttribute('aria-busy', 'true');
  let content;
  try {
    content = await (entry?.pages[page] ?? buckets)(parameters, signal);
  } catch (error) {
    content = [heading({ title: entry?.label ?? 'Buckets' }), failure(error, () => show(true))];
  }
  if (!signal.aborted) {
    replacePage(content, moved);
  }
}

/** After a change, the keyboard's focus returns to the place that it had. */
function replacePage(content, moved) {
  const focusable = () => [...main.querySelectorAll('a, button, input, select, textarea')];
  const focused = focusable().indexOf(document.activeElement);
  main.replaceChildren(h('div', content));
  main.inert = false;
  main.removeAttribute('aria-busy');
  const title = main.querySelector('h1');
  document.title = `${title.textContent} · Ozone`;
  (moved ? title : focusable()[focused] ?? title).focus({ preventScroll: true });
  if (moved) {
    scrollTo(0, 0);
  }
}

function closeDialogs() {
  for (const dialog of document.querySelectorAll('dialog')) {
    dialog.close();
  }
}

addEventListener('hashchange', () => {
  closeDialogs();
  show(true);
});
addEventListener('refresh', () => show(false));
addEventListener('signed-out', () => {
  if (session.user) {
    closeDialogs();
    start('Your session has ended. Sign in again to continue.');
  }
});
// A file that is dropped beside the list must not replace the console.
addEventListener('dragover', event => event.preventDefault());
addEventListener('drop', event => event.dataTransfer.files.length > 0 && event.preventDefault());
start(sessionStorage.getItem('remark'));
sessionStorage.removeItem('remark');
