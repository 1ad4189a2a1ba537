// Shows the page that the address names, and again every few seconds.

import { ago, setClock } from './format.js';
import { icon } from './shared/icons.js';
import { themeButton } from './shared/theme.js';
import { address, api, choice, failure, h } from './view.js';
import { deletions, writes } from './pages/activity.js';
import { buckets, volumes } from './pages/buckets.js';
import { capacity } from './pages/capacity.js';
import { container, containers } from './pages/containers.js';
import { datanodes, groups, pipelines } from './pages/daemons.js';
import { mirrors } from './pages/mirrors.js';
import { overview } from './pages/overview.js';
import { usage } from './pages/usage.js';

const REFRESH_MILLIS = 5000;
const OLD_MILLIS = 30_000;
const MENU = {
  overview, datanodes, containers, pipelines, volumes, buckets, mirrors, usage, capacity, writes, deletions, groups,
};
const ICONS = {
  overview: 'pulse', datanodes: 'server', containers: 'box', pipelines: 'pipeline', volumes: 'layers', buckets: 'bucket',
  mirrors: 'copy', usage: 'pie', capacity: 'chart', writes: 'upload', deletions: 'trash', groups: 'group',
};
const PAGES = new Map(Object.entries({ ...MENU, container }));

const content = document.getElementById('content');
const heading = document.querySelector('h1');
const title = name => name[0].toUpperCase() + name.slice(1);
let consoleLink = [];
let shownStatus = [];
let turn = 0;
let timer;

async function show() {
  const own = ++turn;
  clearTimeout(timer);
  const [asked, parameters] = location.hash.slice(2).split('?');
  const name = PAGES.has(asked.toLowerCase()) ? asked.toLowerCase() : 'overview';
  let status = [];
  let parts;
  try {
    status = await api('task/status');
    setClock(status[0].now);
    parts = await PAGES.get(name)(Object.fromEntries(new URLSearchParams(parameters)));
  } catch (error) {
    parts = failure(error);
  }
  if (own === turn) {
    shownStatus = status;
    replace(name, parts);
    refreshLater();
  }
}

/** The keyboard's focus stays on the link that had it. */
function replace(name, parts) {
  const focusable = () => [...document.querySelectorAll('a, input, button')];
  const focused = focusable().indexOf(document.activeElement);
  document.title = `${title(name)} · Ozone Recon`;
  heading.textContent = title(name);
  document.querySelector('nav').replaceChildren(
    ...Object.keys(MENU).map(page => choice([icon(ICONS[page]), title(page)], address(page), page.startsWith(name))),
    ...consoleLink);
  content.replaceChildren(h('div', parts));
  focusable()[focused]?.focus({ preventScroll: true });
}

/** Not while somebody types or selects text; the age then says how old the page has become. */
function refreshLater() {
  document.getElementById('age').replaceChildren(...shownStatus.map((task, i) => {
    const old = task.obstacle || task.now - task.lastUpdatedTimestamp > OLD_MILLIS;
    const when = task.lastUpdatedTimestamp ? `as of ${ago(task.lastUpdatedTimestamp)}` : 'not known yet';
    return h(old ? 'span.bad' : 'span', { title: task.obstacle }, `${['Namespace', 'Blocks'][i]} ${when} `);
  }));
  timer = setTimeout(() => {
    const busy = document.hidden || document.activeElement.form || !getSelection().isCollapsed;
    (busy ? refreshLater : show)();
  }, REFRESH_MILLIS);
}

addEventListener('hashchange', () => {
  heading.focus();
  show();
});
document.querySelector('.account').append(themeButton());
fetch(new URL('links.json', location.origin + location.pathname)).then(response => response.json()).then(links => {
  document.getElementById('own-port').hidden = Boolean(links.inConsole);
  if (links.console) {
    consoleLink = [h('small', 'Objects and users'), h('a', { href: links.console }, icon('external'), 'Console')];
  }
}).finally(show);
