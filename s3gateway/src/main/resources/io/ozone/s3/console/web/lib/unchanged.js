// S3 and IAM have no conditional writes for policies and settings, so a form reads its data again before it saves.

/** @param shown what the form was filled from; `current` is the same data, read just now */
export function requireUnchanged(what, shown, current) {
  if (JSON.stringify(shown) !== JSON.stringify(current)) {
    throw new Error(`Somebody has changed ${what} since it was loaded, so nothing was changed. Reload the page and try again.`);
  }
}
