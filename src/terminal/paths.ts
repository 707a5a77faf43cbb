import type { FileSystem } from "../shell/commands/contract.ts"

/** The completions of a partial path. Directories end in a slash, so completion can continue. A leading "~" is kept. */
export function pathsFrom(
  folders: Pick<FileSystem, "list" | "isDirectory">,
  written: string,
  home: string,
): readonly string[] {
  if (written.startsWith("~/"))
    return pathsFrom(folders, home + written.slice(1), home).map((path) => `~${path.slice(home.length)}`)
  const { list, isDirectory } = folders
  const folder = written.slice(0, written.lastIndexOf("/") + 1)
  const begun = written.slice(folder.length)
  // Dotfiles are offered only once the dot is typed.
  const names = list(folder === "" ? "." : folder).filter(
    (name) => name.startsWith(begun) && (begun !== "" || !name.startsWith(".")),
  )
  return names.map((name) => `${folder}${name}${isDirectory(folder + name) ? "/" : ""}`)
}
