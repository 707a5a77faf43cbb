import type { FileSystem } from "../shell/commands/contract.ts"

/** The completions of a partial path. Directories end in a slash, so completion can continue. A leading "~" is kept. */
export function completePath(
  folders: Pick<FileSystem, "list" | "isDirectory">,
  written: string,
  home: string,
): readonly string[] {
  if (written.startsWith("~/"))
    return completePath(folders, home + written.slice(1), home).map((path) => `~${path.slice(home.length)}`)
  const { list, isDirectory } = folders
  const folder = written.slice(0, written.lastIndexOf("/") + 1)
  const prefix = written.slice(folder.length)
  // Dotfiles are offered only once the dot is typed.
  const names = list(folder === "" ? "." : folder).filter(
    (name) => name.startsWith(prefix) && (prefix !== "" || !name.startsWith(".")),
  )
  return names.map((name) => `${folder}${name}${isDirectory(folder + name) ? "/" : ""}`)
}
