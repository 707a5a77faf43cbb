const typesByExtension: ReadonlyMap<string, string> = new Map([
  ["css", "text/css"],
  ["gif", "image/gif"],
  ["htm", "text/html"],
  ["html", "text/html"],
  ["jpeg", "image/jpeg"],
  ["jpg", "image/jpeg"],
  ["js", "application/javascript"],
  ["json", "application/json"],
  ["png", "image/png"],
  ["svg", "image/svg+xml"],
  ["txt", "text/plain"],
  ["webp", "image/webp"],
])

/** The Content-Type that web servers give a file, by its extension. */
export const mediaTypeOf = (path: string): string | undefined =>
  typesByExtension.get(path.slice(path.lastIndexOf(".") + 1))
