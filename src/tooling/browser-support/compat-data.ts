// Reads which APIs the oldest supported browsers lack from MDN's compatibility data.
import { createRequire } from "node:module"
import type { CompatData, Identifier, SupportStatement } from "@mdn/browser-compat-data"
import { oldestBrowsers, type BrowserName } from "./browsers.ts"

/** An API that at least one of the oldest supported browsers lacks. */
export interface NewerApi {
  /** Such as `URL.parse` or `Element.checkVisibility`. */
  readonly name: string
  /** The browsers that lack it, each with the first version that has it, if there is one. */
  readonly since: ReadonlyMap<BrowserName, string | undefined>
}

export interface NewerApis {
  /** By the path from the global object: `requestIdleCallback`, `URL.parse` or `Set.prototype.union`. */
  readonly byPath: ReadonlyMap<string, NewerApi>
  /** Properties and methods of instances, by name, unless a supported API has the same name. */
  readonly byMemberName: ReadonlyMap<string, NewerApi>
  /** By name, such as `light-dark`. */
  readonly cssFunctions: ReadonlyMap<string, NewerApi>
  readonly regExp: Readonly<Record<"unicodeSets" | "modifiers" | "duplicateNames", NewerApi | undefined>>
}

const browserNames = Object.keys(oldestBrowsers) as readonly BrowserName[]
const { compare: compareVersions } = new Intl.Collator("en", { numeric: true })

/** The first version from `oldest` on that has a feature. A partial implementation counts, because most lack a detail. */
function firstVersion(support: SupportStatement | undefined, oldest: string): string | undefined {
  const versions = [support ?? []].flat().flatMap((range) => {
    const added = /[\d.]+/.exec(String(range.version_added))?.[0]
    if (added === undefined || range.flags || range.prefix || range.alternative_name) return []
    if (range.version_removed && compareVersions(range.version_removed, oldest) <= 0) return []
    return compareVersions(added, oldest) > 0 ? added : oldest
  })
  return versions.toSorted(compareVersions)[0]
}

/** Undefined if all supported browsers have the feature. */
function newerApi(name: string, feature: Identifier | undefined): NewerApi | undefined {
  const support = feature?.__compat?.support
  if (!support) return undefined
  const since = new Map<BrowserName, string | undefined>()
  for (const browser of browserNames) {
    const oldest = oldestBrowsers[browser].version
    const first = firstVersion(support[browser], oldest)
    if (first !== oldest) since.set(browser, first)
  }
  return since.size > 0 ? { name, since } : undefined
}

/** Other keys describe events, options and behaviour, and contain `_` or `@`. */
const memberKey = /^([a-zA-Z\d]+)(?:_static)?$/
const namespaces = ["Intl", "WebAssembly"]

const featuresOf = (parent: Identifier): readonly (readonly [string, Identifier])[] =>
  Object.entries(parent).filter(([key]) => key !== "__compat") as [string, Identifier][]

/** For JavaScript's own objects, only the address of the specification tells a static member from another. */
function isStatic(key: string, { __compat: compat }: Identifier): boolean {
  if (!compat?.source_file?.startsWith("javascript/")) return key.endsWith("_static")
  return !/prototype|instances/i.test(String(compat.spec_url))
}

function cssFunctionsIn(types: Identifier): readonly (readonly [string, NewerApi])[] {
  return featuresOf(types).flatMap(([name, feature]) => {
    const newer = feature.__compat?.description === `<code>${name}()</code>` && newerApi(`${name}()`, feature)
    return newer ? [[name, newer] as const] : cssFunctionsIn(feature)
  })
}

export function readNewerApis(): NewerApis {
  const { api, css, javascript, webassembly } = createRequire(import.meta.url)("@mdn/browser-compat-data") as CompatData
  const byPath = new Map<string, NewerApi>()
  const byMemberName = new Map<string, NewerApi>()
  const supportedNames = new Set<string>()

  function add(path: string, feature: Identifier): NewerApi | undefined {
    const newer = newerApi(path.replace(".prototype", ""), feature)
    if (newer) byPath.set(path, newer)
    return newer
  }

  function addWithMembers(owner: string, members: Identifier): void {
    const isNewer = add(owner, members) !== undefined
    for (const [key, feature] of featuresOf(members)) {
      const member = memberKey.exec(key)?.[1]
      if (member === undefined) continue
      if (member === owner.split(".").at(-1)) add(`new ${owner}`, feature)
      else if (namespaces.includes(owner) && /^[A-Z]/.test(member)) addWithMembers(`${owner}.${member}`, feature)
      else if (isStatic(key, feature)) add(`${owner}.${member}`, feature)
      else {
        const newer = add(owner === "Window" ? member : `${owner}.prototype.${member}`, feature)
        if (!newer) supportedNames.add(member)
        // Code gets an instance of a newer interface through another newer API, which is reported instead.
        else if (!isNewer && !byMemberName.has(member)) byMemberName.set(member, newer)
      }
    }
  }

  for (const globals of [javascript["builtins"] ?? {}, api])
    for (const [name, members] of featuresOf(globals)) addWithMembers(name, members)
  addWithMembers("WebAssembly", webassembly["api"] ?? {})
  for (const name of supportedNames) byMemberName.delete(name)
  const syntax = javascript["regular_expressions"]
  return {
    byPath,
    byMemberName,
    cssFunctions: new Map(cssFunctionsIn(css["types"] ?? {})),
    regExp: {
      unicodeSets: newerApi("RegExp flag v", javascript["builtins"]?.["RegExp"]?.["unicodeSets"]),
      modifiers: newerApi("RegExp modifiers", syntax?.["modifier"]),
      duplicateNames: newerApi(
        "RegExp groups with the same name",
        syntax?.["named_capturing_group"]?.["duplicate_named_capturing_groups"],
      ),
    },
  }
}
