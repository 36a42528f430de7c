// The files that were chosen or dropped.

/** Returns the dropped files and those in dropped folders, each named by its path. */
export async function listDropped(transfer: DataTransfer): Promise<File[]> {
  // The items are valid only during the event.
  const items = [...transfer.items].filter(item => item.kind === "file").map(item => ({ entry: item.webkitGetAsEntry(), file: item.getAsFile() }));
  const files = await Promise.all(items.map(({ entry, file }) => entry?.isDirectory ? listEntry(entry) : file ?? []));
  return files.flat().sort((a, b) => a.name < b.name ? -1 : 1);
}

async function listEntry(entry: FileSystemEntry): Promise<File[]> {
  if (entry.isFile) {
    const file = await new Promise<File>((resolve, reject) => (entry as FileSystemFileEntry).file(resolve, reject));
    return [rename(file, entry.fullPath.slice(1))];
  }
  const reader = (entry as FileSystemDirectoryEntry).createReader();
  const listRest = async (): Promise<File[]> => {
    const batch = await new Promise<FileSystemEntry[]>((resolve, reject) => reader.readEntries(resolve, reject));
    return batch.length ? (await Promise.all([...batch.map(listEntry), listRest()])).flat() : [];
  };
  return listRest();
}

const rename = (file: File, name: string) => new File([file], name, { lastModified: file.lastModified });

/** Adds a file unless it is there already. The logs of different nodes often have the same name: those go into folders. */
export function addFile(files: Map<string, File>, file: File) {
  for (let name = file.name; ; name = "other/" + name) {
    const known = files.get(name);
    if (!known) files.set(name, rename(file, name));
    if (!known || known.size === file.size && known.lastModified === file.lastModified) return;
  }
}

export function formatSize(bytes: number): string {
  return bytes < 1e6 ? `${Math.ceil(bytes / 1e3)} kB` : `${Math.ceil(bytes / 1e5) / 10} MB`;
}
