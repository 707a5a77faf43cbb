const home = "/home/learner/"

/** The absolute path for a name relative to the home directory, or undefined if it cannot name a file. */
export function resolvePath(name: string): string | undefined {
  if (/(^|\/)\.{0,2}$|\p{Cc}/u.test(name)) return undefined
  const parts: string[] = []
  for (const part of (name.startsWith("/") ? name : home + name.replace(/^~\//, "")).split("/")) {
    if (part === "..") parts.pop()
    else if (part !== "" && part !== ".") parts.push(part)
  }
  return `/${parts.join("/")}`
}

/** A path as a user in the home directory would write it. */
export const displayPath = (path: string): string => (path.startsWith(home) ? path.slice(home.length) : path)

/** The start of a name for a file beside this one, such as "app/". It is empty in the home directory. */
export const folderPrefix = (path = ""): string => displayPath(path).replace(/[^/]*$/, "")

/** Whether a path has a dot file or dot folder in it, such as `.git` or macOS's `._web.yaml`. */
export const isHidden = (path: string): boolean => /(^|\/)\./.test(path)

/** Whether a path belongs to Git or the operating system. Other dot files matter, such as `.helmignore` and `.env`. */
export const isClutter = (path: string): boolean => /(^|\/)(\.git|\.DS_Store|\._[^/]*|__MACOSX)(\/|$)/.test(path)

/** Whether the editor validates a file of this name as Kubernetes objects. */
export const isManifestName = (name: string): boolean => /\.(ya?ml|json)$/i.test(name)

export const isDockerfile = (path = ""): boolean => /(^|[/.])(docker|container)file(\.[\w-]+)?$/i.test(path)

/** A path as one shell word that cannot be mistaken for a flag. */
export function shellPath(path: string): string {
  const word = displayPath(path).replace(/^-/, "./-")
  return /^[\w./-]+$/.test(word) ? word : `'${word.replaceAll("'", String.raw`'\''`)}'`
}

/** The shell command that writes its standard input to a file. */
export function saveCommand(path: string): string {
  const folder = path.slice(0, path.lastIndexOf("/"))
  const write = `cat > ${shellPath(path)}`
  return home.startsWith(`${folder}/`) ? write : `mkdir -p ${shellPath(folder)} && ${write}`
}
