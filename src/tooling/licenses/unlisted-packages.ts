// Checks the CLI's notices against the built code, without using what the build recorded.
import { readFileSync } from "node:fs"
import { join, resolve } from "node:path"
import { listFiles } from "../site/files.ts"

/**
 * The packages that have code in `directory` but no heading in its `licenses.txt`. An unminified bundle names the
 * source of each module in a comment, relative to the working directory.
 */
export function unlistedPackages(directory: string): readonly string[] {
  const read = (path: string): string => readFileSync(resolve(directory, path), "utf8")
  const comments = listFiles(directory)
    .filter((path) => path.endsWith(".js"))
    .flatMap((path) => [...read(path).matchAll(/^\/\/ ((?:\S*\/)?node_modules\/(?:@[^/]+\/)?[^/]+)\//gm)])
  if (comments.length === 0) throw new Error(`the scripts in ${directory} do not name their sources`)
  const notices = read("licenses.txt")
  return [...new Set(comments.map(([, source = ""]) => source))]
    .map((source) => JSON.parse(readFileSync(join(source, "package.json"), "utf8")) as Record<string, string>)
    .map(({ name, version }) => `${name} ${version}`)
    .filter((title) => !notices.includes(`\n${title} (`))
}
