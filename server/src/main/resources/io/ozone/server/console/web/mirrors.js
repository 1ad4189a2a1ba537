// The columns in which the console and Recon show mirrors. Texts of a source only ever become text nodes.

const TONES = { CURRENT: 'good', FIRST_COPY: 'info', INCOMPLETE: 'warn', PAUSED: 'warn', BEHIND: 'risk', STOPPED: 'bad' };

/** Returns pairs of a heading and what a mirror shows there. The parameters are those of the page's own modules. */
export function mirrorColumns({ h, sentence, duration }) {
  const list = (title, items, count = items.length) => count > 0 && [
    h('strong', `${title} (${count.toLocaleString('en')})`),
    h('ul', items.map(item => h('li', item)), count > items.length && h('li.faint', '…'))];
  const findings = (title, { count, first }) => list(title, first.map(({ key, versionId, reason }) =>
    [key && [h('bdi', key), versionId && ` (${versionId})`, ': '], reason]), count);
  const failures = mirror => [
    mirror.obstacle && h('p', sentence(mirror.obstacle)),
    findings('Not copied', mirror.notCopied),
    list('Settings that are not copied', mirror.lostSettings),
    findings('Differences at the last verification', mirror.differences)].filter(Boolean);
  return [
    // The row of a whole remote has no bucket.
    ['Bucket', ({ bucket }) => h('div.mirror-name', bucket.endsWith(':*') ? '–' : bucket)],
    ['Source', ({ source }) => h('div.mirror-name', source)],
    ['State', ({ state }) => h(`span.badge.${TONES[state] ?? ''}`, state.toLowerCase().replace('_', ' '))],
    ['Lag', ({ lagMillis }) => h('span.mirror-lag', lagMillis === null ? '–' : duration(lagMillis))],
    ['Failures', mirror => failures(mirror).length > 0 ? h('div.failures', failures(mirror)) : h('span.faint', 'None')]];
}

export const ABOUT_MIRRORS = `The lag is the age of the source's newest state that was copied. It is unknown until
  the first copy has finished. 'ozone mirror status BUCKET' shows the progress, and more of the failures.`;
