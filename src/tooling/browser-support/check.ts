// Fails the build if the site uses an API that a supported browser lacks. See "Browser APIs" in docs/contributing/testing.md.
import { readFileSync } from "node:fs"
import { isAbsolute, join, relative } from "node:path"
import { normalizePath } from "vite"
import { root } from "../repository.ts"
import { listFiles } from "../site/files.ts"
import { allowedUses, type AllowedUse } from "./allowed-uses.ts"
import { oldestBrowsers } from "./browsers.ts"
import { readNewerApis, type NewerApi, type NewerApis } from "./compat-data.ts"
import { definedMembers, findUses, isScript, type Source } from "./find-uses.ts"

const listPath = "src/tooling/browser-support/allowed-uses.ts"

/** Throws an error that lists every problem in the bundler's modules and in `public/`. */
export function checkBrowserSupport(moduleIds: Iterable<string>): void {
  const modules = [...moduleIds].map((id) => id.replace(/\?.*/, "")).filter((id) => isAbsolute(id) && isScript(id))
  const staticFiles = listFiles(join(root, "public")).filter((path) => /\.(js|css|html)$/.test(path))
  const paths = new Set([
    ...modules.map((file) => normalizePath(relative(root, file))),
    ...staticFiles.map((path) => `public/${path}`),
  ])
  const sources = [...paths].map((path) => ({ path, text: readFileSync(join(root, path), "utf8") }))
  const problems = supportProblems(sources, readNewerApis(), allowedUses)
  if (problems.length === 0) return
  const advice = `Use an older API. If the code tests for the API before it uses it, list the use in ${listPath}.`
  throw new Error(["The site must run in the oldest supported browsers.", ...problems, advice].join("\n"))
}

/** One line for each use that is not allowed, and for each allowed use that no longer exists. */
export function supportProblems(
  sources: readonly Source[],
  apis: NewerApis,
  allowed: readonly AllowedUse[],
): readonly string[] {
  const allowances = allowed.flatMap(({ paths, apis: names }) => names.map((name) => ({ paths, name })))
  const unused = new Set(allowances)
  const problems = new Set<string>()
  for (const group of groupsOf(sources)) {
    const ownMembers = definedMembers(group, apis)
    for (const source of group) {
      const inFile = allowances.filter(({ paths }) => paths.some((path) => source.path.startsWith(path)))
      const isAllowed = (api: NewerApi): boolean => {
        const allowance = inFile.find(({ name }) => `${api.name}.`.startsWith(`${name}.`))
        if (allowance) unused.delete(allowance)
        return allowance !== undefined
      }
      for (const { api, offset } of findUses(source, { apis, ownMembers, isAllowed }))
        problems.add(`${source.path}:${source.text.slice(0, offset).split("\n").length}: ${describe(api)}`)
    }
  }
  const leftovers = [...unused].map(
    ({ paths, name }) => `${listPath}: remove ${name}, which ${paths.join(", ")} no longer uses`,
  )
  return [...problems, ...leftovers]
}

/**
 * The sources of each npm package, of the page and of the engine. The engine is apart, because its thousands of method
 * names would hide the browser's methods of the same name in the page.
 */
function groupsOf(sources: readonly Source[]): Iterable<readonly Source[]> {
  const groups = new Map<string, Source[]>()
  for (const source of sources) {
    const name =
      /^.*node_modules\/(?:@[^/]+\/)?[^/]+/.exec(source.path)?.[0] ??
      (/^src\/(ui|embed)\//.test(source.path) ? "page" : "engine")
    const group = groups.get(name) ?? []
    groups.set(name, group)
    group.push(source)
  }
  return groups.values()
}

function describe({ name, since }: NewerApi): string {
  const versions = [...since].map(
    ([browser, version]) => `${oldestBrowsers[browser].title} ${version ?? "(no version yet)"}`,
  )
  return `${name} needs ${versions.join(", ")}`
}
