// Finds the files of a drop or a file dialog, each as { path, file }. An empty folder has a path with a slash at its end.

async function collect(entry, found) {
  const path = entry.fullPath.slice(1);
  if (entry.isFile) {
    found.push({ path, file: await new Promise((resolve, reject) => entry.file(resolve, reject)) });
    return;
  }
  const before = found.length;
  const reader = entry.createReader();
  // Each call returns only some of the entries.
  for (;;) {
    const batch = await new Promise((resolve, reject) => reader.readEntries(resolve, reject));
    if (batch.length === 0) {
      break;
    }
    for (const child of batch) {
      await collect(child, found);
    }
  }
  if (found.length === before) {
    found.push({ path: `${path}/`, file: new Blob() });
  }
}

/** Call it within the drop event, after which the browser empties the transfer. */
export async function droppedFiles(transfer) {
  const items = [...transfer.items].filter(item => item.kind === 'file')
    .map(item => ({ entry: item.webkitGetAsEntry(), file: item.getAsFile() }));
  const found = [];
  for (const { entry, file } of items) {
    if (entry?.isDirectory) {
      await collect(entry, found);
    } else {
      found.push({ path: file.name, file });
    }
  }
  return found;
}

export const chosenFiles = input => [...input.files].map(file => ({ path: file.webkitRelativePath || file.name, file }));
